/** Reports of strangers: in the form of every release, through the hands of people and programs, about odd networks. */
import test from 'ava';
import {loadNetwork} from '../../../src/app/design/load-network.ts';
import {importFiles, type InputFile} from '../../../src/operations/import/import.ts';
import {createPrng} from '../../../src/core/prng.ts';
import {mutateText} from '../../fuzz/mutate.ts';
import {imported, reportsOf} from '../_support/reports.ts';
import {corosyncConf, pvereport, type NodeReport} from '../_support/pvereport.ts';

const BRIDGE =
	'bridge forward_delay 0 hello_time 200 max_age 2000 ageing_time 30000 stp_state 0 priority 32768 vlan_filtering 1';

const NUMBERS = [1, 2, 3] as const;
const COROSYNC = corosyncConf(NUMBERS.map(node => [`pve${node}`, `10.0.0.${node}`]));

/** A bridge on a card, as the installer makes it. */
const usual = (node: number): NodeReport => ({
	name: `pve${node}`,
	gateway: '10.0.0.254 dev vmbr0',
	corosync: COROSYNC,
	links: [
		{name: 'eno1', master: 'vmbr0', details: 'bridge_slave state forwarding'},
		{name: 'vmbr0', details: BRIDGE, addresses: [`10.0.0.${node}/24`]},
	],
	interfaces: `auto lo
iface lo inet loopback

iface eno1 inet manual

auto vmbr0
iface vmbr0 inet static
	address 10.0.0.${node}/24
	gateway 10.0.0.254
	bridge-ports eno1
	bridge-stp off
	bridge-fd 0`,
});

const reportsWith = (change: (node: number) => Partial<NodeReport>): readonly InputFile[] =>
	NUMBERS.map(node => ({
		name: `pve${node}.txt`,
		text: pvereport({...usual(node), ...change(node)}),
	}));

const USUAL = reportsWith(() => ({}));
const EXPECTED = importFiles(USUAL).text?.replaceAll(/ *#.*$/gm, '');

/** What a terminal, a mail, a forum or an operating system makes of a text. */
const HANDS: readonly (readonly [string, (text: string) => string])[] = [
	['Windows line ends', text => text.replaceAll('\n', '\r\n')],
	['old Macintosh line ends', text => text.replaceAll('\n', '\r')],
	['a byte order mark', text => `\uFEFF${text}`],
	['a quotation', text => text.replaceAll(/^/gm, '> ')],
	['a code block by indentation', text => text.replaceAll(/^/gm, '    ')],
	['blanks that do not break', text => text.replaceAll('  ', '\u00A0 ')],
	[
		'a web page’s source',
		text => text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;'),
	],
	['lost indentation', text => text.replaceAll(/^[ \t]+/gm, '')],
	['blanks at line ends', text => text.replaceAll(/$/gm, '  ')],
	['a terminal’s colours', text => text.replaceAll('# cat', '\u001B[1m# cat')],
	[
		'the prompt and the progress before it',
		text => `root@pve1:~# pvereport\nProcess hostname...OK\nProcess cat /etc/hosts...OK\n${text}`,
	],
];

for (const [what, pass] of HANDS) {
	test(`through ${what} a report says the same`, t => {
		const {text} = importFiles(
			USUAL.map(({name, text: fileText}) => ({name, text: pass(fileText)})),
		);
		t.is(text?.replaceAll(/ *#.*$/gm, ''), EXPECTED);
	});
}

test('three reports in one file are three machines, with and without their titles', t => {
	const texts = USUAL.map(({text}) => text);
	const untitled = texts.map(text => text.slice(text.indexOf('# hostname')));
	for (const all of [texts, untitled]) {
		const {nodes, reported} = importFiles([{name: 'all.txt', text: all.join('\n')}]);
		t.deepEqual([...reported], ['pve1', 'pve2', 'pve3']);
		t.is(nodes.length, 3);
	}
});

test('a place names the line in the whole file', t => {
	const text = USUAL.map(report => report.text).join('\n');
	const {text: design} = importFiles([{name: 'all.txt', text}]);
	const line = /vmbr0: .*10\.0\.0\.3.* # all\.txt:(\d+)/.exec(design ?? '')?.[1];
	t.regex(text.split('\n')[Number(line) - 1] ?? '', /^iface vmbr0/);
	t.true(Number(line) > text.indexOf('pve3') / 100);
});

test('a release before 6 writes no empty lines between its commands', t => {
	const old = reportsWith(() => ({
		release: 5,
		corosync: COROSYNC.replaceAll('linknumber', 'ringnumber').replace('  link_mode: passive\n', ''),
	})).map(({name, text}) => ({
		name,
		text: text.replaceAll('\n\n# ', '\n# ').replaceAll(/^(# .*)$/gm, '$1 '),
	}));
	const {spec} = imported(old);
	t.is(spec.stack.preset, 'proxmox-ve-5');
	t.deepEqual(Object.keys(spec.servers), ['pve1', 'pve2', 'pve3']);
});

const ROUTED = (node: number): string => `198.51.${node}.10`;

/** Networks that people really have, each with the interface that corosync uses. */
const NETWORKS: Readonly<
	Record<string, {readonly over: string; readonly change: (node: number) => Partial<NodeReport>}>
> = {
	'a card that is configured by its other name': {
		over: 'vmbr0',
		change: node => ({
			links: usual(node).links.map(link =>
				link.name === 'eno1' ? {...link, more: ['altname enp3s0']} : link,
			),
			interfaces: usual(node).interfaces.replaceAll('eno1', 'enp3s0'),
		}),
	},
	'an address of its own with the gateway beside it': {
		over: 'vmbr1',
		change: node => ({
			gateway: `198.51.${node}.1 dev eno1`,
			links: [
				{name: 'eno1', addresses: [`${ROUTED(node)}/32`, `2001:db8:${node}::2/64`]},
				{
					name: 'eno1.4000',
					of: 'eno1',
					mtu: 1400,
					master: 'vmbr1',
					details: 'vlan protocol 802.1Q id 4000 <REORDER_HDR>',
				},
				{name: 'vmbr1', mtu: 1400, details: BRIDGE, addresses: [`10.0.0.${node}/24`]},
			],
			interfaces: `auto eno1
iface eno1 inet static
	address ${ROUTED(node)}/32
	gateway 198.51.${node}.1
	pointopoint 198.51.${node}.1
	up sysctl -w net.ipv4.ip_forward=1

iface eno1 inet6 static
	address 2001:db8:${node}::2/64
	gateway fe80::1

auto vmbr1
iface vmbr1 inet static
	address 10.0.0.${node}/24
	bridge-ports eno1.4000`,
		}),
	},
	'addresses by DHCP': {
		over: 'eth0',
		change: node => ({
			gateway: '10.0.0.254 dev eth0',
			links: [{name: 'eth0', addresses: [`10.0.0.${node}/24`]}],
			interfaces: 'auto eth0\niface eth0 inet dhcp',
		}),
	},
	'corosync over Tailscale': {
		over: 'tailscale0',
		change: node => ({
			corosync: corosyncConf(NUMBERS.map(other => [`pve${other}`, `100.64.0.${other}`])),
			links: [
				{name: 'eno1', addresses: [`${ROUTED(node)}/24`]},
				{
					name: 'tailscale0',
					mtu: 1280,
					details: 'tun type tun pi off vnet_hdr on',
					addresses: [`100.64.0.${node}/32`],
				},
			],
			gateway: `198.51.${node}.1 dev eno1`,
			interfaces: `iface eno1 inet static\n\taddress ${ROUTED(node)}/24\n\tgateway 198.51.${node}.1`,
		}),
	},
	'host names in corosync.conf that mean the loopback': {
		over: 'vmbr0',
		change: node => ({
			corosync: corosyncConf(NUMBERS.map(other => [`pve${other}`, `pve${other}`])),
			hosts: `127.0.0.1 localhost\n127.0.1.1 pve${node}.home.arpa pve${node}`,
		}),
	},
	'a VLAN on a bridge that heeds VLANs': {
		over: 'vmbr0.10',
		change: node => ({
			links: [
				{name: 'eno1', master: 'vmbr0'},
				{name: 'vmbr0', details: BRIDGE},
				{
					name: 'vmbr0.10',
					of: 'vmbr0',
					details: 'vlan protocol 802.1Q id 10 <REORDER_HDR>',
					addresses: [`10.0.0.${node}/24`],
				},
			],
			interfaces: `iface eno1 inet manual
auto vmbr0
iface vmbr0 inet manual
	bridge-ports eno1
	bridge-vlan-aware yes
	bridge-vids 10 20 30-40
auto vmbr0.10
iface vmbr0.10 inet static
	address 10.0.0.${node}/24`,
		}),
	},
	'Proxmox’s SDN with a VXLAN for guests': {
		over: 'vmbr0',
		change: node => ({
			links: [
				...usual(node).links,
				{
					name: 'vxlan_v1',
					master: 'v1',
					mtu: 1450,
					details: 'vxlan id 100 remote 10.0.0.9 srcport 0 0 dstport 4789',
				},
				{name: 'v1', mtu: 1450, details: BRIDGE},
			],
			more: {
				'cat /etc/network/interfaces.d/sdn': `#version:5

auto v1
iface v1
	bridge_ports vxlan_v1
	bridge_stp off
	bridge_fd 0
	mtu 1450

auto vxlan_v1
iface vxlan_v1
	vxlan-id 100
${NUMBERS.filter(other => other !== node)
	.map(other => `	vxlan_remoteip 10.0.0.${other}\n`)
	.join('')}	mtu 1450`,
			},
		}),
	},
	'IPv6 only': {
		over: 'eno1',
		change: node => ({
			corosync: corosyncConf(NUMBERS.map(other => [`pve${other}`, `fd00::${other}`])),
			links: [{name: 'eno1', addresses: [`fd00::${node}/64`, `fe80::${node}/64`]}],
			interfaces: `iface eno1 inet6 static\n\taddress fd00::${node}/64`,
		}),
	},
	'names that no design takes': {
		over: 'x1lan',
		change: node => ({
			name: `pve_${node}.corp.example`,
			corosync: corosyncConf(NUMBERS.map(other => [`pve_${other}`, `10.0.0.${other}`])),
			links: [{name: '1lan', addresses: [`10.0.0.${node}/24`]}],
			interfaces: '',
		}),
	},
	'commands that gave no output': {
		over: 'eth0',
		change: () => ({links: [], interfaces: ''}),
	},
};

for (const [what, {over, change}] of Object.entries(NETWORKS)) {
	test(`${what}: the design has three members on the right interface`, t => {
		const {text, findings} = importFiles(reportsWith(change));
		const {cluster} = loadNetwork(text ?? '', 'imported.yaml');
		t.deepEqual(
			cluster?.rings.map(({addresses}) => addresses.map(({port}) => port)),
			[[over, over, over]],
			findings.map(finding => finding.text).join('\n'),
		);
		t.deepEqual(
			findings.filter(finding => finding.text.startsWith('Left out of the design')),
			[],
		);
	});
}

test('an interface that Tailscale has made is an overlay of its kind', t => {
	const {text} = importFiles(reportsWith(NETWORKS['corosync over Tailscale']?.change ?? usual));
	t.is(loadNetwork(text ?? '', 'imported.yaml').overlays[0]?.kind, 'tailscale');
});

test('damaged reports give a design that loads, nearly always with its cluster (long)', t => {
	const clusters = ['grove', 'rented', 'office', 'islands'].map(reportsOf);
	const DAMAGED = 60;
	let withCluster = 0;
	for (let index = 0; index < DAMAGED; index += 1) {
		const prng = createPrng(1, `damage ${index}`);
		const files = (clusters[index % clusters.length] ?? []).map(({name, text}) => ({
			name,
			text: prng.below(2) === 0 ? text : mutateText(mutateText(text, prng), prng),
		}));
		const {text} = importFiles(files);
		withCluster += loadNetwork(text ?? '', `damaged-${index}.yaml`).cluster === null ? 0 : 1;
	}
	t.true(withCluster > 0.9 * DAMAGED, `${withCluster} of ${DAMAGED}`);
});

test('a cluster larger than any design is cut, and that is reported', t => {
	const nodes = Array.from(
		{length: 200},
		(_, index) => [`pve${index + 1}`, `10.0.${index >> 7}.${(index & 127) + 1}`] as const,
	);
	const [first] = USUAL;
	const text = first?.text.replace(COROSYNC, corosyncConf(nodes)) ?? '';
	const result = imported([{name: 'pve1.txt', text}]);
	t.is(result.nodes.length, 128);
	t.true(result.findings.some(finding => finding.text.startsWith('Only the first 128 of 200')));
});
