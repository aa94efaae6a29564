/** Finds where the guests of a node go when it is emptied, and the network that results. */
import {joined} from '../../core/text.ts';
import type {DeviceId} from '../../core/ids.ts';
import type {Network} from '../../model/network/network.types.ts';
import {haManagerOf} from '../../model/network/queries/moved-guests.ts';
import type {Guest} from '../../model/network/workload.types.ts';
import {haGuests} from '../../model/workload/ha-rules.ts';
import {guestFates} from '../../model/workload/placement.ts';
import type {PlacementRefusal} from '../../model/workload/placement.types.ts';
import {explainRefusal} from '../../model/workload/refusal-text.ts';
import type {SurvivingState} from '../../outcome/forecast/surviving-state.types.ts';
import {memberIds} from '../../model/network/queries/lookup.ts';
import {guestsOf} from '../procedures/servers.ts';

export type Evacuation = {
	readonly moves: ReadonlyMap<Guest, DeviceId>;
	/** The guests whose disks, rules or devices keep them on their node even in a healthy cluster. They are shut down. */
	readonly pinned: readonly Guest[];
	/** The guests that are meant to move, but that no node can take now. */
	readonly stuck: readonly {readonly guest: Guest; readonly refusal: PlacementRefusal}[];
};

type Request = {
	readonly nodes: readonly DeviceId[];
	/** The cluster's state while these nodes still run. */
	readonly surviving: SurvivingState;
	/** Nodes that take no guests. */
	readonly closed: ReadonlySet<DeviceId>;
	/** Guests that do not run. */
	readonly off: ReadonlySet<string>;
	/** Guests that their configuration ties to their node. */
	readonly tied?: Pick<ReadonlySet<string>, 'has'> | undefined;
};

/**
 * Picks a target for each guest. The HA manager chooses as it does after a failure, and an admin takes the node with
 * the most free memory.
 */
export function planEvacuation(
	network: Network,
	{nodes, surviving, closed, off, tied}: Request,
): Evacuation {
	const fates = guestFates(network, {
		isUp: server => surviving.powered.has(server) && !nodes.includes(server),
		isQuorate: server => surviving.quorate?.has(server) !== false && !closed.has(server),
		isFenced: () => true,
		isMigration: true,
		canUse: (store, server) => surviving.users.get(store)?.has(server) === true,
	});
	const moves = new Map<Guest, DeviceId>();
	const pinned: Guest[] = [];
	const stuck: Evacuation['stuck'][number][] = [];
	for (const guest of guestsOf(network)) {
		const target = fates.get(guest)?.target;
		if (target === undefined || !nodes.includes(guest.server) || off.has(guest.name)) {
			continue;
		}
		const isInCluster = memberIds(network).includes(guest.server);
		if (target.kind === 'pinned' || !isInCluster || tied?.has(guest.name) === true) {
			pinned.push(guest);
		} else if (target.kind === 'node') {
			moves.set(guest, target.node);
		} else {
			stuck.push({guest, refusal: target});
		}
	}
	return {moves, pinned, stuck};
}

export const withGuests = (network: Network, services: readonly Guest[]): Network => ({
	...network,
	workload: {...network.workload, services},
});

/** Whether a node has a guest that the HA rules keep apart from this one, or from one that moves with it. */
export function isKeptApartFrom(network: Network, name: string, node: DeviceId): boolean {
	const managed = haGuests(network);
	const apart = managed.find(guest => guest.name === name)?.apartFrom ?? [];
	return managed.some(other => other.home === node && apart.includes(other.name));
}

/** Returns the network with HA disarmed, so that no watchdog resets a node and nothing restarts a guest. */
export function withHaDisarmed(network: Network): Network {
	const {cluster} = network;
	const guests = guestsOf(network).map(guest => ({...guest, highlyAvailable: false}));
	return {...withGuests(network, guests), cluster: cluster && {...cluster, haFencing: false}};
}

/** Whether a guest restarts when it moves. Containers have no live migration, and Pacemaker stops and starts its resources. */
export const restartsToMove = (network: Network, {kind, highlyAvailable}: Guest): boolean =>
	kind === 'container' || (highlyAvailable && haManagerOf(network) === 'pacemaker');

export function whyStuck(network: Network, {guest, refusal}: Evacuation['stuck'][number]): string {
	const cannot = `${guest.name} cannot leave ${guest.server}`;
	switch (refusal.kind) {
		case 'no-memory':
		case 'too-large':
		case 'too-wide':
		case 'outdated':
			return `${cannot}: ${explainRefusal(network, guest, {refusal, isManual: !guest.highlyAvailable})}`;
		case 'kept-apart':
			return `${cannot}, as it is kept apart from ${joined(refusal.others)}`;
		case 'no-disk':
			return refusal.node === null
				? `${cannot}, as no other node reaches its disk`
				: pickedWithoutDisk(guest, refusal.node);
		case 'group-lost':
		case 'no-quorum':
		case 'pinned':
		case 'unfenced':
			return whyNoNode(guest);
	}
}

/** Says why no node can take a guest. It does not claim that a replicated guest cannot leave, since that could be copied to any node. */
const whyNoNode = ({name, server, replication}: Guest): string =>
	replication === null
		? `${name} cannot leave ${server}, as no other node that may run it is in service`
		: `no other node that has a replica of ${name} and may run it is in service`;

const pickedWithoutDisk = ({name, storage}: Guest, node: DeviceId): string =>
	`the HA manager can pick ${node} for ${name}, which ${storage === 'local' ? 'has no replica' : 'does not reach its disk'} there`;

export const guestNamesIn = (entries: readonly {readonly guest: Guest}[]): readonly string[] =>
	entries.map(({guest}) => guest.name);
