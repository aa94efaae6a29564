/** The ports that the cluster's servers need between each other. */
import type {Network} from '../../../model/network/network.types.ts';
import {haManagerOf} from '../../../model/network/queries/moved-guests.ts';
import type {FloatingAddress} from '../../../model/network/workload.types.ts';
import {overlayKindOf} from '../../../model/overlays/index.ts';
import {formatPorts, portsOf} from '../../../model/workload/ports.ts';
import {when} from '../../procedures/blocks.ts';
import type {SetupStep} from '../export.types.ts';
import {leftToReader} from '../step-parts.ts';

export function firewallStep(network: Network): SetupStep | null {
	const ports = listNeeds(network);
	return ports.length === 0
		? null
		: leftToReader(
				'Firewalls',
				`Firewalls on and between the servers have to pass ${ports.join('; ')}; and ICMP, for ping and for finding a path’s MTU.`,
			);
}

function listNeeds(network: Network): readonly string[] {
	const {cluster, workload, routing, overlays, traffic} = network;
	return [
		...portsOf(network).map(port => `${formatPorts(port)} (${port.name})`),
		...when(cluster?.transport === 'udp', 'corosync’s multicast'),
		...when(haManagerOf(network) === 'pacemaker', 'the way to the fence devices (IPMI: UDP 623)'),
		...when(
			traffic.backup?.isIncremental === false,
			'TCP 2049 (NFS) or 445 (SMB) if the backup goes to a share',
		),
		...new Set(workload.addresses.map(addressProtocol)),
		...when(routing?.protocol === 'ospf', 'IP protocol 89 (OSPF)'),
		...new Set(overlays.flatMap(overlay => overlayKindOf(overlay).ipProtocol ?? [])),
		...when(cluster !== null || workload.ceph !== null, 'UDP 123 to the time servers'),
	];
}

/** Names the protocol of a virtual address. If a firewall drops it, every holder takes the address. */
const addressProtocol = ({kind, unicast}: FloatingAddress): string =>
	`IP protocol 112${unicast ? '' : ' to 224.0.0.18'} (${kind === 'ucarp' ? 'CARP' : 'VRRP'})`;
