/** The sentences of a latency answer that the idle round trip decides. They name the part that is slow or unknown. */
import {formatRoundTrips} from '../../../core/quantity-text.ts';
import {joined} from '../../../core/text.ts';
import {highEndMs, largest} from '../../checks/latency/_ranges.ts';
import type {Latency} from '../latency.schema.ts';
import type {AnswerInput} from './answers.types.ts';
import {
	idleSentence,
	isMissed,
	type LatencyCase,
	formatLatencyRange,
	TARGET_TEXT,
	mayHaveMissedReplies,
	pairBasisText,
} from './latency-case.ts';
import {TARGET_RTT_MS, missesTarget} from '../../../model/network/two-ms.ts';
import {findCheckFigures} from '../../checks/_figures.ts';
import {otherPairsClause, pairRange} from '../slowest-pair.ts';

type Part = Latency['parts'][number];

const LAB_DOUBT = 'The lab saw more delay than the design has, and its host may be the cause.';

export function idleSentences(latencyCase: LatencyCase): readonly string[] {
	const {judged, trips, finding} = latencyCase;
	const isAbove = missesTarget(trips.idle);
	if (!isAbove && !isMissed(latencyCase)) {
		return unknownSentences(latencyCase);
	}
	const lead = isAbove ? `Not below ${TARGET_TEXT}` : 'Too slow';
	const doubt = finding?.unanswered === true ? ', and unknown whether within the limit' : '';
	// Without a finding no limit is missed. The slow part is then not named, and `latencySentences` names the limit in its place.
	const cause = trips.slowReplies ?? (finding === undefined ? null : slowPartSentence(judged));
	const first = `${lead}${doubt}: ${describeFiguresWithBasis(latencyCase)}.`;
	return cause === null ? [first] : [first, cause];
}

const figuresText = ({judged: {latency}, trips}: LatencyCase): string =>
	latency === undefined
		? formatLatencyRange(trips.idle)
		: `${formatLatencyRange(pairRange(latency))} ${pairText(latency)}`;

const pairText = ({from, to}: Latency): string => `between ${from} and ${to}`;

/** The slowest pair's own figures with their source, and what other pairs may take. */
function describeFiguresWithBasis(latencyCase: LatencyCase): string {
	const {latency} = latencyCase.judged;
	const figures =
		latency === undefined || latencyCase.trips.ping === undefined
			? figuresText(latencyCase)
			: `${pingedText(latencyCase, pairRange(latency))} ${pairText(latency)}`;
	return `${figures} (${pairBasisText(latencyCase)})${latency === undefined ? '' : otherPairsClause(latency)}`;
}

/** If a range begins above this multiple of the usual reply, it describes only the slow replies, and the text says so. */
const TAIL_FACTOR = 1.1;

/** Words the range of a pinged pair, which is that of its p99. If the ping had too few replies, only the low end was measured: `at least 1.4 ms`. */
function pingedText(latencyCase: LatencyCase, range: ReturnType<typeof pairRange>): string {
	const {minMs = 0, usualMs = 0} = latencyCase.trips.ping ?? {};
	const isLowerBoundOnly = range.highMs === null || mayHaveMissedReplies(latencyCase);
	const isTail = range.lowMs > (isLowerBoundOnly ? minMs : TAIL_FACTOR * usualMs);
	const figures = isLowerBoundOnly
		? `at least ${formatRoundTrips(range.lowMs)}`
		: formatLatencyRange(range);
	return isTail ? `slow replies take ${figures}` : figures;
}

/** Names the slowest part of the path, if it is an estimate from published figures. Naming a stated delay or a ping would tell the owner nothing new. */
function slowPartSentence({latency}: AnswerInput): string | null {
	const part = largest(latency?.parts ?? [], ({typicalMs}) => typicalMs);
	return part?.basis === 'published' && part.kind !== 'short-ping'
		? `Most of that comes from ${part.title}.`
		: null;
}

const rangeWidthMs = (part: Part): number => highEndMs(part) - part.lowMs;

function unknownSentences(latencyCase: LatencyCase): readonly string[] {
	const {judged, trips, limit} = latencyCase;
	const parts = judged.latency?.parts ?? [];
	const widest = largest(parts, rangeWidthMs);
	if (trips.slowReplies !== null) {
		return [`Unknown: ${describeFiguresWithBasis(latencyCase)}.`, trips.slowReplies];
	}
	const isRangeFine = highEndMs(trips.idle) < Math.min(TARGET_RTT_MS, limit?.value ?? Infinity);
	return widest === undefined || isRangeFine
		? [`Unknown: ${whyUnconfirmed(judged)}.`, idleSentence(latencyCase)]
		: openRangeSentences(latencyCase, parts, widest);
}

/** Says why the idle range reaches beyond the target or the limit: a ping, a missing figure, the lab's host, or the parts with the widest ranges. */
function openRangeSentences(latencyCase: LatencyCase, parts: readonly Part[], widest: Part) {
	const figures = figuresText(latencyCase);
	const ping = parts.find(({kind}) => kind === 'ping');
	if (
		ping !== undefined &&
		widest.highMs !== null &&
		parts.every(({kind}) => kind !== 'short-ping')
	) {
		return [`Unknown: ${describeFiguresWithBasis(latencyCase)}.`];
	}
	if (ping !== undefined && widest.kind !== 'route') {
		const usualMs = latencyCase.trips.ping?.usualMs;
		const usual = usualMs === undefined ? '' : `, typically ${formatRoundTrips(usualMs)},`;
		// The range is that of all pairs, so its lower end can be another pair's ping.
		return ping.typicalMs < latencyCase.trips.idle.lowMs
			? [
					`Unknown: ${formatLatencyRange(latencyCase.trips.idle)}.`,
					'Your pings had too few replies to rule out spikes.',
				]
			: [`Unknown: ${figures}.`, `Your ping${usual} had too few replies to rule out spikes.`];
	}
	if (widest.highMs === null) {
		return [`Unknown: the design does not state ${widest.title}.`];
	}
	if (parts.some(({basis}) => basis === 'lab') || rangeWidthMs(widest) === 0) {
		return [`Unknown: ${figures}.`, LAB_DOUBT];
	}
	const wide = parts.filter(part => 2 * rangeWidthMs(part) >= rangeWidthMs(widest));
	const titles = joined(wide.slice(0, 2).map(({title}) => title));
	return [`Unknown: ${figures} (${pairBasisText(latencyCase)}), depending on ${titles}.`];
}

function whyUnconfirmed({checks}: AnswerInput): string {
	const {hostWasBusy, untrusted} = findCheckFigures(checks, 'ring-latency');
	return hostWasBusy === true || untrusted === true
		? 'the lab could not confirm the forecast, because its own delays were too large'
		: 'this run did not confirm the forecast';
}
