/** Examples of each mapping and list of a design, shown in the error when one is missing or malformed. */
import type {DocumentPath} from '../../core/places.ts';
import {NAMED_KINDS} from './storage.ts';

export function exampleAt(path: DocumentPath): string | undefined {
	// An array's controllers are written like servers.
	const pattern = pathPatternOf(path).replace('arrays.*.controllers.', 'servers.');
	const entry = EXAMPLES.get(pattern === 'arrays.*.controllers' ? 'servers.*' : `${pattern}.*`);
	const servers = LISTS_OF_SERVERS.has(path.at(-1)) ? '[pve1, pve2, pve3]' : undefined;
	return EXAMPLES.get(pattern) ?? (entry === undefined ? servers : `{NAME: ${entry}}`);
}

/** The path with `*` for each name, such as `servers.*.interfaces.*`. */
export function pathPatternOf(path: DocumentPath): string {
	// In most sections, keys and names alternate. In a fixed one, only stores have names: `stack.nfs.*` and `stack.gluster.volumes.*`.
	const isName = (index: number): boolean =>
		FIXED_SECTIONS.has(path[0])
			? index === (path[1] === 'gluster' ? 3 : 2) && NAMED_STORES.has(path[index - 1])
			: index % 2 === 1 && !FIXED_MAPPINGS.has(path[index - 1]);
	return path
		.map((step, index) => (typeof step === 'number' || isName(index) ? '*' : step))
		.join('.');
}

/** The sections and mappings whose keys are fixed by the schema, rather than names that the user chooses. */
const FIXED_SECTIONS = new Set<unknown>(['stack', 'traffic', 'requirements']);
const FIXED_MAPPINGS = new Set<unknown>(['vlans', 'replication', 'resources', 'mirror']);

/** The parts of the stack whose keys are the names of stores. */
export const NAMED_STORE_KINDS: readonly string[] = NAMED_KINDS.filter(kind => kind !== 'gluster');
const NAMED_STORES = new Set<unknown>([...NAMED_STORE_KINDS, 'volumes']);

const LISTS_OF_SERVERS = new Set<unknown>(
	'monitors clients initiators to nodes diskless bricks members devices group'.split(' '),
);

const SHARE = '{server: nas, clients: [pve1, pve2], over: eno1}';
const IP_DISK = '{target: san, initiators: [pve1, pve2], over: [eno1, eno2]}';
const HBA_DISK = '{target: san, initiators: [pve1, pve2], over: [hba1, hba2]}';
const MULTIPATH = '{no_path_retry: queue}';

/** The examples by path pattern. A message puts each in backticks, so an entry with two examples closes and reopens them. */
const EXAMPLES = new Map(
	Object.entries({
		servers: 'pve1..3: {interfaces: {eno1: {address: 10.0.0.$n/24}}}',
		'servers.*': '{interfaces: {eno1: {address: 10.0.0.1/24}}}',
		'servers.*.interfaces': '{eno1: {address: 10.0.0.1/24}, eno2: {}}',
		'servers.*.interfaces.*': '{address: 10.0.0.1/24}` or `{}',
		'servers.*.resources': '{cpuCores: 32, memory: 256GiB}',
		switches: '{sw1: {}, sw2: {}}',
		'switches.*': '{mtu: 9000}` or `{}',
		sites: '{room-a: {}, room-b: {}}',
		'sites.*': '{title: Room A}` or `{}',
		cables: 'pve1-lan: {ends: [pve1.eno1, sw1]}',
		'cables.*': '{ends: [pve1.eno1, sw1], rate: 10Gbit}',
		'cables.*.vlans': '{untagged: 10, tagged: [20, 30]}',
		services: 'web: {server: pve1, highlyAvailable: true}',
		'services.*': '{server: pve1, memory: 8GiB}',
		'services.*.replication': '{to: [pve2], every: 15min}',
		stack: '{preset: proxmox-ve-9, corosync: {links: [{over: eno1}]}}',
		'stack.corosync': '{links: [{over: eno1}]}',
		'stack.corosync.links.*': '{over: eno1}',
		'stack.ceph': '{monitors: [pve1, pve2, pve3], over: eno1}',
		'stack.ceph.osds': '{pve1: 4, pve2: 4, pve3: 4}',
		'stack.corosync.links': '[{over: eno1}, {over: eno2}]',
		'stack.corosync.totem': '{token: 3000}',
		'stack.corosync.quorum': '{device: {net: {host: qdevice}}}',
		'stack.nfs': `{share: ${SHARE}}`,
		'servers.*.interfaces.*.ports': '[eno1, eno2]',
		'cables.*.ends': '[pve1.eno1, sw1]',
		traffic: '{backup: {to: nas}}',
		'traffic.backup': '{to: nas}',
		power: '{ups1: {}, ups2: {}}',
		requirements: '{purpose: company-ha}',
		'power.*': '{}',
		'providers.*': '{preset: internet}',
		'uplinks.*': '{from: fw1.wan, to: internet}',
		'arrays.*': '{controllers: {ctl1..2: {interfaces: {p1: {address: 10.3.0.10$n/24}}}}}',
		'arrays.*.mirror': '{with: san2, over: p1}',
		'overlays.*':
			'{kind: wireguard, members: [pve1, pve2], subnet: 10.9.0.0/24, addresses: {pve1: 10.9.0.1, pve2: 10.9.0.2}}',
		'overlays.*.addresses': '{pve1: 10.9.0.1, pve2: 10.9.0.2}',
		'overlays.*.between': '[pve1, pve2]',
		'overlays.*.connectTo': '{pve1: [pve2]}',
		'overlays.*.keepalive': '{interval: 10s, timeout: 60s}',
		'addresses.*':
			'{kind: keepalived, address: 10.0.0.1/24, over: eno1, holders: {fw1: {}, fw2: {}}}',
		'addresses.*.holders': '{fw1: {priority: 150}, fw2: {priority: 100}}',
		'addresses.*.holders.*': '{priority: 150}',
		'sharedRisks.*': '{kind: rack, devices: [pve1, sw1]}',
		'hosts.*': '{address: 10.0.0.1}',
		'servers.*.routes': '{10.2.0.0/24: 10.0.0.1}',
		'cables.*.vlans.tagged': '[20, 30]',
		'stack.corosync.quorum.device': '{net: {host: qdevice}}',
		'stack.corosync.quorum.device.net': '{host: qdevice}',
		'stack.routing':
			'{protocol: openfabric, over: [eno2, eno3], addresses: {pve1: 10.15.0.1, pve2: 10.15.0.2}}',
		'stack.routing.over': '[eno2, eno3]',
		'stack.routing.addresses': '{pve1: 10.15.0.1, pve2: 10.15.0.2}',
		'stack.gluster': '{over: eno1, volumes: {vms: {bricks: [pve1, pve2, pve3]}}}',
		'stack.gluster.volumes.*': '{bricks: [pve1, pve2, pve3]}',
		'stack.gluster.volumes.*.options': '{network.ping-timeout: 10}',
		'stack.drbd.*': '{nodes: [pve1, pve2], over: eno1}',
		'stack.iscsi.*': IP_DISK,
		'stack.iscsi.*.multipath': MULTIPATH,
		'stack.nvme.*': IP_DISK,
		'stack.fc.*': HBA_DISK,
		'stack.sas.*': HBA_DISK,
		'stack.nfs.*': SHARE,
		'stack.smb.*': SHARE,
		'stack.fc.*.multipath': MULTIPATH,
		'stack.sas.*.multipath': MULTIPATH,
		'stack.sanlock': '{hosts: {pve1: 1, pve2: 2}, storage: "iscsi:vms"}',
		'stack.sanlock.hosts': '{pve1: 1, pve2: 2}',
		'traffic.guests': '{limit: 500Mbit}',
		'stack.fencing': '{agent: fence_watchdog}',
		'traffic.migration': '{over: eno2}',
		'traffic.replication': '{over: eno2}',
		'requirements.accept': '{"switch:sw1": A spare is on the shelf.}',
		acceptRegressions:
			'{"protection:backup => interval: endless": Another team backs these guests up.}',
		'requirements.survive': '{cold-start: accept}',
	}),
);
