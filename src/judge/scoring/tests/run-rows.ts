/** A test's rows about the whole run, which no expectation asks for: a split brain, and harm. */
import type {ClaimRow} from '../../expectations/claim-rows.ts';
import {counted} from '../../../core/text.ts';
import {stallOf} from '../../../engines/interface/busyness.ts';
import type {ScenarioRun} from '../../../engines/interface/run.types.ts';
import {checksAfterRepair} from '../../../engines/readings/containers/container-health.ts';
import {fasterQuestion} from '../../expectations/doubts/faster-times.ts';
import type {JudgedClaim} from '../../expectations/answer.types.ts';
import {claimId} from '../../../engines/readings/left-out/gaps.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {failUnlessBusy} from './busy-host.ts';
import {markIfSimulated} from './two-engines.ts';
import type {TestHarm, ForbiddenHarm} from './harm.types.ts';
import {SPLIT_BRAIN_KEY} from './schema.ts';
import type {Disruption} from '../../../outcome/outcome.types.ts';
import {failForSplitBrains} from '../../expectations/split-brain-answer.ts';
import {readSplitBrains} from '../../../outcome/history/lasting-harm.ts';
import {damagesData} from '../../../outcome/severity.ts';

export const HARM_KEY = 'failOnHarm';

/** The `moment` of the rows that belong to no step. */
export const RUN_WIDE_MOMENT = 'in the whole run';

export type RunRow = ClaimRow & {readonly status: JudgedClaim['status']};

export const runRow = (
	fields: Pick<RunRow, 'key' | 'claim' | 'status' | 'found'> & Partial<RunRow>,
): RunRow => ({
	moment: RUN_WIDE_MOMENT,
	turn: null,
	place: null,
	measured: null,
	limit: null,
	worst: null,
	...fields,
});

/** Says why a row about the whole run has no answer, if a replay in the simulator fails it after something that the lab left out. */
export function leftOutOfRun({test}: ScenarioRun, key: string): {readonly found: string} | null {
	const departure = test?.departures?.find(({claims}) =>
		claims.includes(claimId(RUN_WIDE_MOMENT, key)),
	);
	return departure ? {found: `this fails in the simulator, and ${departure.text}`} : null;
}

function leftOutRows(run: ScenarioRun, row: Pick<RunRow, 'key' | 'claim'>): readonly RunRow[] {
	const doubt = leftOutOfRun(run, row.key);
	return doubt === null ? [] : [runRow({...row, status: 'unknown', ...doubt})];
}

/**
 * Whether this split brain fails a test that does not ask about it. Two holders of an address fail a user's test if they damage data, and
 * otherwise only as harm that the design forbids.
 */
export const failsTest = ({test}: ScenarioRun, entry: Disruption): boolean =>
	test?.allowsSplitBrain !== true &&
	(entry.state !== 'held-twice' || (test?.isOwn === true && damagesData(entry)));

/** A split brain fails a test even if no claim asks about it, unless the test allows it. There is a row only if one occurred. */
export function splitBrainRows(
	network: Network,
	run: ScenarioRun,
	answers: readonly JudgedClaim[],
): readonly RunRow[] {
	const splits = readSplitBrains(network, run).filter(entry => failsTest(run, entry));
	const hasRow = answers.some(
		({asked, status}) => asked.kind === 'split-brain' && status === 'fail',
	);
	if (hasRow || run.test?.allowsSplitBrain === true) {
		return [];
	}
	const row = {key: SPLIT_BRAIN_KEY, claim: 'no split brain'};
	if (splits.length === 0) {
		return leftOutRows(run, row);
	}
	const {found, isCertain} = failForSplitBrains(network, run, splits);
	const stall = isCertain ? null : stallOf(network, run);
	return [runRow({...row, ...failUnlessBusy(markIfSimulated(run, found), stall)})];
}

/** Harm fails a test, unless an assumed time or a busy host may explain it. */
function judgeHarm(
	harm: readonly TestHarm[],
	stall: string | null,
): Pick<RunRow, 'status' | 'found'> {
	const found = harm.map(({text}) => text).join('; ');
	// A busy host only makes things late, so it does not excuse a crash, or a service that stays unhealthy.
	if (harm.some(({kind}) => kind === 'containers')) {
		return {status: 'fail', found};
	}
	const question = fasterQuestion(harm.flatMap(({waits = [undefined]}) => waits));
	return question === null
		? failUnlessBusy(found, stall)
		: {status: 'unknown', found: found + question};
}

/** There is a row only if the run did such harm, or may have done it in a part that the lab left out. */
export function forbiddenHarmRow(
	network: Network,
	run: ScenarioRun,
	forbidden: ForbiddenHarm | null,
): readonly RunRow[] {
	const row = {key: HARM_KEY, claim: forbidden?.claim ?? 'no harm that the design forbids'};
	if (forbidden === null) {
		return leftOutRows(run, row);
	}
	const {status, found} = judgeHarm(forbidden.harm, stallOf(network, run));
	return [runRow({...row, status, found: `${found.replace(/\.$/, '')}. ${forbidden.requirement}`})];
}

/** The row that says whether the run did harm. There is none if the design gave the run nothing to break. */
export function harmRow(
	run: ScenarioRun,
	harm: readonly TestHarm[],
	{
		doubt,
		stall,
	}: {
		readonly doubt: {readonly found: string} | null;
		readonly stall: string | null;
	},
): readonly RunRow[] {
	const row = (status: JudgedClaim['status'], found: string) => [
		runRow({
			key: HARM_KEY,
			claim: 'no other harm',
			status,
			found,
			place: run.test?.harmPlace ?? null,
		}),
	];
	if (run.test?.isSkipped === true) {
		return [];
	}
	if (harm.length > 0) {
		const {status, found} = judgeHarm(harm, stall);
		return row(status, found);
	}
	if (run.status !== 'completed') {
		return row('unknown', 'the scenario did not run to its end');
	}
	if (doubt !== null) {
		return row('unknown', doubt.found);
	}
	return run.endedEarly === true
		? row(
				'unknown',
				'the steps ended before the cluster had settled; end them with `{wait: settled}`',
			)
		: row('pass', markIfSimulated(run, `there was none${healthyWords(run)}`));
}

function healthyWords(run: ScenarioRun): string {
	const {length} = checksAfterRepair(run);
	return length === 0 ? '' : `, and ${counted(length, 'health check')} passed after the repair`;
}
