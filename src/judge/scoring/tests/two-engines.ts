/**
 * Shares a test between the engines. A fill-in is the simulator's repeat of a lab's run, for the claims that no lab can judge. Both runs list those
 * claims in `test.fromSimulator`.
 */
import type {ClaimRow} from '../../expectations/claim-rows.ts';
import {capital} from '../../../core/text.ts';
import {isFillIn} from '../../../engines/interface/fill-in.ts';
import type {ScenarioRun} from '../../../engines/interface/run.types.ts';
import {findUnwatchedHarm} from '../../expectations/doubts/unwatched-harm.ts';
import type {JudgedClaim} from '../../expectations/answer.types.ts';
import {lacksHaManager} from '../../../engines/readings/left-out/gaps.ts';
import type {Network} from '../../../model/network/network.types.ts';

const UNWATCHED =
	'The live lab has no HA manager, so it cannot show whether HA guests stop. `--engine simulator` does.';

/** Whether a lab ran the scenario without the HA manager that the design's guests have. */
const isBlindToGuests = (network: Network, run: ScenarioRun): boolean =>
	run.evidence === 'measured' && run.status === 'completed' && lacksHaManager(network, run);

const hasFillIn = (run: ScenarioRun): boolean =>
	run.test?.fromSimulator !== undefined && !isFillIn(run);

/** Says why the run may have missed harm. What only a lab misses does not count if the simulator answers for it. */
export function unwatchedBy(network: Network, run: ScenarioRun, claims: readonly JudgedClaim[]) {
	const isFilledIn = hasFillIn(run) && run.test?.isOnlyCorrected !== true;
	return findUnwatchedHarm(network, run, claims).find(
		({needsSimulator}) => needsSimulator !== true || !isFilledIn,
	);
}

export function describeUnwatched(
	network: Network,
	run: ScenarioRun,
	doubt: {readonly found: string} | undefined,
): string | null {
	return (
		describeLeftOut(network, run) ??
		(doubt === undefined ? null : `Harm may have gone unseen: ${doubt.found}.`)
	);
}

/** Whether the lab's harm is its own doing, so that only the simulator's counts. */
export const isMisleading = (run: ScenarioRun): boolean =>
	hasFillIn(run) && run.test?.departures?.some(({misleads}) => misleads === true) === true;

/** Says what a lab has left out, unless the simulator answers for it. */
function describeLeftOut(network: Network, run: ScenarioRun): string | null {
	const [departure] = run.test?.departures ?? [];
	const text = departure && `${capital(departure.text)}.`;
	return hasFillIn(run) ? null : (text ?? (isBlindToGuests(network, run) ? UNWATCHED : null));
}

/** Identifies a claim as the scenario writes it, across all its runs and targets: a moment such as `step 2 for node1` loses its target. */
export const writtenId = ({moment, key}: Pick<ClaimRow, 'moment' | 'key'>): string =>
	`${moment.replace(/ for .*/, '')} ${key}`;

/**
 * Whether this run is the one to answer a claim. Where both engines ran a test, the lab answers what it can, and the simulator's fill-in run only
 * the rest.
 */
export function isAnsweredByThisRun(
	run: ScenarioRun,
	{moment, asked: {key = ''}, needsSimulator}: JudgedClaim,
): boolean {
	const isShared = run.test?.fromSimulator?.includes(writtenId({moment, key})) === true;
	return isFillIn(run) ? isShared : !isShared || needsSimulator !== true;
}

/** A fill-in run keeps only the rows that it answered. The lab's run keeps all, even unanswered ones, so that they stay in the order of the file. */
export function rowsOfThisEngine(run: ScenarioRun, rows: readonly ClaimRow[]): readonly ClaimRow[] {
	return isFillIn(run)
		? rows.flatMap(row =>
				row.worst === null ? [] : {...row, found: markIfSimulated(run, row.found)},
			)
		: rows;
}

export const markIfSimulated = (run: ScenarioRun, text: string): string =>
	isFillIn(run) ? `${text} (simulated)` : text;
