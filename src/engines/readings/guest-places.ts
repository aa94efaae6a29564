/** Where a guest has been started, and where its writes have failed since. */
import type {DeviceId} from '../../core/ids.ts';
import type {Network} from '../../model/network/network.types.ts';
import {guestNamed} from '../../model/network/queries/moved-guests.ts';
import type {Guest} from '../../model/network/workload.types.ts';
import {needsQuorumToStart} from '../../model/workload/guest-machines.ts';
import type {GuestsByHand} from './guests-by-hand.ts';
import type {Happening} from '../interface/history.types.ts';
import type {WorkloadState} from '../interface/workload-state.ts';

type Places = {
	readonly workload: WorkloadState;
	readonly byHand: GuestsByHand;
	readonly awaitingQuorum: ReadonlySet<DeviceId>;
};

/** Returns the nodes on which a guest has been started, whether or not they run now. */
export function startedOn(network: Network, guest: Guest, places: Places): readonly DeviceId[] {
	const {name, server, highlyAvailable} = guest;
	const {workload, byHand, awaitingQuorum} = places;
	const holdersOf = (kind: string): readonly DeviceId[] =>
		[...(workload.holders.get(`${kind}:${name}`) ?? [])].sort();
	if (network.cluster !== null && highlyAvailable) {
		return holdersOf('service');
	}
	if (byHand.stopped.has(name)) {
		return [];
	}
	if (workload.holders.has(`lease:${name}`) && !byHand.hosts.has(name)) {
		return holdersOf('lease');
	}
	const host = byHand.hosts.get(name) ?? server;
	return awaitingQuorum.has(host) && needsQuorumToStart(network, guest) ? [] : [host];
}

/**
 * Tracks the node on which each guest has had a write fail. Its file system is then read-only, so it does not work again when its disk
 * is back, but only after a restart. Any move to another node counts as one.
 */
export function followFailedWrites(network: Network) {
	const failed = new Map<string, DeviceId>();
	const see = (event: Happening, places: Places): void => {
		const isOn = (guest: Guest | undefined, node: DeviceId): boolean =>
			guest !== undefined && startedOn(network, guest, places).includes(node);
		for (const [name, node] of failed) {
			if (endsNode(event, node) || !isOn(guestNamed(network, name), node)) {
				failed.delete(name);
			}
		}
		if (event.kind === 'storage' && event.state === 'failed') {
			network.workload.services
				.filter(guest => guest.storage === event.store && isOn(guest, event.node))
				.forEach(({name}) => failed.set(name, event.node));
		}
	};
	return {see, failed};
}

const endsNode = (event: Happening, node: DeviceId): boolean =>
	event.kind === 'device' && event.device === node && ['killed', 'stopped'].includes(event.state);
