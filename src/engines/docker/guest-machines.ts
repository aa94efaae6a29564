/** Says where the guests that are servers run. The lab has no HA manager, so that is only ever their own host. */
import {guestMachines, needsQuorumToStart} from '../../model/workload/guest-machines.ts';
import {memberIds} from '../../model/network/queries/lookup.ts';
import {followBeliefs, isQuorate} from '../interface/beliefs.ts';
import type {Effect} from '../interface/effect.types.ts';
import {effectiveDevice} from '../interface/effective.ts';
import {followGuestServer, type GuestPlace, type GuestServer} from '../interface/guest-servers.ts';
import {canRun, type Lab, labNodeOf} from './lab.ts';

/** The effects that a guest's state gives its server, by their fault's id. */
export type GuestEffects = readonly (readonly [id: string, effects: readonly Effect[]])[];

/** Returns a function that lists the guests' effects for the active faults. */
export function followGuestMachines(lab: Lab): () => GuestEffects {
	const {network, journal} = lab;
	const beliefs = followBeliefs(memberIds(network));
	const servers = guestMachines(network).map(guest => followGuestServer(network, guest, journal));
	const placeOf = ({guest, isStarted}: GuestServer): GuestPlace | null => {
		const host = guest.server;
		const state = effectiveDevice(host, lab.active());
		const mayStart = (): boolean =>
			canRun(labNodeOf(lab, host)) &&
			(!needsQuorumToStart(network, guest) || isQuorate(beliefs.read(journal.history()).get(host)));
		return (state === 'running' || state === 'frozen') && (isStarted() || mayStart())
			? {host, state}
			: null;
	};
	return () =>
		servers.map(server => [server.faultId, server.effectsAt(placeOf(server), lab.active())]);
}
