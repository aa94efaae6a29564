/** The sentences of the latency answer: the idle range of the active link with the exception, and one more on its cause or the limit. */
import {formatRoundTrips} from '../../../core/quantity-text.ts';
import type {Requirement} from '../../../model/network/network.types.ts';
import {isOwnersLimit, isRttGate} from '../../../model/network/rtt-gate.ts';
import {hasCheck} from '../../../model/network/check-ids.ts';
import {highEndMs, largest} from '../../checks/latency/_ranges.ts';
import type {LoadedRange, AnswerRoundTrips} from './answers.types.ts';
import {idleSentences} from './idle-words.ts';
import {
	basisText,
	idleSentence,
	isMissed,
	isUndecided,
	type LatencyCase,
	formatLatencyRange,
	sharesWithStorage,
	type LatencySituation,
	TARGET_TEXT,
} from './latency-case.ts';
import type {Range} from './schema.ts';
import {describeNotAssured, describeUnconfirmed, type AnswerSentences} from './state-and-mark.ts';
import {isFatal} from '../findings/draft.ts';
import {titleAsClause} from '../findings/read.ts';
import {findCheckFigures} from '../../checks/_figures.ts';
import {readOutcomeFlags} from '../../checks/_flags.ts';
import {TARGET_RTT_MS, missesTarget, mayMissTarget} from '../../../model/network/two-ms.ts';
import {rttLimitsIn} from '../../../model/network/stored-requirements.ts';

const SENTENCES: Readonly<Record<LatencySituation, (latencyCase: LatencyCase) => AnswerSentences>> =
	{
		none: yesSentences,
		idle: idleSentences,
		load: loadSentences,
		failure: failureSentences,
		fallback: latencyCase => fallbackSentences(latencyCase, 'idle'),
		'loaded-fallback': latencyCase => fallbackSentences(latencyCase, 'loaded'),
		other: otherSentences,
	};

export function latencySentences(latencyCase: LatencyCase): AnswerSentences {
	const {situation, limit} = latencyCase;
	const main = SENTENCES[situation](latencyCase);
	if (latencyCase.trips.beyondPlatform !== null) {
		return [...main, beyondPlatformSentence(limit, latencyCase.trips.beyondPlatform)];
	}
	const spare = situation.endsWith('fallback') ? null : spareSentence(latencyCase.trips);
	const hasRoom = main.length === 1 && situation !== 'load';
	const isIdleMiss =
		situation === 'idle' &&
		(isMissed(latencyCase) ||
			isUndecided(latencyCase) ||
			toleranceIn(latencyCase.judged) !== undefined);
	const isLimitNamed = limit !== undefined && (hasRoom || isIdleMiss || isOwnersLimit(limit));
	return [...main, (isLimitNamed ? limitSentence(latencyCase, limit) : null) ?? spare];
}

function yesSentences(latencyCase: LatencyCase): AnswerSentences {
	const {idle, loaded, afterFailure} = latencyCase.trips;
	const highMs = Math.max(...[idle, loaded ?? idle, afterFailure ?? idle].map(highEndMs));
	const isDelayed = loaded !== null && loaded.cause !== null;
	const detourClause = highMs > highEndMs(idle) ? 'after a failure' : undefined;
	const basis = basisText(latencyCase, isDelayed ? 'under load' : detourClause);
	const figures = `${formatLatencyRange({lowMs: idle.lowMs, highMs})} (${basis})`;
	return loaded === null
		? [`Below ${TARGET_TEXT}: ${figures}.`, 'The design has no traffic that could add load.']
		: [`Below ${TARGET_TEXT}, idle or under load: ${figures}.`];
}

/** A typical figure is rounded up to a tenth, or from 10 ms on to the nearest whole number, because its range is wide. */
function describeTypical({lowMs, typicalMs, highMs}: Range): string {
	const tenths = Math.ceil(Number((typicalMs * 10).toFixed(3)));
	const roundedMs = typicalMs < 10 ? tenths / 10 : Math.round(typicalMs);
	return lowMs === highMs ? formatRoundTrips(typicalMs) : `about ${formatRoundTrips(roundedMs)}`;
}

function loadSentences(latencyCase: LatencyCase): AnswerSentences {
	const {judged, trips, finding} = latencyCase;
	const {idle, loaded} = trips;
	if (loaded !== null && isUndecided(latencyCase)) {
		const buffers = loaded.dependsOnBuffers ? ', depending on the buffers' : '';
		return [
			`Unknown under load: ${formatLatencyRange(loaded)}${buffers}.`,
			idleSentence(latencyCase),
		];
	}
	if (finding !== undefined && isFatal(finding)) {
		return [blockingLoadSentence(latencyCase)];
	}
	const check = judged.checks.find(({id}) => id === finding?.id);
	const isOneSegment = check !== undefined && readOutcomeFlags(check).isOneSegment === true;
	return [
		`Below ${TARGET_TEXT} when idle: ${formatLatencyRange(idle)} (${basisText(latencyCase)}).`,
		isOneSegment
			? `${findSharingTraffic(latencyCase).sender.name} traffic may arrive on corosync’s NIC.`
			: sharingSentence(latencyCase),
	];
}

const MAY_DELAY = ', and can delay corosync under load';

function sharingSentence(latencyCase: LatencyCase): string {
	const {sender, when} = findSharingTraffic(latencyCase);
	const healthySender = latencyCase.trips.loaded?.healthySender;
	if (latencyCase.finding !== undefined) {
		return `${sender.name} can fill the link${when}.`;
	}
	if (sharesWithStorage(latencyCase.judged)) {
		return `${latencyCase.trips.storage} shares the link${MAY_DELAY}.`;
	}
	if (healthySender !== undefined && when !== '') {
		const later = titleAsClause({title: sender.name});
		return `${healthySender.name} ${conjugate('share', healthySender)} the link, and after a failure ${later} too.`;
	}
	return `${sender.name} ${conjugate('share', sender)} the link${when}${storageEffect(latencyCase)}.`;
}

/**
 * A clause on the delay that storage causes, if a check about the shared link has failed. Without HA, that check is only a note, but the traffic is
 * certain.
 */
function storageEffect({judged, trips}: LatencyCase): string {
	const isNoted = judged.checks.some(
		({id, status}) => status === 'fail' && (id === 'ring-under-load' || id === 'ring-and-storage'),
	);
	return isNoted && trips.loaded?.sender.name === trips.storage ? MAY_DELAY : '';
}

/** Who shares corosync's link, and whether only after a failure. */
function findSharingTraffic({trips: {loaded, storage}, finding}: LatencyCase) {
	return loaded === null || hasCheck(finding?.checks ?? [], 'ring-and-storage')
		? {sender: {name: storage}, when: ''}
		: {sender: loaded.sender, when: isOnlyAfterFailure(loaded) ? ' after a failure' : ''};
}

const isOnlyAfterFailure = ({isAfterFailure, sender, healthySender}: LoadedRange): boolean =>
	isAfterFailure && healthySender?.name !== sender.name;

/** The sentence for load that blocks the design. It gives a figure under load only if the owner has set a mandatory round-trip limit. */
function blockingLoadSentence(latencyCase: LatencyCase): string {
	const {
		judged,
		trips: {idle, loaded},
	} = latencyCase;
	const {sender, when} = findSharingTraffic(latencyCase);
	const figures = `${formatLatencyRange(idle)} when idle (${basisText(latencyCase)})`;
	const opening = missesTarget(idle) ? `Not below ${TARGET_TEXT}: ${figures}` : figures;
	const subject = titleAsClause({title: sender.name});
	const moment = loaded?.isAfterFailure === true ? ' after a failure' : '';
	const resets = judged.checks.some(check => readOutcomeFlags(check).resetsNodes === true);
	const harm = resets ? ', and a full link resets nodes' : '';
	return loaded === null || !rttLimitsIn(judged).some(isRttGate)
		? `${opening}, but ${subject} can fill the link${when}, and nodes are then reset.`
		: `${opening}, but ${describeTypical(loaded)} when ${subject} ${conjugate('fill', sender)} ${loaded.place ?? 'the link'}${moment}${harm}.`;
}

const conjugate = (stem: string, {isPlural}: LoadedRange['sender']): string =>
	isPlural === true ? stem : `${stem}s`;

/** The opening words for a range that misses the target or the limit, such as `Too slow` in `Too slow on the fallback link`. */
function leadOf(latencyCase: LatencyCase, range: Range): string {
	if (isMissed(latencyCase)) {
		return 'Too slow';
	}
	if (isUndecided(latencyCase)) {
		return 'Unknown';
	}
	return missesTarget(range) ? `Not below ${TARGET_TEXT}` : `May exceed ${TARGET_TEXT}`;
}

function failureSentences(latencyCase: LatencyCase): AnswerSentences {
	const {afterFailure} = latencyCase.trips;
	const failure = afterFailure?.failure ?? null;
	return afterFailure === null || failure === null
		? otherSentences(latencyCase)
		: [
				`${leadOf(latencyCase, afterFailure)} if ${failure} fails: ${formatLatencyRange(afterFailure)}.`,
				activeSentence(latencyCase, 'Otherwise, round trips take'),
			];
}

const activeSentence = (latencyCase: LatencyCase, opening: string): string =>
	`${opening} ${formatLatencyRange(latencyCase.trips.idle)} when idle (${basisText(latencyCase)}).`;

/** The range of the fallback link with the largest high end. */
const slowestFallback = ({links}: AnswerRoundTrips, when: 'idle' | 'loaded'): Range | undefined =>
	largest(
		links.flatMap(link => (link.isFallback ? (link[when] ?? []) : [])),
		highEndMs,
	);

function fallbackSentences(latencyCase: LatencyCase, when: 'idle' | 'loaded'): AnswerSentences {
	const range = slowestFallback(latencyCase.trips, when);
	if (range === undefined) {
		return otherSentences(latencyCase);
	}
	const figure =
		when === 'idle'
			? formatLatencyRange(range)
			: `${formatLatencyRange(range)} under load, ${describeTypical(range)} with typical buffers`;
	return [
		`${leadOf(latencyCase, range)} on the fallback link: ${figure}.`,
		activeSentence(latencyCase, 'The active link takes'),
	];
}

function otherSentences(latencyCase: LatencyCase): AnswerSentences {
	const {finding} = latencyCase;
	const describe = finding?.unanswered === true ? describeUnconfirmed : describeNotAssured;
	return [...(finding === undefined ? [] : [describe(finding)]), idleSentence(latencyCase)];
}

/** An owner who counts on a spare link has to know that it is slow. */
function spareSentence(trips: AnswerRoundTrips): string | null {
	const idle = slowestFallback(trips, 'idle');
	return idle !== undefined && mayMissTarget(idle) && highEndMs(idle) > highEndMs(trips.idle)
		? `The spare link takes ${formatLatencyRange(idle)}.`
		: null;
}

/** The round trip that the platform tolerates beyond its limit in a cluster this small, or `undefined` if that does not apply. */
const toleranceIn = ({checks}: LatencyCase['judged']): number | undefined =>
	findCheckFigures(checks, 'ring-latency').toleratedMs;

function limitSentence(
	{judged, situation, trips, finding}: LatencyCase,
	limit: Requirement,
): string | null {
	const toleratedMs = situation === 'idle' ? toleranceIn(judged) : undefined;
	if (toleratedMs !== undefined) {
		return `Proxmox VE asks for ${formatRoundTrips(limit.value)}, and tolerates about ${formatRoundTrips(toleratedMs)} in a cluster this small.`;
	}
	const isTarget = limit.value === TARGET_RTT_MS && finding === undefined;
	return situation === 'none' || isTarget ? null : nameLimit({judged, trips}, limit);
}

/** Says whose limit it is. */
function nameLimit(
	{judged, trips}: Pick<LatencyCase, 'judged' | 'trips'>,
	limit: Requirement,
): string {
	const figure = formatRoundTrips(limit.value);
	if (isOwnersLimit(limit)) {
		return `Your limit is ${figure}.`;
	}
	// Proxmox VE asked for 2 ms only until 2022.
	const isOfProxmox = limit.origin === 'proxmox' && limit.value > TARGET_RTT_MS;
	const isReached = trips.loaded?.typicalMs === limit.value;
	const ofProxmox = isOfProxmox
		? `Proxmox VE ${isReached ? 'requires less than' : 'allows'}`
		: null;
	// An owner's limit does not lift the platform's, so both are named.
	const owners = rttLimitsIn(judged).find(isOwnersLimit);
	return owners === undefined
		? `${ofProxmox ?? 'The limit is'} ${figure}.`
		: `Your limit is ${formatRoundTrips(owners.value)}, and ${ofProxmox ?? 'the platform’s is'} ${figure}.`;
}

/** Warns that round trips may exceed the platform's own limit, although the design has set a laxer one. */
const beyondPlatformSentence = (limit: Requirement | undefined, warning: string): string =>
	limit === undefined
		? `${warning}.`
		: `${isOwnersLimit(limit) ? 'Your' : 'The'} limit is ${formatRoundTrips(limit.value)}, but ${warning}.`;
