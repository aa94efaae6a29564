/** With `arp_ignore`, a mesh NIC answers for the loopback's address only if it has that address too. */
import test from 'ava';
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
	/iface eth1 .*\n(\t.*\n)*\taddress 10\.15\.15\.1\/32\n/.test(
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
