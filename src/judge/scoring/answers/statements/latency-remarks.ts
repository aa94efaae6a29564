/** Chooses the sentences that follow the figures of the latency answer: where they come from, what limits them, and why a miss is tolerable. */
import {maxOf} from '../../../../core/lists.ts';
import {formatRoundTrips} from '../../../../core/quantity-text.ts';
import {hasCheck} from '../../../../model/network/check-ids.ts';
import type {Requirement} from '../../../../model/network/network.types.ts';
import {isOwnersLimit} from '../../../../model/network/rtt-gate.ts';
import {allRttLimitsIn, rttLimitsIn} from '../../../../model/network/stored-requirements.ts';
import {missesTarget, TARGET_RTT_MS} from '../../../../model/network/two-ms.ts';
import {findCheckFigures} from '../../../checks/_figures.ts';
import {highEndMs} from '../../../checks/latency/_ranges.ts';
import type {AnswerInput, Unworded} from '../answers.types.ts';
import {type LatencySubject, strictest} from '../latency.ts';
import type {LatencyAnswer, Range} from '../schema.ts';
import {CLOSE_SHARE, findLeadingLoad, listSlowerFigures} from './slower-figures.ts';
import {listBehind} from './statement.ts';
import {type Basis, FORMS, type FormText} from '../../../../outcome/words/forms.ts';
import {maxBy} from 'es-toolkit/array';

export type LatencyCase = LatencySubject & {
	readonly judged: AnswerInput;
	readonly answer: Unworded<LatencyAnswer> & {readonly idle: Range};
};

/** Whether the slowest pair's ping was too short to show spikes, so that the high end of its range is an estimate and not a reply. */
export const hasShortPing = ({judged: {latency}}: LatencyCase): boolean =>
	latency?.parts.some(({kind, highMs}) => kind === 'short-ping' && highMs !== 0) === true;

/** What makes the idle round trip slow or unknown, and what other pairs may take. */
export function listIdleRemarks(latencyCase: LatencyCase): readonly FormText[] {
	const {judged, answer} = latencyCase;
	const {own, highMs = null, parts = []} = judged.latency ?? {};
	const slowest = maxBy(parts, ({typicalMs}) => typicalMs);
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

/** The remarks for any situation. `range` is the one that the answer begins with, and `basis` is that of its idle figure. */
export function listRemarks(
	latencyCase: LatencyCase,
	range: Range,
	basis: Basis,
): readonly FormText[] {
	const {judged, answer} = latencyCase;
	const {latency} = judged;
	const slower = listSlowerFigures(answer, range, basis);
	const highestMs = maxOf([range, ...slower].map(highEndMs));
	return [
		latency?.assumesOneSite === true && FORMS.remark('one-site'),
		latency?.assumesDirectPath === true && answer.mark === 'unknown' && FORMS.remark('no-relay'),
		latency?.parts.some(({basis}) => basis === 'lab') === true && FORMS.remark('lab-delay'),
		latency?.otherPings !== undefined && FORMS.missedPair(latency),
		...explainMark(latencyCase, range, highestMs),
		isCloseToLimit(answer) && FORMS.remark('close'),
		answer.beyondPlatform !== undefined && FORMS.warning({text: answer.beyondPlatform}),
		...slower.map(({text}) => text),
	].filter(remark => remark !== false);
}

const isCloseToLimit = ({idle, limitMs}: LatencyCase['answer']): boolean =>
	limitMs !== null && idle.typicalMs >= CLOSE_SHARE * limitMs && highEndMs(idle) < limitMs;

/** Says why a miss is tolerable, or else which limit the figure is held against. */
function explainMark(
	latencyCase: LatencyCase,
	range: Range,
	highestMs: number,
): readonly FormText[] {
	const {judged, answer, situation} = latencyCase;
	if (answer.mark === 'pass') {
		return answer.loaded === null ? [FORMS.remark('no-traffic')] : [];
	}
	if (answer.mark === 'accepted' && situation !== 'idle') {
		return [explainTolerance(latencyCase, range, highestMs)];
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

/** `highestMs` is the highest figure of the whole answer, which has to be within the limit before the answer says so. */
function explainTolerance(
	{judged, answer, situation}: LatencyCase,
	range: Range,
	highestMs: number,
): FormText {
	if (listBehind(judged, answer).some(({accepted}) => accepted?.by === 'design')) {
		return FORMS.remark('accepted');
	}
	const {excuse} = findLeadingLoad(answer) ?? {};
	const isExcused = excuse !== 'undeclared' || !judgesPlannedLoad(judged);
	if (situation === 'load' && excuse !== undefined && isExcused) {
		return FORMS.remark(excuse);
	}
	return (
		holdAgainstLimit(judged, range, highestMs) ??
		FORMS.remark(situation.endsWith('fallback') ? 'spare' : 'lasting')
	);
}

/** Returns `undefined` unless the range is typically below the limit. */
function holdAgainstLimit(
	judged: AnswerInput,
	range: Range,
	highestMs: number,
): FormText | undefined {
	const limitMs = strictest(rttLimitsIn(judged))?.value ?? 0;
	if (range.highMs === null || range.typicalMs >= limitMs) {
		return undefined;
	}
	const stays = range.highMs < limitMs ? 'within' : 'but it may exceed';
	return stays === 'within' && highestMs >= limitMs
		? FORMS.limit({whose: 'The limit is', limitMs})
		: FORMS.typically({typicalMs: range.typicalMs, limitMs, stays});
}

/** Whether the check is about a planned load, which an answer without `plannedLoad` hides behind a slower undeclared one. */
const judgesPlannedLoad = ({checks}: AnswerInput): boolean =>
	checks.some(
		({id, values}) =>
			id === 'ring-under-load' && 'cause' in values && values['onlyUndeclared'] !== true,
	);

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
