import {guestMachines} from '../../../model/workload/guest-machines.ts';
import {isDeviceLost} from '../_caused-losses.ts';
import type {RepairKind} from '../_change.ts';
import {formatNamesBriefly, defineRepair} from '../_repair.ts';
import {listThirdVotes} from '../votes/_third-votes.ts';
import {isOnlyWitness} from '../votes/_witness-hosts.ts';
import {drop} from '../../../model/edit/spec.ts';

/** Moves a firewall or NAS from a guest to hardware of its own, since a guest stops with its node. A server that only votes is left to `witness`. */
export const ownMachine: RepairKind = {
	id: 'own-machine',
	propose(design, problem) {
		const {cause, losses} = problem;
		const witnesses = listThirdVotes(design, problem).map(({holder}) => holder);
		const guests = guestMachines(design.network)
			.filter(({machine}) => !witnesses.includes(machine) || !isOnlyWitness(design, machine))
			.filter(
				({server}) =>
					cause === 'circular' ||
					cause === 'cold-start-order' ||
					losses.some(loss => isDeviceLost(loss, server)),
			);
		const names = guests.map(({name}) => name);
		return names.length === 0
			? []
			: [
					defineRepair({
						id: 'own-machine',
						title: `Run ${formatNamesBriefly(guests.map(({machine}) => machine))} on hardware of its own, not as a guest of the cluster.`,
						// The guest stays, since it may do other work too.
						change: draft => names.forEach(name => drop(draft.services?.[name], 'machine')),
					}),
				];
	},
};
