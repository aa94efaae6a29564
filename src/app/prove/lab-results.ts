/** Sets the simulator's figures beside what the real corosync did in the default suite. */
import {omit} from 'es-toolkit/object';
import type {ScenarioRun} from '../../engines/interface/run.types.ts';
import type {CheckInput} from '../../judge/checks/check.types.ts';
import {CHECKS} from '../../judge/checks/index.ts';
import {evaluateCheck} from '../../judge/scoring/evaluate-check.ts';
import {buildLabRows} from '../../judge/scoring/in-lab/rows.ts';
import {pickLabRuns} from '../../judge/scoring/in-lab/runs.ts';
import type {Result} from '../../judge/scoring/result.types.ts';
import {simulateAsOneStep} from './fill-in.ts';
import {findRunBehindWorstFinding} from './quick-plans.ts';
import type {PlannedWork} from './run-planned.ts';

/** Returns nothing if the design has no corosync, or if nothing ran. */
export async function labResults(
	runs: readonly ScenarioRun[],
	work: PlannedWork,
	result: Result,
): Promise<Pick<Result, 'inLab'>> {
	const {network} = work;
	if (network.cluster === null || runs.length === 0) {
		return {};
	}
	const worst = findRunBehindWorstFinding(result, work.plans, {network, runs});
	const inLab = pickLabRuns(network, runs, worst?.id);
	const compared = Object.values(omit(inLab, ['loaded']));
	const plans = work.plans.filter(({id}) => compared.some(run => run?.id === id));
	// As named scenarios, they keep the seed of the lab.
	const request = {seed: result.seed, scenarios: [], what: 'the same scenarios'};
	const counterparts = await simulateAsOneStep(
		{...work, plans, onProgress: () => undefined},
		request,
	);
	return {inLab: buildLabRows(network, inLab, {...result, simulated: counterparts})};
}

/** Adds to the result's engine each check that the lab has passed and the simulator alone fails, or the other way round. */
export function withDisagreements(
	{engine, checks}: Result,
	simulated: CheckInput,
): Result['engine'] {
	const isDecided = ({status}: {readonly status: string}) => status === 'pass' || status === 'fail';
	const disagreements = CHECKS.flatMap(check => {
		const live = checks.find(({id, evidence}) => id === check.id && evidence === 'measured');
		if (live === undefined || !isDecided(live) || simulated.runs.length === 0) {
			return [];
		}
		const other = evaluateCheck(check, simulated);
		const [inLab, inSimulator] = live.status === 'pass' ? ['passes', 'fails'] : ['fails', 'passes'];
		return isDecided(other) && other.status !== live.status
			? `\`${check.id}\` ${inLab} in the lab and ${inSimulator} in the simulator: ${other.reason}`
			: [];
	});
	return disagreements.length === 0 ? engine : {...engine, disagreements};
}
