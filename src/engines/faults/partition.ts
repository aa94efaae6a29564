import * as z from 'zod';

import type {DeviceId} from '../../core/ids.ts';
import type {Network} from '../../model/network/network.types.ts';
import {defineFault, notRealisable} from './_fault.ts';
import {linkLossSchema, networksSchema} from './_params.ts';
import {parting} from './_sides.ts';
import type {Target} from './_target.types.ts';

export const partition = defineFault({
	kind: 'partition',
	title: 'Partition around',
	titleOfSides: 'Partition between',
	description:
		'Splits the servers into sides. A node, a site, a range of nodes or a nested list is one side, and a single side is cut off from all other nodes. ' +
		'Where no cables separate the sides, your own test drops the packets between them.',
	accepts: ['node', 'group', 'site'],
	params: z.strictObject({mode: linkLossSchema.default('silent'), networks: networksSchema}),
	start({network, targets, params: {mode, networks}, isOwnTest}) {
		const groups = groupsOf(network, targets);
		const named = targets.length === 1 ? targets[0]?.devices : undefined;
		const effects = parting({network, groups, bystanders: [], named, networks}, {mode, isOwnTest});
		if (effects === undefined) {
			throw notRealisable(
				`No set of cables separates ${groups.map(group => group.join(' and ')).join(' from ')} and keeps each group connected.`,
				'Servers on the same single switch cannot be separated: isolate single nodes, or give each group its own switch.',
			);
		}
		return effects;
	},
});

/** Returns the sides of the partition. A single target is separated from the rest of the cluster. */
function groupsOf(network: Network, targets: readonly Target[]): readonly (readonly DeviceId[])[] {
	const servers = new Set(
		network.devices.filter(device => device.kind === 'server').map(device => device.id),
	);
	const groups = targets.map(({devices}) => devices.filter(device => servers.has(device)));
	const named = groups.flat();
	const twice = named.find((device, index) => named.indexOf(device) !== index);
	if (twice !== undefined) {
		throw notRealisable(`"${twice}" cannot be on two sides of a partition.`);
	}
	if (groups.length === 1) {
		const members = network.cluster?.members.map(member => member.device) ?? [...servers];
		groups.push(members.filter(device => !named.includes(device)));
	}
	if (groups.some(group => group.length === 0)) {
		throw notRealisable('A partition needs a server on each side.');
	}
	return groups;
}
