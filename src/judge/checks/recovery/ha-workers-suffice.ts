import type {Check} from '../check.types.ts';
import {failed, notApplicable, passed} from '../_outcome.ts';
import {findCrowdedNode} from '../../../model/workload/crowded-node.ts';

export const haWorkersSuffice: Check = {
	id: 'ha-workers-suffice',
	titles: {
		pass: 'The HA manager gets to every guest of a node',
		fail: 'A node has more HA guests than its workers may start',
	},
	category: 'recovery',
	source:
		'pve-ha-manager, LRM.pm, run_workers: up to 5.2.5, the routine checks of the first guests take all workers (bug 8240).',
	gate: false,
	costs: 'whole',
	figures: {guests: 'count'},
	judge({network}) {
		const crowded = findCrowdedNode(network);
		if (crowded === null) {
			return notApplicable('No guest has the HA of Proxmox VE.');
		}
		const {node, guests, servedMax, workersNeeded, hasFix} = crowded;
		const reason = `After a failure, ${node} can have ${guests} HA guests. Up to version 5.2.5, pve-ha-manager starts at most ${servedMax} on a node.`;
		const update = hasFix ? ', or keep pve-ha-manager at 5.2.6 or later on every node' : '';
		return guests <= servedMax
			? passed(reason, {guests})
			: failed(
					{
						reason,
						remedy: `Raise \`max_workers\` to ${workersNeeded} (\`traffic.migration.workers\`)${update}.`,
					},
					{guests},
				);
	},
};
