/** What the nodes of `cluster` print, in the forms of corosync 3.1, Ceph 16, Linux and pve-ha-manager 5.2. */
import type {InputFile} from '../../../../src/operations/import/import.ts';

export type State = {
	readonly nodes: number;
	readonly down?: readonly number[];
	readonly expectedVotes?: number;
	/** As `NODE.LINK`: that link of that node reaches nobody. */
	readonly deadLinks?: readonly string[];
	/** As `NODE.eth2`. */
	readonly deadNics?: readonly string[];
	readonly placementGroups?: readonly string[];
	/** By the number of their node. */
	readonly downOsds?: readonly number[];
	readonly outOsds?: readonly number[];
	readonly fencing?: string;
	readonly maintenance?: readonly number[];
	/** The node of each guest, counted from vm1. Default: its own. */
	readonly guestsOn?: readonly number[];
	readonly guestState?: string;
	/** Commands whose output is missing. */
	readonly without?: RegExp;
};

const numbers = (count: number): readonly number[] =>
	Array.from({length: count}, (_, index) => index + 1);

/** One for each node that runs. */
export function reportsOf(state: State): readonly InputFile[] {
	const up = numbers(state.nodes).filter(node => state.down?.includes(node) !== true);
	return up.map(node => {
		const outputs = {
			hostname: `node${node}`,
			'ip -details address': addresses(state, node),
			'cat /proc/net/bonding/bond0': bond(state, node),
			'pvecm status': votes(state, up),
			'corosync-cfgtool -n': links(state, node, up),
			'ha-manager status': haStatus(state),
			'ceph status': cephStatus(state),
			'ceph osd tree': osdTree(state),
			...Object.fromEntries(
				numbers(state.nodes).map(guest => [
					`cat /etc/pve/nodes/node${hostOf(state, guest)}/qemu-server/${100 + guest}.conf`,
					`name: vm${guest}\nmemory: 4096`,
				]),
			),
		};
		const text = Object.entries(outputs)
			.filter(([command]) => state.without?.test(command) !== true)
			.map(([command, output]) => `\n# ${command}\n${output}\n`)
			.join('');
		return {name: `node${node}.txt`, text};
	});
}

const hostOf = ({guestsOn}: State, guest: number): number => guestsOn?.[guest - 1] ?? guest;

const isDead = ({deadNics}: State, node: number, nic: string): boolean =>
	deadNics?.includes(`${node}.${nic}`) === true;

function addresses(state: State, node: number): string {
	return ['eth0', 'eth1', 'eth2', 'eth3']
		.map((nic, index) => {
			const flags = isDead(state, node, nic) ? 'NO-CARRIER,BROADCAST,UP' : 'BROADCAST,UP,LOWER_UP';
			return `${index + 2}: ${nic}: <${flags}> mtu 1500 qdisc mq state UP group default qlen 1000`;
		})
		.join('\n');
}

function bond(state: State, node: number): string {
	const members = ['eth2', 'eth3'].map(
		nic =>
			`Slave Interface: ${nic}\nMII Status: ${isDead(state, node, nic) ? 'down' : 'up'}\nAggregator ID: 1\n`,
	);
	return `Ethernet Channel Bonding Driver: v6.14.8-2-pve

Bonding Mode: IEEE 802.3ad Dynamic link aggregation
MII Status: up
Active Aggregator Info:
	Aggregator ID: 1
	Partner Mac Address: 02:00:00:00:00:01

${members.join('\n')}`;
}

function votes({nodes, expectedVotes = nodes}: State, up: readonly number[]): string {
	const needed = Math.floor(expectedVotes / 2) + 1;
	const isQuorate = up.length >= needed;
	return `Quorum information
------------------
Nodes:            ${up.length}
Quorate:          ${isQuorate ? 'Yes' : 'No'}

Votequorum information
----------------------
Expected votes:   ${expectedVotes}
Highest expected: ${expectedVotes}
Total votes:      ${up.length}
Quorum:           ${needed} ${isQuorate ? '' : 'Activity blocked'}
Flags:            ${isQuorate ? 'Quorate' : ''}

Membership information
----------------------
    Nodeid      Votes Name
${up.map(node => `0x0000000${node}          1 10.1.0.${node}`).join('\n')}`;
}

function links({deadLinks = []}: State, localId: number, up: readonly number[]): string {
	const peers = up
		.filter(peer => peer !== localId)
		.map(peer => {
			const lines = [0, 1].map(link => {
				const isDown = [
					`${localId}.${link}`,
					`${peer}.${link}`,
					`${localId}-${peer}.${link}`,
					`${peer}-${localId}.${link}`,
				].some(name => deadLinks.includes(name));
				return `   LINK: ${link} udp (10.${link + 1}.0.${localId}->10.${link + 1}.0.${peer}) enabled ${isDown ? '' : 'connected '}mtu: 1397`;
			});
			return `nodeid: ${peer} reachable\n${lines.join('\n')}\n`;
		});
	return `Local node ID ${localId}, transport knet\n${peers.join('\n')}`;
}

function haStatus(state: State): string {
	const {
		nodes,
		fencing = 'armed (CRM watchdog active)',
		maintenance = [],
		guestState = 'started',
	} = state;
	const time = 'Tue Mar  4 09:12:44 2025';
	return [
		'quorum OK',
		`master node1 (active, ${time})`,
		`fencing ${fencing}`,
		...numbers(nodes).map(
			node =>
				`lrm node${node} (${maintenance.includes(node) ? 'maintenance mode' : 'active'}, watchdog active, ${time})`,
		),
		...numbers(nodes).map(
			guest =>
				`service vm:${100 + guest} (node${hostOf(state, guest)}, ${guest === 1 ? guestState : 'started'})`,
		),
	].join('\n');
}

function cephStatus({nodes, down = [], placementGroups = ['128 active+clean']}: State): string {
	const monitors = numbers(nodes - 1 + (nodes % 2));
	const names = (isDown: boolean) =>
		monitors.filter(node => down.includes(node) === isDown).map(node => `node${node}`);
	const out = names(true).length === 0 ? '' : `, out of quorum: ${names(true).join(', ')}`;
	return `  services:
    mon: ${monitors.length} daemons, quorum ${names(false).join(',')} (age 2m)${out}
    mgr: node1(active, since 2d)

  data:
    pgs:     ${placementGroups.join('\n             ')}`;
}

function osdTree({nodes, down = [], downOsds = down, outOsds = []}: State): string {
	const hosts = numbers(nodes).map(
		node =>
			`-${node + 1}         1.00000      host node${node}\n ${node}    ssd  1.00000          osd.${node}      ` +
			`${downOsds.includes(node) ? 'down' : '  up'}   ${outOsds.includes(node) ? '      0' : '1.00000'}  1.00000`,
	);
	return `ID  CLASS  WEIGHT   TYPE NAME       STATUS  REWEIGHT  PRI-AFF\n-1         3.00000  root default\n${hosts.join('\n')}`;
}

const STORAGES = `dir: local\n\tcontent iso,rootdir\n\nzfspool: local-zfs\n\tcontent images,rootdir\n
zfspool: tank\n\tcontent images\n\tnodes node1\n\nrbd: pool\n\tcontent images,rootdir`;

const SPACE = `Name Type Status Total Used Available %\nlocal-zfs zfspool active 30000000 10000000 20000000 33%`;

/**
 * Three healthy nodes with their storages, where vm1 has these further lines. With `rootfs` it is a container.
 *
 * @param processors vendor and model of the nodes after the first
 */
export function withGuest(
	lines: string,
	{processors = ['GenuineIntel Xeon', 'GenuineIntel Xeon']}: {processors?: readonly string[]} = {},
): readonly InputFile[] {
	return reportsOf({nodes: 3}).map(({name, text}, index) => {
		const [vendor, model = ''] = ['GenuineIntel Xeon', ...processors][index]?.split(' ') ?? [];
		const lscpu =
			vendor === undefined ? '' : `\n# lscpu\nVendor ID: ${vendor}\nModel name: ${model}\n`;
		const guestText = lines.includes('rootfs')
			? text.replace('name: vm1', 'hostname: vm1').replace('vm:101', 'ct:101')
			: text;
		return {
			name,
			text: `${guestText.replace(/name: vm1\nmemory: 4096/, match => `${match}\n${lines}`)}${lscpu}
# cat /etc/pve/storage.cfg\n${STORAGES}\n\n# pvesm status\n${SPACE}\n`,
		};
	});
}
