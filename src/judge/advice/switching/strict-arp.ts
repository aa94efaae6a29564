import {uniq} from 'es-toolkit/array';
import {entryOf} from '../../../model/edit/spec.ts';
import {sharedSegments} from '../../../model/network/queries/shared-segments.ts';
import type {RepairKind} from '../_change.ts';
import {formatNamesBriefly} from '../_repair.ts';
import {switchesBeneath} from '../cabling/_cabling.ts';

const MESH_WARNING =
	'First add each node’s loopback address to its mesh NICs too, or the routed mesh stops working.';

/** An unmanaged switch has no VLANs to keep subnets apart, so each NIC answers ARP only for its own addresses (ip-sysctl.rst of Linux). */
export const strictArp: RepairKind = design => {
	const shared = sharedSegments(design.network);
	const ports = shared.flatMap(({segment}) => segment.ports);
	const servers = uniq(shared.map(({server}) => server));
	const isUnmanaged = (name: string): boolean => design.spec.switches?.[name]?.kind === 'unmanaged';
	if (!switchesBeneath(design, uniq(ports)).some(isUnmanaged)) {
		return [];
	}
	const hasMesh = design.network.routing?.servers.some(({device}) => servers.includes(device));
	const title = `Set the sysctls \`arp_ignore = 1\` and \`arp_announce = 2\` on ${formatNamesBriefly(servers)}, so that each network stays on its own NIC.`;
	return [
		{
			id: 'strict-arp',
			title: hasMesh === true ? `${title} ${MESH_WARNING}` : title,
			change(draft) {
				for (const server of servers) {
					entryOf(draft.servers, server).strictArp = true;
				}
			},
		},
	];
};
