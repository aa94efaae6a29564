/** Where guests are after their node has been in maintenance, which is where the next node's turn finds them. */
import type {DeviceId} from '../../core/ids.ts';
import {nodeToKeep} from '../cluster/ha/select-node.ts';
import type {Network} from '../network/network.types.ts';
import {memberIds} from '../network/queries/lookup.ts';
import type {Guest} from '../network/workload.types.ts';
import {haGuests} from './ha-rules.ts';
import {trackMoves} from './ha-view.ts';
import {fatesWithout, lacksMemory} from './placement.ts';

/** Returns the network after these moves. A guest that moves to its replica leaves a replica on its old node. */
export function withGuestsAt(network: Network, moves: ReadonlyMap<Guest, DeviceId>): Network {
	if (moves.size === 0) {
		return network;
	}
	const guests = network.workload.services.map((guest): Guest => {
		const server = moves.get(guest);
		if (server === undefined) {
			return guest;
		}
		const {replication, group} = guest;
		return {
			...guest,
			server,
			group: group.includes(server) ? group : [...group, server],
			replication: replication && {
				...replication,
				devices: replication.devices.map(device => (device === server ? guest.server : device)),
			},
		};
	});
	return {...network, workload: {...network.workload, services: guests}};
}

/**
 * Of the guests that maintenance has moved, returns the HA guests that stay away when their node is back, each with its node.
 * In Proxmox VE those are the guests without failback, and those that hold each other on their new node.
 */
export function guestsStayingAway(
	network: Network,
	moves: ReadonlyMap<Guest, DeviceId>,
	isOnline: (node: DeviceId) => boolean,
): ReadonlyMap<Guest, DeviceId> {
	const {view, move, nodeOf} = trackMoves(network, isOnline);
	const moved = haGuests(network).filter(({guest}) => moves.has(guest));
	moves.forEach((node, {name, highlyAvailable}) => highlyAvailable && move(name, node));
	for (const guest of moved) {
		const node = nodeOf(guest);
		// Pacemaker does not remember the node that a guest has left.
		const leftNode = guest.triesLowerTiers === true ? null : guest.home;
		const followed = leftNode === null ? {...guest, togetherWith: []} : guest;
		move(guest.name, nodeToKeep(followed, view, {node, leftNode}) ?? node);
	}
	return new Map(
		moved.flatMap(guest => (nodeOf(guest) === guest.home ? [] : [[guest.guest, nodeOf(guest)]])),
	);
}

/** Whether a rolling reboot overfills a node because guests of an earlier turn have not returned. */
export function pilesUpInRollingReboot(design: Network): boolean {
	let network = design;
	for (const node of memberIds(design)) {
		const fates = fatesWithout(network, [node]);
		if (network !== design && lacksMemory(fates)) {
			return true;
		}
		const moves = [...fates].flatMap(([guest, {target}]) =>
			target.kind === 'node' ? [[guest, target.node] as const] : [],
		);
		network = withGuestsAt(
			network,
			guestsStayingAway(network, new Map(moves), () => true),
		);
	}
	return false;
}
