import type {ServiceSpec} from '../../../model/design/design.types.ts';
import {entryOf} from '../../../model/edit/spec.ts';
import {memberIds} from '../../../model/network/queries/lookup.ts';
import type {RepairKind} from '../_change.ts';
import {formatNamesBriefly, defineRepair} from '../_repair.ts';
import {chooseReplicaGroups} from './_replica-groups.ts';

/** Spreads the replicas of a node's guests over the other nodes. If all are on one neighbour, it alone needs the memory for all those guests. */
export const spreadReplicas: RepairKind = {
	id: 'spread-replicas',
	propose(design) {
		const {network} = design;
		// A guest with several replicas has a choice of nodes already.
		const guests = network.workload.services.filter(
			({server, replication}) => replication?.devices.filter(node => node !== server).length === 1,
		);
		const moved = [...chooseReplicaGroups(design, guests, () => memberIds(network))].filter(
			([{server, replication}, group]) =>
				group.some(node => node !== server && replication?.devices.includes(node) === false),
		);
		if (moved.length === 0) {
			return [];
		}
		const names = formatNamesBriefly(moved.map(([{name}]) => name));
		return [
			defineRepair({
				id: 'spread-replicas',
				title: `Spread the replicas of each node’s guests over the other nodes: change the replication target and the node rule of ${names}.`,
				change(draft) {
					for (const [{name, server, highlyAvailable}, group] of moved) {
						const guest = entryOf(draft.services, name);
						guest.replication = {...guest.replication, to: group.filter(node => node !== server)};
						if (highlyAvailable || guest.group !== undefined) {
							guest.group = ruleFor(group, guest.group);
						}
					}
				},
			}),
		];
	},
};

/** The node rule for these nodes. If the old one has priorities, a new node gets the lowest of them. */
function ruleFor(
	nodes: readonly string[],
	old: ServiceSpec['group'],
): NonNullable<ServiceSpec['group']> {
	if (old === undefined || Array.isArray(old)) {
		return [...nodes];
	}
	const lowest = Math.min(...Object.values(old));
	return Object.fromEntries(nodes.map(node => [node, old[node] ?? lowest]));
}
