/**
 * Checks whether round trips under load stay within their limit with larger queues. That is a what-if, and so a note, unless the
 * limit is mandatory. Queue sizes change no route, so the routes are reused.
 */
import {formatCommand} from '../../core/design-commands.ts';
import {memoize} from '../../core/memoize.ts';
import {formatBytes} from '../../core/quantity-text.ts';
import {ASSUMPTIONS, bufferBytesMax} from '../../model/network/assumptions.ts';
import type {Network, Requirement} from '../../model/network/network.types.ts';
import {cableOf, deviceOf} from '../../model/network/queries/lookup.ts';
import {isRttGate} from '../../model/network/rtt-gate.ts';
import {isCable} from '../../model/workload/traffic/channels.ts';
import {
	type LoadedRoundTrip,
	resized,
	roundTripInUse,
	worstWithSizes,
} from '../../model/workload/traffic/round-trips.ts';
import type {Sizes} from '../../model/workload/traffic/waits.ts';
import {isMet, requirementsFor} from '../checks/_requirements.ts';
import {missesUnderLoad} from '../checks/latency/_loaded.ts';
import type {AssumptionThreshold} from './assumed.schema.ts';
import {bisectThreshold, roundTripsStay} from './threshold.ts';

const SERVER = ASSUMPTIONS['server-queue'];
const SWITCH = ASSUMPTIONS['switch-buffer'];

export function findServerQueueThreshold(network: Network): AssumptionThreshold | null {
	const found = findQueueThreshold(network, SERVER, bytes =>
		queueSizes(network, SWITCH.typical, bytes),
	);
	if (found === null) {
		return null;
	}
	const {limit, threshold} = found;
	return {
		...threshold,
		...(!threshold.isDemanded && {isNote: true}),
		text:
			`${roundTripsStay(limit)} under load only if a node’s NIC queues at most ${formatBytes(threshold.changesAt)}; ` +
			`${formatBytes(SERVER.typical)} is typical.`,
		question: `Measure them with \`${formatCommand('audit', network)} --measure --load\`, or give corosync its own cables.`,
	};
}

/**
 * Finds the switch buffer size at which a limit is missed. Servers' queues are set to their worst, unless that alone
 * misses a limit.
 */
export function findSwitchBufferThreshold(network: Network): AssumptionThreshold | null {
	const serverBytes = findServerQueueThreshold(network) === null ? SERVER.range[1] : SERVER.typical;
	const found = findQueueThreshold(network, SWITCH, bytes =>
		queueSizes(network, bytes, serverBytes),
	);
	if (found === null) {
		return null;
	}
	const {limit, threshold, queues} = found;
	const isNote = !threshold.isDemanded;
	return {
		...threshold,
		...(isNote && {isNote}),
		text:
			`${roundTripsStay(limit)} under load only if a switch port buffers at most ${formatBytes(threshold.changesAt)}; ` +
			`${formatBytes(SWITCH.typical)} is typical.`,
		question: bufferQuestion(network, queues, isNote),
	};
}

function bufferQuestion(
	network: Network,
	queues: LoadedRoundTrip['queues'],
	isNote: boolean,
): string {
	const cables = cablesAtSwitches(network, queues);
	const areProviders =
		cables.length > 0 &&
		cables.every(({kind, a}) => kind === 'uplink' && deviceOf(network, a.device).kind === 'server');
	if (areProviders) {
		return `The ports are the provider’s: measure with \`${formatCommand('audit', network)} --measure --load\`, or give corosync a NIC of its own.`;
	}
	return isNote
		? 'Give corosync its own cables, so that the buffers do not matter.'
		: 'Ask the vendor and write it as the cables’ `queue`, or give corosync its own cables.';
}

const cablesAtSwitches = (network: Network, queues: LoadedRoundTrip['queues']) =>
	queues
		.filter(isCable)
		.filter(({isServerQueue}) => !isServerQueue)
		.map(({cable}) => cableOf(network, cable));

/** The guessed queues at both ends of their ranges. */
export const extremeSizes = (network: Network) => ({
	smallest: queueSizes(network, SWITCH.range[0], SERVER.range[0]),
	largest: queueSizes(network, SWITCH.range[1], SERVER.range[1]),
});

const cachedSizes = memoize<Network, Map<string, Sizes>>(() => new Map());

/** Equal sizes give the same function, so that the search for the worst round trip runs once for them. */
function queueSizes(network: Network, switchBytes: number, serverBytes: number): Sizes {
	const key = `${switchBytes} ${serverBytes}`;
	const known = cachedSizes(network).get(key) ?? createSizes(network, switchBytes, serverBytes);
	cachedSizes(network).set(key, known);
	return known;
}

/** Returns a function that gives the size of each queue. Only a guessed queue that has the typical size gets a new one. */
function createSizes({guesses}: Network, switchBytes: number, serverBytes: number): Sizes {
	const [ports, nics] = [new Set(guesses['switch-buffer']), new Set(guesses['server-queue'])];
	return ({cable, isServerQueue, queueBytes, rateBps}) => {
		if (cable === null) {
			return queueBytes;
		}
		if (isServerQueue) {
			return nics.has(cable) && queueBytes === SERVER.typical ? serverBytes : queueBytes;
		}
		return ports.has(cable) && queueBytes === SWITCH.typical
			? Math.min(switchBytes, bufferBytesMax(rateBps))
			: queueBytes;
	};
}

/** Finds the first limit that is missed at the highest size, and the largest size that still meets it. Returns `null` if none is missed. */
function findQueueThreshold(
	network: Network,
	{typical, range: [, highest]}: typeof SERVER | typeof SWITCH,
	sizesAt: (bytes: number) => Sizes,
) {
	const limits = openLimits(network);
	const worstAt = (bytes: number) => worstWithSizes(network)(sizesAt(bytes));
	const worst = limits.length === 0 ? null : worstAt(highest);
	const limit = limits.find(candidate => missesUnderLoad(worst, candidate));
	if (limit === undefined) {
		return null;
	}
	// With smaller queues another pair or load may be the slowest.
	let [trip, changesAt]: [typeof worst, number] = [worst, highest];
	while (trip !== null && missesUnderLoad(trip, limit) && changesAt > typical) {
		const slow = trip;
		changesAt = bisectThreshold(
			typical,
			changesAt,
			bytes => !missesUnderLoad(resized(slow, sizesAt(bytes)), limit),
		);
		trip = worstAt(changesAt);
	}
	return {
		limit,
		queues: worst?.queues ?? [],
		threshold: {check: 'ring-under-load', changesAt, isDemanded: isRttGate(limit)} as const,
	};
}

/**
 * Returns the limits that a larger queue could break, mandatory and strict ones first. If one is already missed, only
 * mandatory ones are returned.
 */
function openLimits(network: Network): readonly Requirement[] {
	const trip = roundTripInUse(network);
	const limits = trip === null ? [] : requirementsFor(network, 'rtt');
	const met = limits.filter(
		limit => isMet(limit, trip?.idleMs ?? 0) && !missesUnderLoad(trip, limit),
	);
	return met
		.filter(limit => met.length === limits.length || isRttGate(limit))
		.toSorted((a, b) => Number(isRttGate(b)) - Number(isRttGate(a)) || a.value - b.value);
}
