/** What the sentences of the latency answer are written from, and the words that they share. */
import {formatRoundTrips} from '../../../core/quantity-text.ts';
import type {Requirement} from '../../../model/network/network.types.ts';
import {readOutcomeFlags} from '../../checks/_flags.ts';
import type {Finding} from '../findings/read.ts';
import type {AnswerInput, AnswerRoundTrips} from './answers.types.ts';
import type {Range} from './schema.ts';
import {spansTarget, TARGET_RTT_MS} from '../../../model/network/two-ms.ts';
import {minOf} from '../../../core/lists.ts';
import {allRttLimitsIn} from '../../../model/network/stored-requirements.ts';

/**
 * The situation that keeps the answer from a yes: round trips when idle, under load, after a failure, on the fallback link, or on the fallback link
 * under load. `none`: nothing does. `other`: a finding that is about none of these figures.
 */
export type LatencySituation =
	| 'none'
	| 'idle'
	| 'load'
	| 'failure'
	| 'fallback'
	| 'loaded-fallback'
	| 'other';

export type LatencyCase = {
	readonly judged: AnswerInput;
	readonly trips: AnswerRoundTrips;
	readonly situation: LatencySituation;
	readonly limit: Requirement | undefined;
	/** The finding about that situation, if one blocks or is to decide. */
	readonly finding: Finding | undefined;
};

export const TARGET_TEXT = formatRoundTrips(TARGET_RTT_MS);

export const formatLatencyRange = ({lowMs, highMs}: Pick<Range, 'lowMs' | 'highMs'>): string =>
	formatRoundTrips(lowMs, highMs);

/** Whether a finding says that a limit is missed for certain, as opposed to leaving that open. */
export const isMissed = ({finding}: LatencyCase): boolean =>
	finding !== undefined && finding.unanswered !== true;

/** Whether a limit that the owner demands is neither met nor missed for certain. */
export const isUndecided = ({finding}: LatencyCase): boolean =>
	finding?.state === 'blocks' && finding.unanswered === true;

export const idleSentence = (latencyCase: LatencyCase): string =>
	`Idle round trips take ${formatLatencyRange(latencyCase.trips.idle)} (${basisText(latencyCase)}).`;

/** Says what kind of figure the idle range of all pairs is. Only a ping is a measurement, and it measures neither load nor a detour. */
export function basisText(
	latencyCase: LatencyCase,
	also?: 'under load' | 'after a failure',
): string {
	const {
		judged: {latency},
		trips: {ping},
	} = latencyCase;
	const basis = pairBasis(latencyCase);
	// `own` is set if the slowest pair is pinged or stated, and other pairs have a different range.
	const hasOthers = latency?.own !== undefined && ping?.coversAllPairs !== true;
	if (basis !== 'estimated' && (hasOthers || mayHaveMissedReplies(latencyCase))) {
		return withConditions(latencyCase, `partly ${basis}`);
	}
	const isMixed =
		also !== undefined && (basis === 'pinged' || (basis === 'stated' && also === 'under load'));
	return withConditions(latencyCase, isMixed ? `${basis} when idle, estimated ${also}` : basis);
}

/** Says what kind of figure the range of the slowest pair alone is, such as `pinged` or `estimated`. */
export const pairBasisText = (latencyCase: LatencyCase): string =>
	withConditions(
		latencyCase,
		latencyCase.trips.ping?.isOwn === false
			? 'from the ping of another pair'
			: pairBasis(latencyCase),
	);

function pairBasis({judged: {latency}}: LatencyCase): string {
	const bases = (latency?.parts ?? [])
		.filter(({kind}) => kind !== 'short-ping' && kind !== 'run')
		.map(({basis}) => basis);
	return (
		['stated', 'pinged'].find(candidate => bases.every(basis => basis === candidate)) ?? 'estimated'
	);
}

/** Whether the slowest pair's ping was too short to show spikes, so that the high end of its range is an estimate and not a reply. */
export const mayHaveMissedReplies = ({judged: {latency}}: LatencyCase): boolean =>
	latency?.parts.some(({kind, highMs}) => kind === 'short-ping' && highMs !== 0) === true;

function withConditions(latencyCase: LatencyCase, basis: string): string {
	const {latency} = latencyCase.judged;
	const conditions = [
		basis,
		...(latency?.parts.some(part => part.basis === 'lab') === true
			? ['and slower in the lab than designed']
			: []),
		...(latency?.assumesOneSite === true ? ['if the servers share a data centre'] : []),
	];
	return (
		conditions.join(', ') +
		describeMargin(
			latencyCase.trips.idle,
			minOf(allRttLimitsIn(latencyCase.judged).map(({value}) => value)),
		)
	);
}

/** A round trip is close to a limit from this share of it on. */
const CLOSE_SHARE = 0.9;

/** Returns a clause to follow the basis if an idle range only just meets the limit or the target, and otherwise nothing. */
export function describeMargin(range: Range, limitMs: number): string {
	const {typicalMs, highMs} = range;
	const isClose = (ms: number | null, toMs: number): boolean =>
		ms !== null && ms >= CLOSE_SHARE * toMs && ms < toMs;
	const nearMs = [limitMs, TARGET_RTT_MS].find(toMs => isClose(highMs, toMs));
	if (nearMs === undefined || spansTarget(range)) {
		return '';
	}
	const subject = isClose(typicalMs, nearMs) ? '' : 'may come ';
	return `; ${subject}close to ${nearMs === limitMs ? 'the limit' : TARGET_TEXT}`;
}

/** Whether storage traffic crosses the cables of the link in use. A full queue drops packets, however short it is. */
export const sharesWithStorage = ({checks}: Pick<AnswerInput, 'checks'>): boolean =>
	checks.some(
		check =>
			check.id === 'ring-and-storage' &&
			check.status === 'fail' &&
			readOutcomeFlags(check).isOneSegment !== true,
	);
