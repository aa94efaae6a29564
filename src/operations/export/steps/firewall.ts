/** The ports that the cluster's servers need between each other. */
import {uniq} from 'es-toolkit/array';
import type {Network} from '../../../model/network/network.types.ts';
import {haManagerOf} from '../../../model/network/queries/moved-guests.ts';
import type {FloatingAddress} from '../../../model/network/workload.types.ts';
import {applyAdapters} from '../../../model/workload/storage/index.ts';
import type {StorageAdapters} from '../../../model/workload/storage/kind.ts';
import {when} from '../../procedures/blocks.ts';
import {isRhel, proxmoxVersion} from '../../procedures/servers.ts';
import type {SetupStep} from '../export.types.ts';
import {FIRST_PORT} from '../storage/drbd.ts';
import {leftToReader} from '../step-parts.ts';

export function firewallStep(network: Network): SetupStep | null {
	const ports = portsOf(network);
	return ports.length === 0
		? null
		: leftToReader(
				'Firewalls',
				`Firewalls on and between the servers have to pass ${ports.join('; ')}; and ICMP, for ping and for finding a path’s MTU.`,
			);
}

/** pve-docs, pve-firewall.adoc; Ceph, network-config-ref.rst; Gluster's and Red Hat's installation guides. */
function portsOf(network: Network): readonly string[] {
	const {cluster, workload, routing, overlays} = network;
	const {backup} = network.traffic;
	const links = cluster?.rings.map(({udpPort}) => udpPort) ?? [];
	return [
		...when(
			cluster !== null,
			`UDP ${links.join(', ')}${cluster?.transport === 'udp' ? ' and multicast' : ''} (corosync)`,
		),
		...when(
			proxmoxVersion(network) > 0,
			'TCP 22 (SSH) and 8006 (API, joining)',
			'TCP 60000 to 60050 (migration) and 5900 to 5999 (consoles)',
		),
		...when(cluster !== null && cluster.qdevice !== null, 'TCP 5403 to the QDevice'),
		...when(isRhel(network), 'TCP 2224 (pcsd)'),
		...when(haManagerOf(network) === 'pacemaker', 'the way to the fence devices (IPMI: UDP 623)'),
		...applyAdapters(workload, STORAGE_PORTS, network).flat(),
		...when(
			backup !== null,
			`TCP 8007 to the backup server${backup?.isIncremental === true ? '' : ', or 2049 (NFS) or 445 (SMB) if it is a share'}`,
		),
		...new Set(workload.addresses.map(addressProtocol)),
		...when(routing?.protocol === 'ospf', 'IP protocol 89 (OSPF)'),
		...when(overlays.length > 0, 'the ports in the tunnels’ files'),
		...when(cluster !== null || workload.ceph !== null, 'UDP 123 to the time servers'),
	];
}

const STORAGE_PORTS: StorageAdapters<Network, readonly string[]> = {
	ceph: () => ['TCP 3300 and 6789 (Ceph monitors) and 6800 to 7568 (OSDs, managers)'],
	gluster: () => ['TCP 24007 and 49152 to 60999 (Gluster)'],
	iscsi: () => ['TCP 3260 (iSCSI)'],
	nvme: () => ['TCP 4420 and 8009 (NVMe/TCP and its discovery)'],
	hba: () => [],
	nas: shares =>
		uniq(
			shares.map(({initiator}) =>
				initiator === 'smb'
					? 'TCP 445 (SMB)'
					: 'TCP 2049 (NFS), and for version 3 also 111 and mountd’s port',
			),
		),
	drbd: () => [`TCP from ${FIRST_PORT} upwards, one port for each resource (DRBD)`],
	// It goes over SSH.
	replicated: () => [],
};

/** Names the protocol of a virtual address. If a firewall drops it, every holder takes the address. */
const addressProtocol = ({kind, unicast}: FloatingAddress): string =>
	`IP protocol 112${unicast ? '' : ' to 224.0.0.18'} (${kind === 'ucarp' ? 'CARP' : 'VRRP'})`;
