/** What keeps an HA guest from starting elsewhere, and what lies between the nodes. */
import test from 'ava';
import {audit} from '../../../src/app/audit/audit.ts';
import {check} from '../../../src/app/check/check.ts';
import {importFiles, type InputFile} from '../../../src/operations/import/import.ts';
import {judged} from '../_support/cases.ts';
import {corosyncConf, pvereport, type Link} from '../_support/pvereport.ts';

const NODES = ['ash', 'birch', 'cedar'];

const STORAGE =
	'dir: local\n\tcontent iso,snippets\n\nlvmthin: local-lvm\n\tcontent images\n\nzfspool: tank\n\tcontent images\n';
const JOBS = 'local: 100-0\n\ttarget birch\n\nlocal: 100-1\n\ttarget cedar\n';
const GUEST =
	'name: shop\nmemory: 2048\nnet0: virtio=02:00:00:00:01:01,bridge=vmbr1,tag=30\nscsi0: tank:vm-100-disk-0,size=16G\n';

const interfacesOf = (number: number): string => `
iface eno1 inet static
	address 10.1.0.${number}/24
iface eno2 inet static
	address 10.2.0.${number}/24
iface bond0 inet manual
	bond-slaves ens1 ens2
	bond-miimon 100
	bond-mode 802.3ad
iface vmbr1 inet manual
	bridge-ports bond0
	bridge-vlan-aware yes
	bridge-vids 20 30
`;

type Change = {
	readonly nodes?: readonly string[];
	readonly guest?: string;
	readonly storage?: string;
	readonly corosync?: (text: string) => string;
	/** By node: further commands with their output, and a change to its interfaces. */
	readonly more?: (node: string) => Record<string, string>;
	readonly interfaces?: (text: string, node: string) => string;
	readonly links?: (number: number) => readonly Link[];
};

function cluster(change: Change = {}): readonly InputFile[] {
	const {
		nodes = NODES,
		guest = '',
		storage = '',
		corosync = text => text,
		interfaces = text => text,
	} = change;
	const conf = corosync(
		corosyncConf(nodes.map((name, index) => [name, `10.1.0.${index + 1}`, `10.2.0.${index + 1}`])),
	);
	const shared = {
		'cat /etc/pve/storage.cfg': STORAGE + storage,
		'cat /etc/pve/qemu-server/100.conf': GUEST + guest,
		'cat /etc/pve/replication.cfg': JOBS,
		'cat /etc/pve/ha/resources.cfg': 'vm: 100\n\tstate started',
	};
	return nodes.map((name, index) => ({
		name: `${name}.txt`,
		text: pvereport({
			name,
			corosync: conf,
			links: change.links?.(index + 1) ?? [],
			interfaces: interfaces(interfacesOf(index + 1), name),
			more: {...(index === 0 && shared), ...change.more?.(name)},
		}),
	}));
}

const onPeers = (from: string | RegExp, to: string) => (text: string, node: string) =>
	node === 'ash' ? text : text.replace(from, to);

test('a sound cluster has no finding, and its guests’ bridge is in the design', t => {
	const {record, rows, ash} = judged(
		cluster({guest: 'ide2: none,media=cdrom\nide0: tank:vm-100-cloudinit,media=cdrom\n'}),
	);
	t.notRegex(record, /conflict|dropped/);
	t.is(rows['server:ash'], 'survived');
	t.like(ash, {vmbr1: {kind: 'bridge', ports: ['bond0']}});
});

const PINNED: Readonly<Record<string, readonly [Change, RegExp]>> = {
	'a bridge that only its node has': [
		{interfaces: onPeers('vmbr1', 'vmbr2')},
		/there is no bridge vmbr1/,
	],
	'a bridge without ports': [{interfaces: onPeers('ports bond0', 'ports none')}, /no working port/],
	'a VLAN that the bridge lacks': [{interfaces: onPeers('20 30', '20')}, /does not pass VLAN 30/],
	'a disk with replicate=0': [
		{guest: 'scsi1: tank:vm-100-disk-1,replicate=0\n'},
		/leaves out scsi1/,
	],
	'an EFI disk on LVM': [{guest: 'efidisk0: local-lvm:vm-100-disk-1\n'}, /leaves out efidisk0/],
	'a storage of one node': [{storage: '\tnodes ash\n'}, /limits tank to ash/],
	'a disabled storage': [{storage: '\tdisable\n'}, /tank is disabled/],
	'a pool that is missing': [
		{
			more: node => ({
				'pvesm status': `Name Type Status Total\ntank zfspool ${node === 'ash' ? '' : 'in'}active 0`,
			}),
		},
		/tank is inactive/,
	],
};

for (const [title, [change, expected]] of Object.entries(PINNED)) {
	test(`${title} keeps an HA guest from failing over`, t => {
		const files = cluster(change);
		const {record, result, rows} = judged(files);
		t.regex(record, /conflict: The HA guest 100 \(shop\) .* on birch and cedar/);
		t.regex(record, expected);
		t.like({result, rows}, {result: {verdict: 'not-ready'}, rows: {'server:ash': 'violated'}});
		t.regex(audit(importFiles(cluster()).text ?? '', files)?.defects.join() ?? '', expected);
	});
}

/** Imports a guest whose only disks are on these NFS storages. The last of them is limited to two nodes. */
function onLimitedStorage(...names: readonly string[]) {
	const storage = names.map(
		(name, index) => `\nnfs: ${name}\n\tserver 10.1.0.${index + 8}\n\tcontent images\n`,
	);
	const disks = names.map((name, index) => `scsi${index}: ${name}:100/vm-100-disk-${index}.raw\n`);
	const own = {'cat /etc/pve/qemu-server/100.conf': `name: shop\n${disks.join('')}`};
	return judged(
		cluster({
			storage: `${storage.join('')}\tnodes ash,birch\n`,
			more: node => (node === 'ash' ? {...own, 'cat /etc/pve/replication.cfg': ''} : {}),
		}),
	);
}

test('a limited storage needs no group if the design has the guest on it, whatever its name', t => {
	for (const name of ['nas-1', 'nas.1']) {
		const {record, services} = onLimitedStorage(name);
		t.regex(record, /cannot start on cedar: storage.cfg limits nas.1 to ash and birch\.$/m);
		t.like(services, {shop: {storage: 'nfs:nas-1', group: undefined}});
	}
});

test('a limited storage that holds only a further disk keeps the guest from the other nodes', t => {
	t.like(onLimitedStorage('first', 'second').services, {
		shop: {storage: 'nfs:first', group: ['ash', 'birch']},
	});
});

test('a file on local storage is reported, since no report shows whether other nodes have it', t => {
	for (const guest of [
		'ide2: local:iso/a.iso,media=cdrom',
		'hookscript: local:snippets/a.sh',
		'cicustom: user=local:snippets/a.yml',
	]) {
		const {record, checks} = judged(cluster({guest}));
		t.regex(record, /may not start on birch and cedar: \w+ is (an ISO image|a snippet)/);
		t.is(checks['import-confirmed'], 'unknown');
	}
});

test('a QDevice inside a guest fails with that guest’s node', t => {
	const withDevice = (host: string, config: string) =>
		judged(
			cluster({
				nodes: NODES.slice(0, 2),
				corosync: text =>
					text.replace(
						'votequorum',
						`$&\n  device {\n model: net\n votes: 1\n net {\n algorithm: ffsplit\n host: ${host}\n }\n }`,
					),
				more: node => (node === 'ash' ? {'cat /etc/pve/qemu-server/200.conf': config} : {}),
			}),
		);
	const inside = {services: {tool: {machine: 'qdevice'}}, rows: {'server:ash': 'violated'}};
	t.like(withDevice('10.1.0.9', 'name: tool\nipconfig0: ip=10.1.0.9/24'), inside);
	t.like(withDevice('tool.example.org', 'name: tool'), inside);
	t.like(withDevice('10.1.0.9', 'name: tool\nipconfig0: ip=10.1.0.8/24'), {
		rows: {'server:ash': 'survived'},
	});
	t.regex(withDevice('10.1.0.9', 'name: qnetd').record, /Does the QDevice run in the guest qnetd/);
});

test('two votes are too few whatever else is open', t => {
	const {result} = judged([
		{
			name: 'corosync.conf',
			text: corosyncConf([
				['ash', '10.1.0.1'],
				['birch', '10.1.0.2'],
			]),
		},
		{name: 'status.txt', text: 'quorum OK\nservice vm:100 (ash, started)\n'},
	]);
	t.is(result.verdict, 'not-ready');
});

test('a share without guests is left out, and still compared where a design has it', t => {
	const storage = '\nnfs: nas\n\tserver 10.1.0.9\n\tcontent images\n';
	t.is(judged(cluster({storage})).stack.nfs, undefined);
	const used = importFiles(cluster({storage, guest: 'scsi1: nas:100/a.raw'})).text ?? '';
	t.deepEqual(audit(used, cluster({storage}))?.differences, []);
});

function wired(switches: string | undefined, change: Change = {}) {
	const {text} = importFiles(cluster(change), {switches});
	const {result, network} = check(text ?? '');
	const peerOf = (nic: string) => network.cables.find(({id}) => id === nic)?.b.device;
	return {
		result,
		switches: network.devices.flatMap(device =>
			device.kind === 'switch' ? `${device.id} ${device.union?.kind ?? 'alone'}` : [],
		),
		ash: ['eno1', 'eno2', 'ens1', 'ens2'].map(nic => peerOf(`ash-${nic}`)).join(' '),
		birch: peerOf('birch-eno1'),
		open: result.checks.filter(
			({gate, status, remedy}) =>
				gate && status === 'unknown' && remedy?.includes('confirmed') === true,
		).length,
	};
}

test('one answer about switches builds the wiring and settles the verdict (long)', t => {
	t.true(wired(undefined).open > 0);
	t.like(wired('1'), {switches: ['switch1 alone'], result: {verdict: 'not-ready'}});
	const two = {
		switches: ['switch1 mlag', 'switch2 mlag'],
		ash: 'switch1 switch2 switch1 switch2',
		open: 0,
	};
	t.like(wired('2'), two);
	t.like(wired('eno1, ens1 / eno2 ens2'), two);
	t.like(wired('stack:2'), {switches: ['switch1 stack', 'switch2 stack']});
	t.like(wired('a=eno1,bond0/b=eno2,birch.eno1'), {ash: 'a b a a', birch: 'b'});
	t.throws(() => wired('eno1/eno9'), {message: /`eno9` is no NIC.*`ens2`/});
	t.throws(() => wired('eno1/eno1'), {message: /named for two switches/});
});

const lldp = (heard: Readonly<Record<string, readonly string[]>>) => ({
	lldpctl: Object.entries(heard)
		.flatMap(([nic, devices]) =>
			devices.map(device => {
				const [name = '', chassis = name] = device.split('@');
				return `lldp.${nic}.chassis.mac=02:${chassis}\nlldp.${nic}.chassis.name=${name}\n`;
			}),
		)
		.join(''),
});

const both = (first: string, other: string) => () =>
	lldp({eno1: [first], eno2: [other], ens1: [first], ens2: [other]});

test('LLDP gives one switch for each chassis, and none where a NIC hears several machines', t => {
	t.like(wired(undefined, {more: both('a', 'b')}), {switches: ['a mlag', 'b mlag']});
	t.like(wired(undefined, {more: both('sw@1', 'sw@2')}), {ash: 'sw sw-2 sw sw-2'});
	const others = (node: string) => lldp({eno1: NODES.filter(name => name !== node)});
	t.like(wired(undefined, {more: others}), {ash: 'switch1 switch2 switch3 switch3'});
	t.regex(
		importFiles(cluster({more: both('a', 'a')}), {switches: '2'}).text ?? '',
		/LLDP shows other switches/,
	);
});

const running =
	(second: string, partner = '02:aa:00:00:00:01') =>
	(number: number): readonly Link[] => [
		{name: 'eno1', addresses: [`10.1.0.${number}/24`]},
		{name: 'eno2', addresses: [`10.2.0.${number}/24`]},
		{
			name: 'ens1',
			master: 'bond0',
			details: 'bond_slave state ACTIVE ad_aggregator_id 1 ad_actor_oper_port_state 61',
		},
		{name: 'ens2', master: 'bond0', details: `bond_slave state ACTIVE ${second}`},
		{
			name: 'bond0',
			master: 'vmbr1',
			details: `bond mode 802.3ad miimon 100 ad_aggregator 1 ad_partner_mac ${partner}`,
		},
		{name: 'vmbr1', details: 'bridge stp_state 0'},
	];

test('a bond’s LACP state proves or disproves an MLAG pair', t => {
	const made = (links: NonNullable<Change['links']>) =>
		judged(cluster({links, more: both('a', 'b')}));
	const sound = 'ad_aggregator_id 1 ad_actor_oper_port_state 61';
	t.notRegex(made(running(sound)).record, /conflict|MLAG/);
	for (const second of [
		'ad_aggregator_id 2 ad_actor_oper_port_state 5',
		'ad_aggregator_id 1 ad_actor_oper_port_state 13',
	]) {
		const {record, switches} = made(running(second));
		t.regex(record, /conflict: birch: LACP has not aggregated ens2 into `bond0`/);
		t.is(switches?.['a']?.mlag, undefined);
	}
	t.regex(made(running(sound, '00:00:00:00:00:00')).record, /`bond0` has no LACP partner/);
});

test('half duplex and a bond of unequal ports are findings', t => {
	const ethtool = (nic: string, speed: number, duplex: string) => ({
		[`ethtool ${nic}`]: `Settings for ${nic}:\n\tSpeed: ${speed}Mb/s\n\tDuplex: ${duplex}`,
	});
	const {record} = judged(
		cluster({more: () => ({...ethtool('ens1', 10_000, 'Full'), ...ethtool('ens2', 100, 'Half')})}),
	);
	t.regex(record, /ash: `ens2` runs at 100 Mbit\/s half duplex/);
	t.regex(record, /`bond0` has ens1 at 10000 Mbit\/s and ens2 at 100 Mbit\/s/);
	t.notRegex(record, /`ens1` runs/);
});

test('with one report, a VLAN on the gateway’s NIC stays a VLAN', t => {
	const interfaces = () =>
		'iface eno2 inet static\n\taddress 10.9.0.1/24\n\tgateway 10.9.0.254\niface eno2.9 inet static\n\taddress 10.1.0.1/24\n';
	const corosync = (text: string) => text.replaceAll(/.*ring1_addr.*\n/g, '');
	t.like(judged(cluster({interfaces, corosync}).slice(0, 1)).ash, {
		'eno2.9': {kind: 'vlan', tag: 9},
	});
});
