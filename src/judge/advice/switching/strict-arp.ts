import {entryOf} from '../../../model/edit/spec.ts';
import {sharedSegments} from '../../../model/network/queries/shared-segments.ts';
import type {Change} from '../_change.ts';
import {named, repair, unique} from '../_repair.ts';
import {switchesBeneath} from '../cabling/_cabling.ts';

/** An unmanaged switch has no VLANs to keep subnets apart, so each NIC answers ARP only for its own addresses (ip-sysctl.rst of Linux). */
export const strictArp: Change = {
	id: 'strict-arp',
	propose(design) {
		const shared = sharedSegments(design.network);
		const ports = shared.flatMap(({segment}) => segment.ports);
		const servers = unique(shared.map(({server}) => server));
		const isUnmanaged = (name: string): boolean =>
			design.spec.switches?.[name]?.kind === 'unmanaged';
		if (!switchesBeneath(design, unique(ports)).some(isUnmanaged)) {
			return [];
		}
		return [
			repair({
				id: 'strict-arp',
				title: `Set the sysctls \`arp_ignore = 1\` and \`arp_announce = 2\` on ${named(servers)}, so that each network stays on its own NIC.`,
				change(draft) {
					for (const server of servers) {
						entryOf(draft.servers, server).strictArp = true;
					}
				},
			}),
		];
	},
};
