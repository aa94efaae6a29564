/** Servers that route for each other, as files for them and back. */
import {readFileSync} from 'node:fs';
import test from 'ava';
import {exportNetwork} from '../../../src/app/export/export.ts';
import {loadNetwork} from '../../../src/app/design/load-network.ts';
import type {InputFile} from '../../../src/operations/import/import.ts';
import {meaningOf} from '../_support/meaning.ts';
import {imported} from '../_support/reports.ts';

const DESIGN = readFileSync('topology/gallery/routed-mesh-ceph.yaml', 'utf8');

function designBy(protocol: 'openfabric' | 'ospf' | 'static'): string {
	return protocol === 'openfabric'
		? DESIGN
		: DESIGN.replace('openfabric', protocol).replace(/\n\s+hello\w+: \w+/g, '');
}

const exported = (text: string): ReadonlyMap<string, string> =>
	new Map(exportNetwork(loadNetwork(text, 'design.yaml')).map(file => [file.path, file.text]));

test('each server gets its address on the loopback, FRR’s file, and forwarding', t => {
	const files = exported(DESIGN);
	const interfaces = files.get('pve1/etc/network/interfaces') ?? '';
	t.true(interfaces.startsWith('auto lo\niface lo inet loopback\n\taddress 10.15.15.1/32\n'));
	t.is(interfaces.match(/iface lo/g)?.length, 1);
	t.regex(files.get('pve1/etc/frr/frr.conf') ?? '', /interface eth2\n ip router openfabric 1\n/);
	t.regex(files.get('pve1/etc/sysctl.d/90-routing.conf') ?? '', /ip_forward = 1/);
	const runbook = files.get('RUNBOOK.md') ?? '';
	t.regex(files.get('pve1/etc/default/frr') ?? '', /^fabricd=yes$/m);
	t.regex(runbook, /pveceph init --network 10\.15\.15\.0\/24 /);
});

test('fixed routes stand at the interface that they lead over, and need no FRR', t => {
	const files = exported(designBy('static'));
	t.regex(
		files.get('pve1/etc/network/interfaces') ?? '',
		/iface eth2 inet manual\n\tmtu 9000\n\tup ip route replace 10\.15\.15\.3\/32 dev eth2 src 10\.15\.15\.1\n/,
	);
	t.false(files.has('pve1/etc/frr/frr.conf'));
	t.notRegex(files.get('RUNBOOK.md') ?? '', /frr/);
});

test('OSPF’s interfaces without an address borrow the loopback’s', t => {
	const files = exported(designBy('ospf'));
	t.regex(
		files.get('pve1/etc/network/interfaces') ?? '',
		/iface eth1 inet static\n\taddress 10\.15\.15\.1\/32\n\tmtu 9000\n/,
	);
	t.regex(files.get('pve1/etc/default/frr') ?? '', /^ospfd=yes$/m);
});

for (const protocol of ['openfabric', 'ospf', 'static'] as const) {
	test(`${protocol}: the files mean the same network again`, t => {
		const text = designBy(protocol);
		const files = [...exported(text)].map(([name, content]) => ({name, text: content}));
		const again = imported(files).text ?? '';
		const meaning = (design: string) => meaningOf(loadNetwork(design, 'design.yaml'));
		t.deepEqual(meaning(again), meaning(text));
	});
}

type Own = {readonly interfaces?: string; readonly frr?: string; readonly route?: string};

const SERVERS = ['1', '2', '3'];

const COROSYNC = `totem {
  version: 2
  cluster_name: mesh
  config_version: 1
  secauth: on
}
quorum {
  provider: corosync_votequorum
}
nodelist {
${SERVERS.map(
	number =>
		`  node {\n    name: pve${number}\n    nodeid: ${number}\n    ring0_addr: 10.1.0.${number}\n    ring1_addr: 10.15.15.5${number}\n  }`,
).join('\n')}
}
`;

/** Three servers with a LAN on eno1; what `files` returns is added to each. */
const cluster = (files: (number: string) => Own): readonly InputFile[] =>
	SERVERS.flatMap(number => {
		const {interfaces = 'iface eno2 inet manual\niface eno3 inet manual\n', ...otherFiles} =
			files(number);
		const lan = `iface eno1 inet static\n\taddress 10.1.0.${number}/24\n\tgateway 10.1.0.254\n`;
		const texts = {
			'etc/hostname': `pve${number}\n`,
			'etc/network/interfaces': `auto lo\niface lo inet loopback\n${lan}${interfaces}`,
			'etc/corosync/corosync.conf': COROSYNC,
			...(otherFiles.frr !== undefined && {'etc/frr/frr.conf': otherFiles.frr}),
			...(otherFiles.route !== undefined && {'ip-route.txt': otherFiles.route}),
		};
		return Object.entries(texts).map(([name, text]) => ({name: `pve${number}/${name}`, text}));
	});

const frrOf = (number: string): string => `frr version 8.5.2
frr defaults traditional
hostname pve${number}
log syslog warning
ip forwarding
service integrated-vtysh-config
!
interface lo
 ip address 10.15.15.5${number}/32
 ip router openfabric 1
 openfabric passive
!
interface eno2
 ip router openfabric 1
 openfabric csnp-interval 2
 openfabric hello-interval 1
 openfabric hello-multiplier 2
!
interface eno3
 ip router openfabric 1
 openfabric hello-interval 1
 openfabric hello-multiplier 2
!
router openfabric 1
 net 49.0001.1111.1111.111${number}.00
!
`;

const ADDRESSES = {pve1: '10.15.15.51', pve2: '10.15.15.52', pve3: '10.15.15.53'};
const OVER = ['eno2', 'eno3'];

test('the mesh of Proxmox’s page comes with corosync and Ceph on its loopback addresses', t => {
	const monitors = SERVERS.map(
		number => `[mon.pve${number}]\n\tpublic_addr = 10.15.15.5${number}\n`,
	);
	const {spec, findings} = imported([
		...cluster(number => ({frr: frrOf(number)})),
		{name: 'pve1/etc/ceph/ceph.conf', text: `[global]\n\tfsid = 1\n${monitors.join('')}`},
	]);
	t.deepEqual(findings, []);
	t.deepEqual(spec.stack.routing, {
		protocol: 'openfabric',
		over: OVER,
		addresses: ADDRESSES,
		helloInterval: '1s',
		helloMultiplier: 2,
	});
	t.deepEqual(spec.stack.corosync?.links, [{over: 'eno1'}, {over: 'lo'}]);
	t.is(spec.stack.ceph?.over, 'lo');
	const direct = Object.values(spec.cables ?? {}).filter(({ends}) => !ends.includes('switch1'));
	t.is(direct.length, 3);
});

const FABRICS = `ospf_fabric: other
	area 0

openfabric_fabric: mesh
	hello_interval 1
	ip_prefix 10.15.15.0/24
${SERVERS.map(
	number =>
		`\nopenfabric_node: mesh_pve${number}\n\tinterfaces name=eno2,hello_multiplier=3\n\tinterfaces name=eno3,hello_multiplier=3\n\tip 10.15.15.5${number}\n`,
).join('')}`;

const dummyOf = (number: string): string =>
	`iface dummy_mesh inet static\n\taddress 10.15.15.5${number}/32\niface eno2 inet manual\niface eno3 inet manual\n`;

test('fabrics.cfg has OpenFabric’s timers, in a report or a copy of /etc, unless a frr.conf is given', t => {
	const nodes = cluster(number => ({interfaces: dummyOf(number)}));
	const reports = SERVERS.map(number => ({
		name: `pve${number}.txt`,
		text: [
			...nodes.filter(({name}) => name.startsWith(`pve${number}/`)),
			{name: 'pve0/etc/pve/sdn/fabrics.cfg', text: FABRICS},
		]
			.map(({name, text}) => `# cat ${name.slice('pve1'.length)}\n${text}\n`)
			.join(''),
	}));
	const inCopy = {name: 'pve1/etc/pve/sdn/fabrics.cfg', text: FABRICS};
	for (const files of [reports, [...nodes, inCopy]]) {
		const {spec, questions, text} = imported(files);
		t.deepEqual(spec.stack.routing, {
			protocol: 'openfabric',
			over: OVER,
			addresses: ADDRESSES,
			helloInterval: '1s',
			helloMultiplier: 3,
		});
		t.regex(text ?? '', /# \S+:\d+\n +routing:/);
		t.false(questions.some(question => question.text.includes('frr.conf')));
	}
	t.true(imported(nodes).questions.some(question => question.text.includes('frr.conf')));
	const applied = imported([...cluster(number => ({frr: frrOf(number)})), inCopy]);
	t.like(applied.spec.stack.routing, {helloMultiplier: 2});
});

test('the kernel’s routes tell who is behind which card, where frr.conf is missing', t => {
	const {spec, questions} = imported(
		cluster(number => {
			const [next = '', last = ''] = [...SERVERS, ...SERVERS].slice(Number(number));
			const line = (to: string, card: string): string =>
				`unicast 10.15.15.5${to} nhid 9 via 10.15.15.5${to} dev ${card} proto openfabric scope global metric 20 onlink\n`;
			return {
				// Proxmox VE’s own fabrics put the address there.
				interfaces: `iface dummy_mesh inet static\n\taddress 10.15.15.5${number}/32\niface eno2 inet manual\niface eno3 inet manual\n`,
				route: `default via 10.1.0.254 dev eno1 proto kernel\n${line(next, 'eno3')}${line(last, 'eno2')}`,
			};
		}),
	);
	t.like(spec.stack.routing, {protocol: 'openfabric', over: OVER, addresses: ADDRESSES});
	t.deepEqual(spec.cables?.['pve1-eno3']?.ends, ['pve1.eno3', 'pve2.eno2']);
	t.true(questions.some(({text}) => text.includes('/etc/frr/frr.conf')));
	t.false(questions.some(({text}) => text.startsWith('Which NIC is cabled')));
});

test('a mesh of fixed routes has one address on both cards', t => {
	const {spec, findings} = imported(
		cluster(number => {
			const others = SERVERS.filter(other => other !== number);
			const stanzas = others.map(
				(other, index) =>
					`iface ${OVER[index] ?? ''} inet static\n\taddress 10.15.15.5${number}/24\n\tup ip route add 10.15.15.5${other}/32 dev ${OVER[index] ?? ''}\n`,
			);
			return {interfaces: stanzas.join('')};
		}),
	);
	t.deepEqual(findings, []);
	t.deepEqual(spec.stack.routing, {protocol: 'static', over: OVER, addresses: ADDRESSES});
	t.deepEqual(spec.cables?.['pve2-eno3']?.ends, ['pve2.eno3', 'pve3.eno3']);
});

test('one report is enough: the others are taken to be like it', t => {
	const files = cluster(number => ({frr: frrOf(number)})).filter(({name}) =>
		name.startsWith('pve1/'),
	);
	const {spec} = imported(files);
	t.like(spec.stack.routing, {over: OVER, addresses: ADDRESSES});
	t.deepEqual(Object.keys(spec.servers['pve3']?.interfaces ?? {}).sort(), ['eno1', ...OVER]);
});

const ospfBy = (number: string, card: string): string =>
	`frr defaults traditional\ninterface lo\n ip address 10.15.15.5${number}/32\n ip ospf area 0\ninterface ${card}\n ip ospf area 0\nrouter ospf\n`;

const ELSEWHERE: readonly (readonly [string, (number: string) => string])[] = [
	[
		'BGP to the company’s routers',
		() =>
			'frr defaults datacenter\nrouter bgp 65001\n neighbor eno2 interface remote-as external\n',
	],
	['OSPF by the card of the default gateway', number => ospfBy(number, 'eno1')],
	['OSPF by one card that leads to nobody here', number => ospfBy(number, 'eno2')],
];

for (const [what, frr] of ELSEWHERE) {
	test(`${what} is reported and left out`, t => {
		const {spec, findings} = imported(cluster(number => ({frr: frr(number)})));
		t.is(spec.stack.routing, undefined);
		t.true(findings.some(({text}) => text.startsWith('FRR on pve1, pve2 and pve3 is left out')));
	});
}

test('timers that keep OSPF’s neighbours apart are reported', t => {
	const {findings} = imported(
		cluster(number => {
			const hello = ` ip ospf area 0\n ip ospf hello-interval ${number}\n`;
			const cards = OVER.map(name => `interface ${name}\n${hello}`).join('');
			return {frr: `${ospfBy(number, 'lo')}${cards}`};
		}),
	);
	t.true(
		findings.some(({text}) => /timers differ: hellos every 1s on pve1, .* no neighbour/.test(text)),
	);
});
