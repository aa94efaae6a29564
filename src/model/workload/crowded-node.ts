/** Finds the node with the most HA guests after a failure, and how many of them an HA manager without upstream's fix would start. */
import type {Network} from '../network/network.types.ts';
import {fatesWithout} from './placement.ts';
import {groupBy} from '../../core/group-by.ts';
import {maxBy} from 'es-toolkit/array';
import {movedGuests} from '../network/queries/moved-guests.ts';
import {servedGuestsMax, workersNeededFor} from '../cluster/ha/workers.ts';
import {workersOf} from './start-turns.ts';
import {judgedLosses} from './judged-losses.ts';

export function findCrowdedNode(network: Network) {
	const workers = workersOf(network);
	const nodes = (workers === null ? [] : judgedLosses(network)).flatMap(lost => {
		const fates = fatesWithout(network, lost);
		const byNode = groupBy(movedGuests(network), guest => {
			const target = fates.get(guest)?.target;
			return target?.kind === 'node' ? target.node : guest.server;
		});
		return [...byNode].map(([node, {length}]) => ({node, guests: length}));
	});
	const fullest = maxBy(nodes, ({guests}) => guests);
	if (workers === null || fullest === undefined) {
		return null;
	}
	const servedMax = servedGuestsMax({...workers, isFair: false});
	const workersNeeded = workersNeededFor(workers, fullest.guests);
	return {...fullest, servedMax, workersNeeded, hasFix: workers.isFair};
}
