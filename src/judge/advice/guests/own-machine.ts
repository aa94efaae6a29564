import {guestMachines} from '../../../model/workload/guest-machines.ts';
import {isDead} from '../_caused-losses.ts';
import type {Change} from '../_change.ts';
import {named, repair} from '../_repair.ts';
import {thirdVotes} from '../votes/_third-votes.ts';
import {isOnlyWitness} from '../votes/_witness-hosts.ts';
import {drop} from '../../../model/edit/spec.ts';

/** A firewall or NAS that is a guest of the cluster stops with the node that it is meant to outlive. A witness has its own repair. */
export const ownMachine: Change = {
	id: 'own-machine',
	propose(design, problem) {
		const {cause, hits} = problem;
		const witnesses = thirdVotes(design, problem).map(({holder}) => holder);
		const guests = guestMachines(design.network)
			.filter(({machine}) => !witnesses.includes(machine) || !isOnlyWitness(design, machine))
			.filter(
				({server}) =>
					cause === 'circular' ||
					cause === 'cold-start-order' ||
					hits.some(hit => isDead(hit, server)),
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
