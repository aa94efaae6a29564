import {difference} from 'es-toolkit/array';
import {nodesOf} from '../../model/workload/participants.ts';

import {defineFault, notRealisable} from './_fault.ts';
import {OF_SILENT_OUTAGE} from './_unseen.ts';
import {devicesOfTargets} from './_effects.ts';

export const firewallDrops = defineFault({
	kind: 'firewall-drops',
	title: 'Firewall that drops the cluster at',
	description:
		'A new rule on a node, or on another server such as the witness, drops what comes from the nodes and goes to them. ' +
		'Everybody else still reaches it, so that it looks healthy from outside.',
	accepts: ['node'],
	unseen: OF_SILENT_OUTAGE,
	start({network, targets}) {
		const withRule = devicesOfTargets(targets);
		const members = nodesOf(network);
		const pairs = withRule.flatMap((device, index) => {
			// Two nodes that both have the rule are one pair.
			const done = members.includes(device) ? withRule.slice(0, index + 1) : [];
			return difference(members, done).map(member => ({
				kind: 'part' as const,
				servers: [device, member] as const,
			}));
		});
		if (pairs.length === 0) {
			throw notRealisable('The design has no other node to be cut off from.');
		}
		return pairs;
	},
});
