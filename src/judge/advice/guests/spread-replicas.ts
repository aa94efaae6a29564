import {oneOrMany} from '../../../core/text.ts';
import type {DesignSpec} from '../../../model/design/design.types.ts';
import {entryOf} from '../../../model/edit/spec.ts';
import {memberIds} from '../../../model/network/queries/lookup.ts';
import type {Guest} from '../../../model/network/workload.types.ts';
import type {Repair, RepairKind} from '../_change.ts';
import {formatNamesBriefly} from '../_repair.ts';
import {chooseFewReplicas} from './_few-replicas.ts';
import {chooseReplicaGroups, ruleFor} from './_replica-groups.ts';
import {listTargets} from './_arrangement.ts';

/** More moves than this are no longer named one by one. */
const NAMED_MOVES_MAX = 4;

/** Moves the few replicas that overfill a node, or spreads those of each node's guests. If all are on one neighbour, it needs the memory for all. */
export const spreadReplicas: RepairKind = (design, {losses}) => {
	const {network} = design;
	// A guest with several replicas has a choice of nodes already.
	const guests = network.workload.services.filter(
		({server, replication}) => replication?.devices.filter(node => node !== server).length === 1,
	);
	const few = guests.length === 0 ? [] : [...chooseFewReplicas(network, guests, losses)];
	const all = [...chooseReplicaGroups(design, guests, () => memberIds(network))].filter(
		([{server, replication}, group]) =>
			group.some(node => node !== server && replication?.devices.includes(node) === false),
	);
	const repairs = [few.length > 0 && moveFew(few), all.length > 0 && spreadAll(all)].filter(
		repair => repair !== false,
	);
	return few.length <= all.length && few.length <= NAMED_MOVES_MAX ? repairs : repairs.toReversed();
};

function moveFew(moves: readonly (readonly [Guest, string])[]): Repair {
	const which =
		moves.length > NAMED_MOVES_MAX
			? `${formatNamesBriefly(moves.map(([{name}]) => name))} to the nodes with the most room`
			: listTargets(moves, 'to');
	return {
		id: 'spread-replicas:few',
		title: `Replicate ${which} instead, and change ${oneOrMany(moves, 'its node rule', 'their node rules')} to match.`,
		change: draft =>
			moves.forEach(([guest, node]) => setReplicas(draft, guest, [guest.server, node])),
	};
}

function spreadAll(groups: readonly (readonly [Guest, readonly string[]])[]): Repair {
	const names = formatNamesBriefly(groups.map(([{name}]) => name));
	return {
		id: 'spread-replicas',
		title: `Spread the replicas of each node’s guests over the other nodes: change the replication target and the node rule of ${names}.`,
		change: draft => groups.forEach(([guest, group]) => setReplicas(draft, guest, group)),
	};
}

function setReplicas(
	draft: DesignSpec,
	{name, server, highlyAvailable}: Guest,
	group: readonly string[],
): void {
	const guest = entryOf(draft.services, name);
	guest.replication = {...guest.replication, to: group.filter(node => node !== server)};
	if (highlyAvailable || guest.group !== undefined) {
		guest.group = ruleFor(group, guest.group);
	}
}
