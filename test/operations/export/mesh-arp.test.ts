/** With `arp_ignore`, a mesh NIC answers for the loopback's address only if it has that address too. */
import test from 'ava';
import {audit} from '../../../src/app/audit/audit.ts';
import {importFiles} from '../../../src/operations/import/import.ts';
import {exported} from '../_support/runbook.ts';

const mesh = (protocol: string, server: string, nic = '{}'): string => `schemaVersion: 2
name: mesh
servers:
  n1..2: {${server} interfaces: {eth0: {address: 10.0.0.$n/24}, eth1: ${nic}}}
switches: {lan: {}}
cables: {lan1..2: {ends: [n$n.eth0, lan]}, mesh: {ends: [n1.eth1, n2.eth1]}}
stack:
  preset: proxmox-ve-8
  routing: {protocol: ${protocol}, over: [eth1], addresses: {n1: 10.15.15.1, n2: 10.15.15.2}}
  corosync: {links: [{over: eth0}, {over: lo}]}
`;

const borrows = (design: string): boolean =>
	/iface eth1(:1)? .*\n(\t.*\n)*\taddress 10\.15\.15\.1\/32\n/.test(
		exported(design).read('n1/etc/network/interfaces'),
	);

for (const protocol of ['openfabric', 'ospf', 'static']) {
	test(`beside arp_ignore, the NICs of a mesh with ${protocol} have the loopback’s address`, t => {
		const design = mesh(protocol, 'strictArp: true,');
		t.regex(exported(design).read('n1/etc/sysctl.d/90-arp.conf'), /all\.arp_ignore = 1/);
		t.true(borrows(design));
		t.is(borrows(mesh(protocol, '')), protocol === 'ospf');
	});
}

test('a NIC with an address of its own needs it only for fixed routes, which have no next hop', t => {
	const numbered = '{address: 10.16.0.$n/24}';
	t.true(borrows(mesh('static', 'strictArp: true,', numbered)));
	t.false(borrows(mesh('openfabric', 'strictArp: true,', numbered)));
});

const filesOf = (design: string) =>
	exported(design).files.map(({path, text}) => ({name: path, text}));

type Files = ReturnType<typeof filesOf>;

/** `pvereport` shows no sysctl. */
const withoutSysctl = (files: Files): Files => files.filter(({name}) => !name.includes('sysctl'));

const withoutBorrowed = (files: Files): Files =>
	files.map(({name, text}) => ({
		name,
		text: text.replace(/(iface eth1.*\n)\taddress 10\.15.*\n/, '$1'),
	}));

const imported = (files: Files): string => importFiles(files).text ?? '';

for (const [protocol, nic] of [
	['openfabric', '{}'],
	['static', '{}'],
	['static', '{address: 10.16.0.$n/24}'],
] as const) {
	const design = mesh(protocol, 'strictArp: true,', nic);

	test(`${protocol} over ${nic}: an import keeps the borrowed address, or restores it beside arp_ignore`, t => {
		t.true(borrows(imported(filesOf(design))));
		t.true(borrows(imported(withoutSysctl(filesOf(design)))));
		t.true(borrows(imported(withoutBorrowed(filesOf(design)))));
		t.false(borrows(imported(filesOf(mesh(protocol, '', nic)))));
	});

	test(`${protocol} over ${nic}: audit names a borrowed address that is missing`, t => {
		const broken = withoutBorrowed(filesOf(design));
		const missing = /^n1: 10\.15\.15\.1\/32 is missing on eth1/;
		t.deepEqual(audit(design, filesOf(design))?.defects, []);
		t.regex(audit(design, withoutSysctl(broken))?.defects[0] ?? '', missing);
		t.regex(audit(mesh(protocol, '', nic), broken)?.defects[0] ?? '', missing);
		t.deepEqual(audit(mesh(protocol, '', nic), withoutSysctl(broken))?.defects, []);
	});
}

test('of several sysctl files, the last by name decides', t => {
	const strictServers = (file: string) =>
		exported(
			imported([
				{name: `n1/etc/${file}`, text: 'vm.swappiness = 1\nnet/ipv4/conf/all/arp_ignore=0\n'},
				...filesOf(mesh('ospf', 'strictArp: true,')),
			]),
		).network.devices.filter(device => device.kind === 'server' && device.strictArp).length;
	t.deepEqual(
		['sysctl.d/10-own.conf', 'sysctl.d/99-own.conf', 'sysctl.conf'].map(strictServers),
		[2, 1, 1],
	);
});
