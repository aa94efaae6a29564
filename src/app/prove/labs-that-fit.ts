/** Keeps the finished scenarios when a further lab turns out too large for its host. The remaining ones run in a single new lab. */
import {hasProblem, RingproofError} from '../../core/errors.ts';
import {counted, listed} from '../../core/text.ts';
import {LAB_HAS_RUNS, LAB_TOO_LARGE} from '../../engines/docker/self-check/codes.ts';
import type {Engine} from '../../engines/interface/engine.types.ts';
import type {ScenarioRun} from '../../engines/interface/run.types.ts';
import {hasCertainFailure} from './certain-failure.ts';
import {type LabsRequest, type RanInLabs, runInLabs} from './labs.ts';
import {type PlannedWork, runPlanned} from './run-planned.ts';

export async function runInLabsThatFit(first: Engine, request: LabsRequest): Promise<RanInLabs> {
	const {plans, network, onRun, onBroken, onProgress} = request.work;
	const finished = new Map<string, ScenarioRun>();
	const work: PlannedWork = {
		...request.work,
		onRun: run => {
			if (run.status === 'completed' || hasCertainFailure(network, run)) {
				finished.set(run.id, run);
			}
			onRun?.(run);
		},
	};
	const isAfterRuns = (error: unknown): error is RingproofError =>
		hasProblem(error, LAB_TOO_LARGE) && finished.size > 0;
	const goOnAlone = async (error: unknown): Promise<RanInLabs> => {
		if (!isAfterRuns(error) || request.labs === 1) {
			throw error;
		}
		onProgress({
			kind: 'note',
			text: 'A further lab is too large for this host. The rest runs in one.',
		});
		const earlier = [...finished.values()];
		const rest = await runPlanned(await request.freshEngine(), {
			...work,
			plans: plans.filter(({id}) => !finished.has(id)),
			onBroken: async ({runs, why}) => onBroken?.({runs: [...earlier, ...runs], why}),
		});
		const runs = plans.flatMap(
			({id}) => finished.get(id) ?? rest.runs.filter(run => run.id === id),
		);
		return {...rest, runs, isWorthAgain: false};
	};
	try {
		return await runInLabs(first, {...request, work}).catch(goOnAlone);
	} catch (error) {
		if (!isAfterRuns(error)) {
			throw error;
		}
		const failed = [...finished].flatMap(([id, run]) =>
			hasCertainFailure(network, run) ? id : [],
		);
		const message = `${counted(finished.size, 'live scenario')} had finished by then${failed.length === 0 ? '' : `, and ${listed(failed)} had failed`}.`;
		throw new RingproofError(error.exitCode, [...error.problems, {code: LAB_HAS_RUNS, message}]);
	}
}
