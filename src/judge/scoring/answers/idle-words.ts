/** The sentences of a latency answer that the idle round trip decides. They name the part that is slow or unknown. */
import {formatRoundTrips} from '../../../core/quantity-text.ts';
import {joined} from '../../../core/text.ts';
import {highOf, largest} from '../../checks/latency/_ranges.ts';
import type {Latency} from '../latency.schema.ts';
import type {Judged} from './answers.types.ts';
import {
	idleSentence,
	isMissed,
	type LatencyCase,
	rangeText,
	TARGET,
	mayHaveMissedReplies,
	pairBasisText,
} from './latency-case.ts';
import {TARGET_RTT_MS, missesTarget} from '../../../model/network/two-ms.ts';
import {figuresIn} from '../../checks/_figures.ts';
import {otherPairsClause, pairRange} from '../slowest-pair.ts';

type Part = Latency['parts'][number];

const LAB_DOUBT = 'The lab saw more delay than the design has, and its host may be the cause.';

export function idleSentences(found: LatencyCase): readonly string[] {
	const {judged, trips, finding} = found;
	const isAbove = missesTarget(trips.idle);
	if (!isAbove && !isMissed(found)) {
		return unknownSentences(found);
	}
	const lead = isAbove ? `Not below ${TARGET}` : 'Too slow';
	const doubt = finding?.unanswered === true ? ', and unknown whether within the limit' : '';
	// Where no limit is missed, the limit says more than the cause.
	const cause = trips.slowReplies ?? (finding === undefined ? null : slowPartSentence(judged));
	const first = `${lead}${doubt}: ${sourcedFigures(found)}.`;
	return cause === null ? [first] : [first, cause];
}

const figuresText = ({judged: {latency}, trips}: LatencyCase): string =>
	latency === undefined
		? rangeText(trips.idle)
		: `${rangeText(pairRange(latency))} ${pairText(latency)}`;

const pairText = ({from, to}: Latency): string => `between ${from} and ${to}`;

/** The slowest pair's own figures with their source, and what other pairs may take. */
function sourcedFigures(found: LatencyCase): string {
	const {latency} = found.judged;
	const figures =
		latency === undefined || found.trips.ping === undefined
			? figuresText(found)
			: `${pingedText(found, pairRange(latency))} ${pairText(latency)}`;
	return `${figures} (${pairBasisText(found)})${latency === undefined ? '' : otherPairsClause(latency)}`;
}

/** A range that begins this far above the usual reply does not stand for all replies. */
const TAIL_FACTOR = 1.1;

/** A ping's range is that of its p99. With too few replies, only its low end is the ping's own. */
function pingedText(found: LatencyCase, range: ReturnType<typeof pairRange>): string {
	const {minMs = 0, usualMs = 0} = found.trips.ping ?? {};
	const isBound = range.highMs === null || mayHaveMissedReplies(found);
	const isTail = range.lowMs > (isBound ? minMs : TAIL_FACTOR * usualMs);
	const figures = isBound ? `at least ${formatRoundTrips(range.lowMs)}` : rangeText(range);
	return isTail ? `slow replies take ${figures}` : figures;
}

/** A stated delay or a ping has no name that would tell the owner more. */
function slowPartSentence({latency}: Judged): string | null {
	const part = largest(latency?.parts ?? [], ({typicalMs}) => typicalMs);
	return part?.basis === 'published' && part.kind !== 'short-ping'
		? `Most of that comes from ${part.title}.`
		: null;
}

const widthOf = (part: Part): number => highOf(part) - part.lowMs;

function unknownSentences(found: LatencyCase): readonly string[] {
	const {judged, trips, limit} = found;
	const parts = judged.latency?.parts ?? [];
	const widest = largest(parts, widthOf);
	if (trips.slowReplies !== null) {
		return [`Unknown: ${sourcedFigures(found)}.`, trips.slowReplies];
	}
	const isRangeFine = highOf(trips.idle) < Math.min(TARGET_RTT_MS, limit?.value ?? Infinity);
	return widest === undefined || isRangeFine
		? [`Unknown: ${whyUnconfirmed(judged)}.`, idleSentence(found)]
		: openRangeSentences(found, parts, widest);
}

function openRangeSentences(found: LatencyCase, parts: readonly Part[], widest: Part) {
	const figures = figuresText(found);
	const ping = parts.find(({kind}) => kind === 'ping');
	if (
		ping !== undefined &&
		widest.highMs !== null &&
		parts.every(({kind}) => kind !== 'short-ping')
	) {
		return [`Unknown: ${sourcedFigures(found)}.`];
	}
	if (ping !== undefined && widest.kind !== 'route') {
		const usualMs = found.trips.ping?.usualMs;
		const usual = usualMs === undefined ? '' : `, typically ${formatRoundTrips(usualMs)},`;
		// The range is that of all pairs, so its lower end can be another pair's ping.
		return ping.typicalMs < found.trips.idle.lowMs
			? [
					`Unknown: ${rangeText(found.trips.idle)}.`,
					'Your pings had too few replies to rule out spikes.',
				]
			: [`Unknown: ${figures}.`, `Your ping${usual} had too few replies to rule out spikes.`];
	}
	if (widest.highMs === null) {
		return [`Unknown: the design does not state ${widest.title}.`];
	}
	if (parts.some(({basis}) => basis === 'lab') || widthOf(widest) === 0) {
		return [`Unknown: ${figures}.`, LAB_DOUBT];
	}
	const wide = parts.filter(part => 2 * widthOf(part) >= widthOf(widest));
	const titles = joined(wide.slice(0, 2).map(({title}) => title));
	return [`Unknown: ${figures} (${pairBasisText(found)}), depending on ${titles}.`];
}

function whyUnconfirmed({checks}: Judged): string {
	const {hostWasBusy, untrusted} = figuresIn(checks, 'ring-latency');
	return hostWasBusy === true || untrusted === true
		? 'the lab could not confirm the forecast, because its own delays were too large'
		: 'this run did not confirm the forecast';
}
