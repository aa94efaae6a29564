/** Who can fence whom when something is out of order. */
import type {DeviceId} from '../../../core/ids.ts';
import type {Cluster, FenceDevice, Fencing} from '../cluster.types.ts';
import type {Network} from '../network.types.ts';
import {timeMs} from '../times.ts';
import {memberIds, portKey, portRefsOf} from './lookup.ts';
import {movedGuests} from './moved-guests.ts';
import {hearersOf} from './path.ts';
import type {Removal} from './removal.ts';

/** Returns the members that can reach the target's fence device. */
export function fencersOf(
	network: Network,
	target: DeviceId,
	removal: Removal,
): readonly DeviceId[] {
	const device = fenceDeviceOf(network.cluster, target);
	if (device?.sharesPower === true && isPowerCut(network, target, removal)) {
		return [];
	}
	const others = (network.cluster?.members ?? [])
		.map(member => member.device)
		.filter(member => member !== target && !removal.devices.has(member));
	const places = device?.at ?? [];
	return places.length === 0
		? others
		: others.filter(member => places.some(at => reaches(network, {member, at}, removal)));
}

/** A server that fails alone has crashed; one that fails with all of its site or shared risk has lost its power feed. */
function isPowerCut({failureDomains}: Network, server: DeviceId, removal: Removal): boolean {
	return (
		removal.devices.has(server) &&
		failureDomains.some(
			({devices}) =>
				devices.length > 1 &&
				devices.includes(server) &&
				devices.every(device => removal.devices.has(device)),
		)
	);
}

export const hasSbd = (fencing: Fencing | null): boolean =>
	fencing?.agent === 'fence_sbd' || fencing?.agent === 'fence_watchdog';

/** sbd(8): a poison pill counts as delivered after twice the watchdog's timeout. */
export const msgwaitMs = ({watchdogMs}: Fencing): number => 2 * watchdogMs;

/** The time from the order to fence a node until it is known to be off. */
export function confirmationMs(network: Network, fencing: Fencing): number {
	const times = {
		fence_ipmilan: timeMs(network, 'bmc-fence'),
		fence_sbd: msgwaitMs(fencing),
		fence_watchdog: fencing.assumedAfterMs,
	};
	return fencing.agent === null ? 0 : times[fencing.agent];
}

export const longestDelayMs = ({devices, priorityDelayMs = 0}: Fencing): number =>
	priorityDelayMs + Math.max(0, ...devices.map(({delayMs, delayMsMax = delayMs}) => delayMsMax));

/** Whether a node has the most guests, and not all have as many (lib/pengine/pe_actions.c, node_priority_fencing_delay). */
export function hasTopPriority(
	node: string,
	members: readonly string[],
	guestsOn: (node: string) => number,
): boolean {
	const counts = members.map(guestsOn);
	return guestsOn(node) === Math.max(...counts) && guestsOn(node) > Math.min(...counts);
}

/** The shortest and the longest wait before a single node is fenced, with the guests where the design has them. */
export function fenceDelayOf(
	network: Network,
	target: DeviceId,
): {readonly minMs: number; readonly maxMs: number} {
	const {delayMs = 0, delayMsMax = delayMs} = fenceDeviceOf(network.cluster, target) ?? {};
	const {priorityDelayMs = 0} = network.cluster?.fencing ?? {};
	const members = memberIds(network);
	const guestsOn = (node: string): number =>
		movedGuests(network).filter(({server}) => server === node).length;
	// In a larger cluster the others are more than half, and do not wait.
	const leadMs =
		priorityDelayMs > 0 && members.length === 2 && hasTopPriority(target, members, guestsOn)
			? priorityDelayMs
			: 0;
	return {minMs: leadMs + delayMs, maxMs: leadMs + delayMsMax};
}

/** The longest time from the decision to fence a node until it is known to be off. */
export const longestFenceMs = (network: Network, fencing: Fencing): number =>
	longestDelayMs(fencing) + confirmationMs(network, fencing);

/** The same for a fence that a delay holds back, and 0 without one. It still comes if its target has returned meanwhile. */
export function pendingFenceMs(network: Network): number {
	const fencing = network.cluster?.fencing ?? null;
	return fencing?.agent && longestDelayMs(fencing) > 0 ? longestFenceMs(network, fencing) : 0;
}

/** The factor on `stonith-timeout` after which Pacemaker gives a whole attempt up (fenced_remote.c, TIMEOUT_MULTIPLY_FACTOR). */
const TIMEOUT_MARGIN = 1.2;

/**
 * How long Pacemaker lets an attempt run. An agent is ended at the timeout. The wait for a watchdog has none, and ends with the whole
 * attempt. From 2.1.8 on Pacemaker extends that wait, but a design does not say which version runs.
 */
export const attemptMsMax = ({agent, timeoutMs}: Fencing): number =>
	agent === 'fence_watchdog' ? TIMEOUT_MARGIN * timeoutMs : timeoutMs;

/** Whether Pacemaker gives each attempt up before it is confirmed. */
export const isNeverConfirmed = (network: Network, fencing: Fencing): boolean =>
	fencing.agent !== null && attemptMsMax(fencing) <= confirmationMs(network, fencing);

/** Returns a `stonith-timeout` in whole seconds that leaves a margin, or `null` if no fence outlasts the present one. */
export function betterTimeoutMs(network: Network, fencing: Fencing): number | null {
	const neededMs = TIMEOUT_MARGIN * confirmationMs(network, fencing) + longestDelayMs(fencing);
	return fencing.agent === null || attemptMsMax(fencing) > longestFenceMs(network, fencing)
		? null
		: 1000 * Math.ceil(neededMs / 1000);
}

/** A disk with nothing but sbd's slots, which all nodes write by design. */
export function isFenceOnlyDisk({cluster, workload}: Network, store: string): boolean {
	return (
		cluster?.fencing?.disk === store && !workload.services.some(({storage}) => storage === store)
	);
}

export function fenceDeviceOf(cluster: Cluster | null, target: DeviceId): FenceDevice | undefined {
	return cluster?.fencing?.devices.find(({member}) => member === target);
}

/** `null`: Pacemaker fences nobody, or does not manage the cluster. */
export function fenceAgentOf(
	cluster: Pick<Cluster, 'fencing'> | null,
): NonNullable<Cluster['fencing']>['agent'] {
	return cluster?.fencing?.agent ?? null;
}

/** Whether a fenced node of a pair has quorum alone after its boot, and so fences the survivor if it still cannot reach it. */
export function mayFenceInLoop(cluster: Cluster | null): boolean {
	const agent = fenceAgentOf(cluster);
	const {twoNode, waitForAll, autoTieBreaker} = cluster?.quorum ?? {};
	const isAloneEnough = twoNode === true && autoTieBreaker === false && waitForAll === false;
	return (
		isAloneEnough && cluster?.members.length === 2 && agent !== null && agent !== 'fence_watchdog'
	);
}

/** Whether a lost node is off before anybody takes its guests. */
export function isFencedFirst(cluster: Cluster | null): boolean {
	const fencing = cluster?.fencing ?? null;
	return fencing?.agent === 'fence_watchdog'
		? fencing.assumedAfterMs > fencing.watchdogMs
		: fenceAgentOf(cluster) !== null;
}

/** Whether Pacemaker takes nothing over until a device confirms the fence. Two sides with quorum are then no split brain. */
export function awaitsFence(cluster: Cluster | null): boolean {
	const agent = fenceAgentOf(cluster);
	return agent !== null && agent !== 'fence_watchdog';
}

/** Whether Pacemaker goes on without quorum (`no-quorum-policy: ignore`). */
export const ignoresQuorum = (cluster: Cluster | null): boolean =>
	cluster?.fencing?.withoutQuorum === 'ignore';

/** Whether a frame from any of the place's ports gets to any of the member's. */
function reaches(
	network: Network,
	{member, at}: {readonly member: DeviceId; readonly at: DeviceId},
	removal: Removal,
): boolean {
	return (
		at === member ||
		(!removal.devices.has(at) &&
			portRefsOf(network, at).some(start => {
				const hearers = hearersOf(network, start, {removal});
				return portRefsOf(network, member).some(port => hearers.has(portKey(port)));
			}))
	);
}
