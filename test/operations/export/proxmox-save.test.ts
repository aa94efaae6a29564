/** An exported network survives the rewrite with which Proxmox VE saves any change, and an import and export. */
import test from 'ava';
import {audit} from '../../../src/app/audit/audit.ts';
import {importFiles} from '../../../src/operations/import/import.ts';
import {exported} from '../_support/runbook.ts';
import {addressesIn, afterSave} from '../_support/saved-interfaces.ts';

const FILE = 'n1/etc/network/interfaces';

const design = (interfaces: string, server = ''): string => `schemaVersion: 2
name: routed-mesh-ceph
servers:
  n1..2: {${server} interfaces: {eno1..2: {}, eno3: {address: 10.9.0.$n/24}, ${interfaces}}}
switches: {lan: {}, ring: {}}
cables: {a1..2: {ends: [n$n.eno1, lan]}, b1..2: {ends: [n$n.eno2, lan]}, c1..2: {ends: [n$n.eno3, ring]}}
stack: {preset: proxmox-ve-9, corosync: {links: [{over: eno3}]}}
`;

const bridge = (keys: string, name = 'vmbr0'): string =>
	`${name}: {kind: bridge, ports: [eno1], ${keys}}`;

const filesOf = (text: string) =>
	exported(text).files.map(file => ({name: file.path, text: file.text}));

const again = (text: string): string => importFiles(filesOf(text)).text ?? '';

const saved = (text: string) =>
	addressesIn([{path: FILE, text: afterSave(exported(text).read(FILE))}])
		.filter(line => !line.includes('eno3'))
		.map(line => line.replace(/^n1 (\S+) \S+/, '$1'));

const MANY =
	"address: 10.0.0.$n/24, gateway: 10.0.0.9, moreAddresses: ['fd00::$n/64', 10.1.0.$n/24, 'fd01::$n/64'], extraLines: ['gateway fd00::9']";

test('an interface keeps all its addresses and both gateways', t => {
	const all = ['10.0.0.1/24', '10.1.0.1/24', 'fd00::1/64', 'fd01::1/64', '10.0.0.9', 'fd00::9'];
	const text = design(bridge(MANY));
	t.deepEqual(
		saved(text),
		all.map(address => `vmbr0 ${address}`),
	);
	t.deepEqual(saved(again(text)), saved(text));
});

test('IPv6 stands under inet6, and stays the first address if the design has it first', t => {
	const text = design(bridge("address: 'fd00::$n/64', moreAddresses: [10.0.0.$n/24]"));
	t.regex(
		exported(again(text)).read(FILE),
		/^auto vmbr0\niface vmbr0 inet6 static\n\taddress fd00::1/m,
	);
});

test('extra stanzas keep their addresses, and take none from the design', t => {
	const stanzas = [
		'iface lo inet static\n address 10.5.0.1/32',
		'iface lo inet static\n address 10.5.0.2/32',
		'iface vmbr0 inet static\n address 10.6.0.1\n netmask 255.255.0.0',
		'auto nat\niface nat inet static\n address 10.7.0.1/24\n address fd07::1/64\n bridge-ports none',
	];
	const text = design(bridge('address: 10.0.0.$n/24'), `extraStanzas: ${JSON.stringify(stanzas)},`);
	t.is(saved(text).length, 6);
	t.deepEqual(saved(again(text)), [
		'lo 10.5.0.1/32',
		'lo 10.5.0.2/32',
		'nat 10.7.0.1/24',
		'nat fd07::1/64',
		'vmbr0 10.0.0.1/24',
		'vmbr0 10.6.0.1/16',
	]);
});

test('a command adds a further address where an alias would be too long', t => {
	const text = exported(again(design(bridge(MANY, 'fourteen-chars')))).read(FILE);
	t.regex(text, /^\tup ip address replace 10\.1\.0\.1\/24 dev \$IFACE$/m);
	t.is(afterSave(text), text);
});

test('audit finds nothing in an export, and names an address that is gone', t => {
	const text = design(bridge(MANY));
	t.deepEqual(audit(text, filesOf(text))?.differences, []);
	const cut = filesOf(text).map(file => ({
		...file,
		text: file.text.replace('\taddress 10.1.0.1/24\n', ''),
	}));
	t.like(
		audit(text, cut)?.differences.find(({what}) => what === '10.1.0.1 on n1'),
		{weight: 'serious', found: null},
	);
});

const bond = (name: string, mode = 'active-backup'): string =>
	`${name}: {kind: bond, mode: ${mode}, ports: [eno1, eno2]}`;

const vlan = (name: string, of: string): string =>
	`${name}: {kind: vlan, of: ${of}, tag: 50, address: 10.0.0.$n/24}`;

test('bonds and VLANs whose names mislead Proxmox VE have options that it leaves alone', t => {
	const lines = (interfaces: string) =>
		exported(again(design(interfaces)))
			.read(FILE)
			.match(/(bond-(slaves|ports)|vlan.id) .*/g);
	t.deepEqual<unknown, unknown>(lines(`${bond('bond0')}, ${vlan('vlan50', 'bond0')}`), [
		'bond-slaves eno1 eno2',
		'vlan-id 50',
	]);
	t.deepEqual<unknown, unknown>(lines(`${bond('lag')}, ${vlan('vlan1', 'lag')}`), [
		'bond-ports eno1 eno2',
		'vlan_id 50',
	]);
});

test('the runbook names what Proxmox VE refuses to save', t => {
	const left = (...interfaces: string[]): string => exported(design(interfaces.join(', '))).left;
	const ovs = 'vmbr0: {kind: bridge, implementation: openvswitch, ports: [bond0]}';
	t.regex(left(bond('lag'), vlan('vlan50', 'lag')), /does not accept lag /);
	t.regex(left(bond('bond0'), ovs, vlan('vmbr0.50', 'vmbr0')), /does not accept vmbr0\.50 /);
	t.regex(left(bond('bond0', '802.3ad'), ovs), /their software lacks/);
	t.notRegex(
		left(bond('bond0'), ovs, vlan('vlan50', 'vmbr0')),
		/does not accept|their software lacks/,
	);
});
