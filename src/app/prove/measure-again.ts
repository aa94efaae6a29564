/** Measures the scenarios that host load skewed once more, alone in a fresh lab. */
import {difference} from 'es-toolkit/array';
import {EXIT, isFailure} from '../../core/errors.ts';
import {counted, listed} from '../../core/text.ts';
import {stallOf} from '../../engines/interface/busyness.ts';
import type {Engine} from '../../engines/interface/engine.types.ts';
import type {ScenarioRun} from '../../engines/interface/run.types.ts';
import {listOpenFindings} from '../../judge/scoring/findings/read.ts';
import {judge} from '../../judge/scoring/judge.ts';
import {isTest} from '../../judge/scoring/tests/assess-run.ts';
import {explainDistrust} from '../../judge/scoring/trust.ts';
import type {Network} from '../../model/network/network.types.ts';
import {listMissesExcusedByLoad, hasCertainFailure, takesFailureBack} from './certain-failure.ts';
import {runInLabs} from './labs.ts';
import {formatErrorMessages, type PlannedWork, type Ran} from './run-planned.ts';

export type MeasuredAgain = Ran & {
	/** What a reader of the result must know about it. */
	readonly notes: readonly string[];
};

type Request = {
	readonly work: PlannedWork;
	readonly freshEngine: () => Promise<Engine>;
	/** Whether runs with only skewed round trips are measured again. Runs in which the cluster stalled always are. */
	readonly includesTimes: boolean;
	/** The runs that were timed beside an idle lab. If they are skewed, that lab may be the cause. */
	readonly timedBeside?: readonly string[];
};

/** After so many second runs that stalled as well, the host is taken to stay overloaded. */
const STALLED_AGAIN_MAX = 2;

/**
 * Returns the runs with each skewed one replaced by its second run, if that is usable. A failure that the host's load does not explain is kept, whichever
 * run has it. The notes say what a replaced run had failed.
 */
export async function measureAgain(
	first: Ran,
	{work, freshEngine, includesTimes, timedBeside = []}: Request,
): Promise<MeasuredAgain> {
	const {network, plans, onProgress} = work;
	const hasStalled = (run: ScenarioRun): boolean => stallOf(network, run) !== null;
	const isSkewed = (run: ScenarioRun): boolean =>
		includesTimes || timedBeside.includes(run.id)
			? explainDistrust(network, run) !== null
			: hasStalled(run);
	const stalled = first.runs.filter(run => isSkewed(run) && !hasCertainFailure(network, run));
	// A large lab can stall its own host, and would do so again.
	if (stalled.length === 0 || !(includesTimes || leavesDoubt(network, {...first, stalled}))) {
		return {...first, notes: []};
	}
	const skewedIds = stalled.map(({id}) => id);
	onProgress({
		kind: 'note',
		text: `Repeating ${counted(skewedIds.length, 'run')} alone, because the host was busy: ${skewedIds.join(', ')}.`,
	});
	// A lab whose cluster did not form skips its other scenarios.
	const skipped = first.runs.filter(({skippedAsNotUp}) => skippedAsNotUp).map(({id}) => id);
	const again = plans.filter(({id}) => skewedIds.includes(id) || skipped.includes(id));
	const second: ScenarioRun[] = [];
	const secondLabNotes = await runInLabs(await freshEngine(), {
		work: {...work, plans: again, onRun: run => second.push(run)},
		labs: 1,
		freshEngine,
		isOver: () => second.filter(hasStalled).length >= STALLED_AGAIN_MAX,
	}).then(() => [], brokenLabNotes);
	const mayReplace = (run: ScenarioRun): boolean =>
		run.events.length > 0 &&
		(!isSkewed(run) || hasCertainFailure(network, run)) &&
		!first.runs.some(
			earlier =>
				earlier.id === run.id && !isTest(earlier) && takesFailureBack(network, [earlier, run]),
		);
	const good = new Map(second.filter(mayReplace).map(run => [run.id, run]));
	return {
		...first,
		runs: first.runs.map(run => good.get(run.id) ?? run),
		// What is still skewed has its own note, which `conclude` writes.
		notes: [
			...replacedNotes(
				network,
				first.runs.filter(({id}) => good.has(id)),
			),
			...secondLabNotes,
		],
	};
}

function replacedNotes(network: Network, replaced: readonly ScenarioRun[]): readonly string[] {
	const ids = replaced.map(({id}) => id).join(', ');
	const missed = replaced.flatMap(run => {
		const misses = listMissesExcusedByLoad(network, run);
		const why = explainDistrust(network, run);
		return misses.length === 0 || why === null
			? []
			: `The first run of ${run.id} failed ${listed(misses)}, which its host can explain. ${why}`;
	});
	return replaced.length === 0
		? []
		: [
				`Taken from a second run in a fresh lab, as the host was busy during the first: ${ids}.`,
				...missed,
			];
}

/** A second lab that fails does not undo the first proof, but it may have found a flaw. */
function brokenLabNotes(error: unknown): readonly string[] {
	if (!isFailure(error, EXIT.unavailable)) {
		throw error;
	}
	return [`The lab for the second runs ended with an error: ${formatErrorMessages(error)}`];
}

type Runs = {readonly runs: readonly ScenarioRun[]; readonly stalled: readonly ScenarioRun[]};

/** Whether the host's stalls have left any result in doubt. Waiting for a processor only adds delay, so what has passed remains valid. */
function leavesDoubt(network: Network, {runs, stalled}: Runs): boolean {
	if (stalled.some(run => isTest(run) || run.status !== 'completed')) {
		return true;
	}
	const withAllRuns = judge({network, runs});
	const known = listOpenFindings(judge({network, runs: difference(runs, stalled)}));
	const isNew = ({id, state}: (typeof known)[number]): boolean =>
		known.every(other => other.id !== id || other.state !== state);
	return (
		withAllRuns.checks.some(check => check.awaits === 'trusted-run') ||
		listOpenFindings(withAllRuns).some(finding => finding.unanswered !== true && isNew(finding))
	);
}
