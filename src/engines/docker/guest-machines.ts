/** A server that is a guest has no power while its host has none, and starts again when its guest may. */
import {guestMachines, needsQuorumToStart} from '../../model/workload/guest-machines.ts';
import {memberIds} from '../../model/network/queries/lookup.ts';
import {followBeliefs, isQuorate} from '../interface/beliefs.ts';
import type {Effect} from '../interface/effect.types.ts';
import {effectiveDevice} from '../interface/effective.ts';
import {canRun, type Lab, labNodeOf} from './lab.ts';

/** The effects of the active faults, by their ids. */
type Faults = Map<string, readonly Effect[]>;

const faultOf = (machine: string): string => `host of ${machine}`;

const isOff = (state: string): boolean => state === 'killed' || state === 'stopped';

/** Adds a fault for each machine whose host these faults switch off. */
export function stopGuestMachines({network}: Lab, faults: Faults): void {
	for (const {machine, server} of guestMachines(network)) {
		if (isOff(effectiveDevice(server, [...faults.values()].flat()))) {
			faults.set(faultOf(machine), [{kind: 'device', device: machine, action: 'kill'}]);
		}
	}
}

/** Returns a function that lists those of the added faults which can end now. */
export function followGuestMachines(lab: Lab, faults: Faults): () => readonly string[] {
	const {network, journal} = lab;
	const beliefs = followBeliefs(memberIds(network));
	return () =>
		guestMachines(network)
			.filter(
				guest =>
					faults.has(faultOf(guest.machine)) &&
					!isOff(effectiveDevice(guest.server, lab.active())) &&
					canRun(labNodeOf(lab, guest.server)) &&
					(!needsQuorumToStart(network, guest) ||
						isQuorate(beliefs.read(journal.history()).get(guest.server))),
			)
			.map(({machine}) => faultOf(machine));
}
