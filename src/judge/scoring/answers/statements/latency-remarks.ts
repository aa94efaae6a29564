/** Chooses the sentences that follow the figures of the latency answer: where they come from, what limits them, and why a miss is tolerable. */
import {formatRoundTrips} from '../../../../core/quantity-text.ts';
import {hasCheck} from '../../../../model/network/check-ids.ts';
import type {Requirement} from '../../../../model/network/network.types.ts';
import {isOwnersLimit} from '../../../../model/network/rtt-gate.ts';
import {allRttLimitsIn, rttLimitsIn} from '../../../../model/network/stored-requirements.ts';
import {mayMissTarget, missesTarget, TARGET_RTT_MS} from '../../../../model/network/two-ms.ts';
import {findCheckFigures} from '../../../checks/_figures.ts';
import {highEndMs, largest} from '../../../checks/latency/_ranges.ts';
import {FORMS, type FormText} from '../../../impact/words/index.ts';
import type {AnswerInput, Unworded} from '../answers.types.ts';
import {type LatencySubject, strictest} from '../latency.ts';
import type {LatencyAnswer, Range} from '../schema.ts';
import {listBehind} from './statement.ts';

export type LatencyCase = LatencySubject & {
	readonly judged: AnswerInput;
	readonly answer: Unworded<LatencyAnswer> & {readonly idle: Range};
};

/** A round trip is close to a limit from this share of it on. */
export const CLOSE_SHARE = 0.9;

/** Whether the slowest pair's ping was too short to show spikes, so that the high end of its range is an estimate and not a reply. */
export const hasShortPing = ({judged: {latency}}: LatencyCase): boolean =>
	latency?.parts.some(({kind, highMs}) => kind === 'short-ping' && highMs !== 0) === true;

/** The range of the fallback link with the largest high end. */
export const findSlowestSpare = (
	{links}: LatencyCase['answer'],
	when: 'idle' | 'loaded',
): Range | undefined =>
	largest(
		links.flatMap(link => (link.isFallback ? (link[when] ?? []) : [])),
		highEndMs,
	);

/** What makes the idle round trip slow or unknown, and what other pairs may take. */
export function listIdleRemarks(latencyCase: LatencyCase): readonly FormText[] {
	const {judged, answer} = latencyCase;
	const {own, highMs = null, parts = []} = judged.latency ?? {};
	const slowest = largest(parts, ({typicalMs}) => typicalMs);
	// Naming a stated delay or a ping would tell the owner nothing new.
	const isEstimate = slowest?.basis === 'published' && slowest.kind !== 'short-ping';
	const upTo = (ms: number | null): string => formatRoundTrips(ms ?? Infinity);
	return [
		...(missesTarget(answer.idle) && isEstimate ? [FORMS.slowestPart({part: slowest.title})] : []),
		...(missesTarget(answer.idle) || answer.mark !== 'unknown'
			? []
			: explainOpenRange(latencyCase)),
		...(own !== undefined && upTo(own.highMs) !== upTo(highMs)
			? [FORMS.otherPairs(answer.idle)]
			: []),
	];
}

/** Says why the idle range lies on both sides of the target or the limit: a ping, the lab's host, or the parts with the widest ranges. */
function explainOpenRange(latencyCase: LatencyCase): readonly FormText[] {
	const {parts = []} = latencyCase.judged.latency ?? {};
	const widthOf = (part: Range): number => highEndMs(part) - part.lowMs;
	const widestMs = Math.max(0, ...parts.map(widthOf));
	const unstated = parts.find(({highMs, kind}) => highMs === null && kind !== 'short-ping');
	if (unstated !== undefined) {
		return [FORMS.unstated({what: unstated.title})];
	}
	if (parts.some(({kind}) => kind === 'ping')) {
		return hasShortPing(latencyCase) ? [FORMS.remark('short-ping')] : [];
	}
	const wide = parts.filter(part => 2 * widthOf(part) >= widestMs).slice(0, 2);
	return widestMs === 0 || parts.some(({basis}) => basis === 'lab')
		? []
		: [FORMS.openParts({parts: wide.map(({title}) => title)})];
}

/** The remarks for any situation. `range` is the one that decides the answer. */
export function listRemarks(latencyCase: LatencyCase, range: Range): readonly FormText[] {
	const {judged, answer} = latencyCase;
	const {latency} = judged;
	return [
		latency?.assumesOneSite === true && FORMS.remark('one-site'),
		latency?.parts.some(({basis}) => basis === 'lab') === true && FORMS.remark('lab-delay'),
		latency?.otherPings !== undefined && FORMS.missedPair(latency),
		...explainMark(latencyCase, range),
		isCloseToLimit(answer) && FORMS.remark('close'),
		answer.beyondPlatform !== undefined && FORMS.warning({text: answer.beyondPlatform}),
		...warnOfOtherLoad(latencyCase, range),
		...warnOfSpare(latencyCase),
	].filter(remark => remark !== false);
}

/** The traffic that decides the answer need not be the one that delays corosync most. */
function warnOfOtherLoad({answer, situation}: LatencyCase, range: Range): readonly FormText[] {
	const loaded = situation === 'load' ? answer.loaded : null;
	const isSlower = loaded !== null && CLOSE_SHARE * highEndMs(loaded) > highEndMs(range);
	return isSlower && mayMissTarget(loaded) ? [FORMS.otherLoad(loaded)] : [];
}

/** An owner who counts on a spare link has to know that it is slow. */
function warnOfSpare({answer, situation}: LatencyCase): readonly FormText[] {
	const spare = situation.endsWith('fallback') ? undefined : findSlowestSpare(answer, 'idle');
	return spare !== undefined && mayMissTarget(spare) && highEndMs(spare) > highEndMs(answer.idle)
		? [FORMS.spareLink(spare)]
		: [];
}

const isCloseToLimit = ({idle, limitMs}: LatencyCase['answer']): boolean =>
	limitMs !== null && idle.typicalMs >= CLOSE_SHARE * limitMs && highEndMs(idle) < limitMs;

/** Says why a miss is tolerable, or else which limit the figure is held against. */
function explainMark(latencyCase: LatencyCase, range: Range): readonly FormText[] {
	const {judged, answer, situation} = latencyCase;
	if (answer.mark === 'pass') {
		return answer.loaded === null ? [FORMS.remark('no-traffic')] : [];
	}
	if (answer.mark === 'accepted' && situation !== 'idle') {
		return [explainTolerance(latencyCase, range)];
	}
	const limits = situation === 'idle' ? allRttLimitsIn(judged) : rttLimitsIn(judged);
	if (isOfDrops(latencyCase, limits, range)) {
		// A blocking load has its harm in the answer on quorum.
		return answer.mark === 'fail' || range === answer.idle ? [] : [FORMS.remark('drops')];
	}
	// An owner's limit does not lift the platform's, so both are named.
	const named = new Set([limits.find(isOwnersLimit), strictest(limits)]);
	return [...named].flatMap(limit => (limit === undefined ? [] : nameLimit(latencyCase, limit)));
}

/** Whether load is a flaw because it keeps the link full, and not for the round trips that it causes. */
const isOfDrops = (
	{situation, finding}: LatencyCase,
	limits: readonly Requirement[],
	range: Range,
): boolean =>
	situation === 'load' &&
	(limits.every(({value}) => highEndMs(range) < value) ||
		hasCheck(finding?.checks ?? [], 'ring-and-storage'));

function explainTolerance({judged, answer, situation}: LatencyCase, range: Range): FormText {
	if (listBehind(judged, answer).some(({accepted}) => accepted?.by === 'design')) {
		return FORMS.remark('accepted');
	}
	const limitMs = strictest(rttLimitsIn(judged))?.value ?? 0;
	const {excuse} = answer.decidingLoad ?? answer.loaded ?? {};
	if (situation === 'load' && excuse !== undefined) {
		return FORMS.remark(excuse);
	}
	if (range.highMs !== null && range.typicalMs < limitMs) {
		return FORMS.withinLimit({typicalMs: range.typicalMs, limitMs});
	}
	return FORMS.remark(situation.endsWith('fallback') ? 'spare' : 'lasting');
}

function nameLimit({judged, situation, finding}: LatencyCase, limit: Requirement): FormText[] {
	const {value: limitMs} = limit;
	if (isOwnersLimit(limit)) {
		return [FORMS.limit({whose: 'Your limit is', limitMs})];
	}
	// The platform tolerates more than its limit in a small cluster.
	const {toleratedMs} = findCheckFigures(judged.checks, 'ring-latency');
	if (situation === 'idle' && toleratedMs !== undefined) {
		return [FORMS.toleratedLimit({limitMs, toleratedMs})];
	}
	// Proxmox VE asked for 2 ms only until 2022.
	const isOfProxmox = limit.origin === 'proxmox' && limitMs > TARGET_RTT_MS;
	return limitMs === TARGET_RTT_MS && finding === undefined
		? []
		: [FORMS.limit({whose: isOfProxmox ? 'Proxmox VE allows' : 'The limit is', limitMs})];
}
