/** Forecasts which nodes Pacemaker fences after a failure, and which it cannot fence, so that their guests stay down. */
import {maxBy} from 'es-toolkit/array';
import {movedGuests} from '../../model/network/queries/moved-guests.ts';
import type {DeviceId} from '../../core/ids.ts';
import type {SurvivingState} from './surviving-state.types.ts';
import type {Network} from '../../model/network/network.types.ts';
import {
	awaitsFence,
	confirmationMs,
	fenceAgentOf,
	fenceDelayOf,
	fenceDeviceOf,
	fencersOf,
	ignoresQuorum,
	isNeverConfirmed,
	mayFenceInLoop,
} from '../../model/network/queries/fencing.ts';
import type {Removal} from '../../model/network/queries/removal.ts';
import {memberIds} from '../../model/network/queries/lookup.ts';
import {reformMsOf} from '../../engines/readings/recovery.ts';

/** The situation after a failure: what is left of the cluster, and which parts of the network have failed. */
export type FailureAftermath = {
	readonly surviving: SurvivingState;
	readonly removal: Removal;
	/** Servers that have lost their power feed, and so have no standby power either. */
	readonly unpowered?: ReadonlySet<DeviceId>;
	/** Nodes whose corosync has failed. If that ends in a reset they count as off, although they run until then. */
	readonly withoutCorosync?: readonly DeviceId[];
};

/** Returns the running nodes that are reset by other nodes or by their own watchdog. */
export function fencedNodes(network: Network, after: FailureAftermath): ReadonlySet<DeviceId> {
	const {cluster} = network;
	const {powered, quorate, outcome} = after.surviving;
	const agent = fenceAgentOf(cluster);
	if (cluster === null || agent === null) {
		return new Set();
	}
	const running = memberIds({cluster}).filter(id => powered.has(id));
	if (outcome === 'split') {
		return new Set(
			running.filter(
				id => isResetBySbd(network, id, after) || losesFencingRace(network, id, after),
			),
		);
	}
	const resetsItself = cluster.fencing?.withoutQuorum === 'suicide';
	return new Set(
		running.filter(
			id =>
				isResetBySbd(network, id, after) ||
				(quorate?.has(id) === false && (resetsItself || hasQuorateFencer(network, id, after))),
		),
	);
}

/**
 * Whether sbd resets a node, which survives only with its disk or with quorum (sbd-inquisitor.c). With `two_node`, quorum
 * counts only while the peer is there.
 */
function isResetBySbd(
	network: Network,
	id: DeviceId,
	{surviving, removal}: FailureAftermath,
): boolean {
	const {cluster} = network;
	const {quorate, outcome} = surviving;
	const agent = fenceAgentOf(cluster);
	if (cluster === null || quorate === null || agent === 'fence_ipmilan') {
		return false;
	}
	const isAlone = cluster.quorum.twoNode && (outcome === 'split' || quorate.size < 2);
	const readsDisk = (): boolean =>
		agent === 'fence_sbd' &&
		cluster.members.some(({device}) => fencersOf(network, device, removal).includes(id));
	return (isAlone || !quorate.has(id)) && !readsDisk();
}

/**
 * Whether this node loses the fencing race between two quorate nodes. The earlier request wins, and with equal delays both are fenced.
 * So is the winner, if the loser boots with quorum.
 */
function losesFencingRace(network: Network, id: DeviceId, {removal}: FailureAftermath): boolean {
	const {cluster} = network;
	return (
		cluster?.members.length === 2 &&
		cluster.fencing?.agent !== 'fence_watchdog' &&
		fencersOf(network, id, removal).some(
			other =>
				!fencersOf(network, other, removal).includes(id) ||
				isFencedNoLater(network, id, other) ||
				mayFenceInLoop(cluster),
		)
	);
}

/** Where chance decides, one node loses: the one with more guests, or else the first. The check `fencing-race` has the risk of a tie. */
function isFencedNoLater(network: Network, id: DeviceId, other: DeviceId): boolean {
	const [own, others] = [fenceDelayOf(network, id), fenceDelayOf(network, other)];
	if (own.maxMs <= others.minMs || others.maxMs <= own.minMs) {
		return own.maxMs <= others.minMs;
	}
	return (
		maxBy(
			memberIds(network),
			node => movedGuests(network).filter(({server}) => server === node).length,
		) === id
	);
}

export const hasQuorateFencer = (
	network: Network,
	id: DeviceId,
	{surviving, removal}: FailureAftermath,
): boolean =>
	fencersOf(network, id, removal).some(
		member => surviving.powered.has(member) && surviving.quorate?.has(member) === true,
	);

/** Whether the quorate nodes can confirm that this node is off. Without fencing they assume it. */
export function isKnownOff(network: Network, id: DeviceId, after: FailureAftermath): boolean {
	const fencing = network.cluster?.fencing ?? null;
	if (fencing === null || fenceAgentOf(network.cluster) === null) {
		return true;
	}
	return (
		!isNeverConfirmed(network, fencing) &&
		!isBmcDead(network, id, after) &&
		(hasQuorateFencer(network, id, after) || mayFenceWithoutQuorum(network, id, after))
	);
}

const mayFenceWithoutQuorum = (
	network: Network,
	id: DeviceId,
	{removal}: FailureAftermath,
): boolean =>
	ignoresQuorum(network.cluster) &&
	awaitsFence(network.cluster) &&
	fencersOf(network, id, removal).length > 0;

export function isBmcDead(
	{cluster}: Network,
	id: DeviceId,
	{unpowered}: FailureAftermath,
): boolean {
	return unpowered?.has(id) === true && fenceDeviceOf(cluster, id)?.sharesPower === true;
}

/** Returns the time from a node's failure until its guests start elsewhere, or `null` if the cluster has no `fencing`. */
export function fencedRecoveryMs(network: Network, id: DeviceId): number | null {
	const {cluster} = network;
	const fencing = cluster?.fencing ?? null;
	if (fencing === null) {
		return null;
	}
	return reformMsOf(cluster) + fenceDelayOf(network, id).maxMs + confirmationMs(network, fencing);
}
