/** An import invents nothing that blocks, keeps the nodes' names, and names what cuts a node off. */
import test from 'ava';
import {judged} from '../_support/cases.ts';
import {corosyncConf} from '../_support/pvereport.ts';

const NAMES = ['ash', 'birch', 'cedar'];

const bridge = (more = '') =>
	`auto vmbr0\niface vmbr0 inet manual\n\tbridge-ports eno1\n\tbridge-stp off\n${more}`;

const addressOn = (name: string, subnet: string, host: number) =>
	`auto ${name}\niface ${name} inet static\n\taddress ${subnet}.1${host}/24\n\tgateway ${subnet}.1\n`;

function cluster(subnet: string, interfaces: (host: number) => string) {
	const conf = corosyncConf(NAMES.map((name, index) => [name, `${subnet}.1${index + 1}`]));
	return [
		{name: 'corosync.conf', text: conf},
		...NAMES.map((name, index) => ({name: `${name}/interfaces`, text: interfaces(index + 1)})),
	];
}

test('a router counts as public only if an address behind it is', t => {
	for (const [subnet, nas, status] of [
		['192.168.10', '192.168.20.5', 'pass'],
		['10.1.0', '172.16.0.5', 'pass'],
		['51.15.10', '51.15.20.5', 'fail'],
	] as const) {
		const storage = `nfs: nas\n\texport /guests\n\tserver ${nas}\n\tcontent images\n`;
		const {checks, providers} = judged([
			...cluster(subnet, host => addressOn('eno1', subnet, host)),
			{name: 'storage.cfg', text: storage},
		]);
		t.truthy(providers?.['router'], nas);
		t.is(checks['ring-on-public-network'] === 'fail' ? 'fail' : 'pass', status, nas);
	}
});

test('a guest’s tag is named where it takes the VLAN of its node’s address', t => {
	const aware = '\tbridge-vlan-aware yes\n\tbridge-vids 2-4094\n';
	for (const [vlan, options, tag, isCutOff] of [
		['vmbr0.40', '', 40, true],
		['eno1.40', '', 40, true],
		['vmbr0.40', aware, 40, false],
		['vmbr0.40', '', 41, false],
	] as const) {
		const guest = `memory: 2048\nname: web\nnet0: virtio=BC:24:11:00:00:01,bridge=vmbr0,tag=${tag}\n`;
		const {record, result} = judged([
			...cluster('10.40.0', host => bridge(options) + addressOn(vlan, '10.40.0', host)),
			{name: 'nodes/birch/qemu-server/100.conf', text: guest},
		]);
		t.is(record.includes(`cuts off the address on ${vlan} of birch`), isCutOff, record);
		t.true(!isCutOff || !result.verdict.startsWith('ready'));
	}
});

test('a guest’s tag is named if the files also show the running interfaces', t => {
	const running = (host: number) =>
		'2: eno1: <UP> mtu 1500 master vmbr0 state UP\n3: vmbr0: <UP> mtu 1500 state UP\n' +
		`4: vmbr0.40@vmbr0: <UP> mtu 1500 state UP\n    inet 10.40.0.1${host}/24 scope global vmbr0.40\n`;
	const {record} = judged([
		...cluster('10.40.0', host => bridge() + addressOn('vmbr0.40', '10.40.0', host)),
		...NAMES.map((name, index) => ({name: `${name}/ip.txt`, text: running(index + 1)})),
		{
			name: 'nodes/birch/qemu-server/100.conf',
			text: 'name: web\nnet0: virtio,bridge=vmbr0,tag=40\n',
		},
	]);
	t.true(record.includes('cuts off the address on vmbr0.40 of birch'), record);
});

test('nodes keep their names where `pvecm status` shows another network than the hosts files', t => {
	const status = [
		'Votequorum information',
		'----------------------',
		'Expected votes:   3',
		'Total votes:      3',
		'Quorum:           2',
		'Flags:            Quorate',
		'',
		'Membership information',
		'----------------------',
		'    Nodeid      Votes Name',
		...NAMES.map((_, index) => `0x0000000${index + 1}          1 10.9.0.${index + 1}`),
	].join('\n');
	const hosts = NAMES.map((name, index) => `192.168.1.1${index + 1} ${name}.example.org ${name}`);
	const files = NAMES.flatMap((name, index) => [
		{name: `${name}/hosts`, text: `127.0.0.1 localhost\n${hosts.join('\n')}\n`},
		{
			name: `${name}/interfaces`,
			text: `${addressOn('eno1', '192.168.1', index + 1)}auto eno2\niface eno2 inet static\n\taddress 10.9.0.${index + 1}/24\n`,
		},
	]);
	t.deepEqual(judged([...files, {name: 'ash/status.txt', text: status}]).nodes, NAMES);
});
