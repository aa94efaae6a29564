import {guestMachines} from '../../../model/workload/guest-machines.ts';
import {isDead} from '../_caused-losses.ts';
import type {Change} from '../_change.ts';
import {named, repair} from '../_repair.ts';
import {thirdVotes} from '../votes/_third-votes.ts';
import {isOnlyWitness} from '../votes/_witness-hosts.ts';
import {drop} from '../../../model/edit/spec.ts';

/** Moves a firewall or NAS from a guest to hardware of its own, since a guest stops with its node. A server that only votes is left to `witness`. */
export const ownMachine: Change = {
	id: 'own-machine',
	propose(design, problem) {
		const {cause, losses} = problem;
		const witnesses = thirdVotes(design, problem).map(({holder}) => holder);
		const guests = guestMachines(design.network)
			.filter(({machine}) => !witnesses.includes(machine) || !isOnlyWitness(design, machine))
			.filter(
				({server}) =>
					cause === 'circular' ||
					cause === 'cold-start-order' ||
					losses.some(loss => isDead(loss, server)),
			);
		const names = guests.map(({name}) => name);
		return names.length === 0
			? []
			: [
					repair({
						id: 'own-machine',
						title: `Run ${named(guests.map(({machine}) => machine))} on hardware of its own, not as a guest of the cluster.`,
						// The guest stays, since it may do other work too.
						change: draft => names.forEach(name => drop(draft.services?.[name], 'machine')),
					}),
				];
	},
};
