/** Chooses the nodes that hold each guest's disk under ZFS replication. */
import {intersection, uniq} from 'es-toolkit/array';
import type {DeviceId} from '../../../core/ids.ts';
import type {DesignSpec, ServiceSpec} from '../../../model/design/design.types.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {memberIds} from '../../../model/network/queries/lookup.ts';
import type {Guest} from '../../../model/network/workload.types.ts';
import {togetherSets} from '../../../model/workload/ha-rules.ts';
import {siteOf} from '../cabling/_cabling.ts';
import type {DesignAsWritten} from '../_change.ts';
import {setKeys} from '../_sections.ts';
import {minOf} from '../../../core/lists.ts';

/** Returns the nodes that hold each guest's disk. A node's guests are spread over the others, so that no single node must take them all. */
export function chooseReplicaGroups(
	design: DesignAsWritten,
	guests: readonly Guest[],
	allowedFor: (guest: Guest) => readonly DeviceId[] = ({group}) => group,
): ReadonlyMap<Guest, readonly DeviceId[]> {
	const groups = new Map<Guest, readonly DeviceId[]>();
	const placed = new Map<DeviceId, number>();
	for (const guest of guests) {
		if (groups.has(guest)) {
			continue;
		}
		const together = withPartners(design.network, guest);
		const targets = targetsFor(design, guest, allowedFor(guest));
		const countPlaced = placed.get(guest.server) ?? 0;
		placed.set(guest.server, countPlaced + 1);
		const target = targets[countPlaced % targets.length] ?? guest.server;
		const group = uniq([...together.map(({server}) => server), target]);
		intersection(together, guests).forEach(member => groups.set(member, group));
	}
	return groups;
}

/** Returns the best nodes for a guest's replica. Each preference narrows the choice, unless it would leave no node. */
function targetsFor(
	{spec, network}: DesignAsWritten,
	guest: Guest,
	allowed: readonly DeviceId[],
): readonly DeviceId[] {
	const {server} = guest;
	const barred = listAntiAffinityNodes(network, guest);
	const preferences: readonly ((node: DeviceId) => boolean)[] = [
		node => allowed.includes(node),
		node => !barred.includes(node),
		node => siteOf(spec, node) !== siteOf(spec, server),
	];

	return preferences.reduce(
		(left, isWanted) => (left.some(isWanted) ? left.filter(isWanted) : left),
		listNodesAfter(memberIds(network), server),
	);
}

/** Returns the nodes that anti-affinity rules forbid for this guest, or for a guest that moves with it. */
export function listAntiAffinityNodes(network: Network, guest: Guest): readonly string[] {
	const together = withPartners(network, guest);
	return network.workload.services
		.filter(other =>
			together.some(
				member => member.apartFrom.includes(other.name) || other.apartFrom.includes(member.name),
			),
		)
		.map(({server}) => server);
}

/** Restricts a guest to these nodes, with a strict node rule. */
export function setGroup(draft: DesignSpec, {name}: Guest, group: readonly string[]): void {
	setKeys(draft.services?.[name], {group: [...group], strict: undefined});
}

/** A guest, and those that have to run on its node. */
export const withPartners = (network: Network, guest: Guest): readonly Guest[] => [
	guest,
	...(togetherSets(network).get(guest.name) ?? []),
];

/** The other nodes, beginning with the one that follows this one. */
export function listNodesAfter<Node extends string>(nodes: readonly Node[], node: Node): Node[] {
	const at = nodes.indexOf(node);
	return [...nodes.slice(at + 1), ...nodes.slice(0, Math.max(0, at))];
}

/** The node rule for these nodes. If the old one has priorities, a new node gets the lowest of them. */
export function ruleFor(
	nodes: readonly string[],
	old: ServiceSpec['group'],
): NonNullable<ServiceSpec['group']> {
	if (old === undefined || Array.isArray(old)) {
		return [...nodes];
	}
	const lowest = minOf(Object.values(old));
	return Object.fromEntries(nodes.map(node => [node, old[node] ?? lowest]));
}
