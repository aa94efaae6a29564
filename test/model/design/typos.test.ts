import test from 'ava';
import {loadNetwork} from '../../../src/app/design/load-network.ts';
import {RingproofError} from '../../../src/core/errors.ts';
import {problemsOf} from '../../_support/networks.ts';

const DESIGN = `schemaVersion: 1
name: slips
title: Slips
servers:
  node1..3:
    interfaces:
      eth0: {address: 10.1.0.$n/24}
      eth1: {}
      eth2: {}
      bond0: {kind: bond, ports: [eth1, eth2], mode: active-backup, address: 10.3.0.$n/24}
switches:
  switch1: {}
  switch2: {}
cables:
  node1..3-ring: {ends: [node$n.eth0, switch1]}
  node1..3-a: {ends: [node$n.eth1, switch1]}
  node1..3-b: {ends: [node$n.eth2, switch2]}
  peer: {ends: [switch1, switch2]}
stack:
  preset: proxmox-ve-9
  corosync:
    links: [{over: eth0}]
  ceph:
    monitors: [node1..3]
    over: bond0
    osds: {node1..3: 4}
services:
  vm1..6: {server: node1..3, storage: ceph}
`;

function errorsOf(text: string): readonly string[] {
	try {
		loadNetwork(text, 'd.yaml');
		return [];
	} catch (error) {
		if (!(error instanceof RingproofError)) throw error;
		return error.message.split('\n');
	}
}

const TYPOS: readonly (readonly [right: string, wrong: string, expected: RegExp])[] = [
	['  switch1:', '  swtich1:', /:12:3: .*`swtich1`.*`switch1`/],
	['  switch1:', '  Switch1:', /:12:3: .*`Switch1`.*`switch1`/],
	['  switch1:', '  switch11:', /:12:3: .*`switch11`.*`switch1`/],
	['  switch1: {}\n', '', /`switch1` is not .* also used on lines 15, 17\. Known/],
	['  node1..3:', '  ndoe1..3:', /:5:3: .*`ndoe1..3`.*`node1..3`/],
	['      eth1:', '      eht1:', /:8:7: .*`eht1`.*`eth1`/],
	...['node1-3', 'node1...3', 'node1.3', 'node[1-3]', 'node{1..3}', 'node1..node3', 'node1–3'].map(
		wrong => ['  node1..3:', `  ${wrong}:`, /:5:3: .*Write `node1\.\.3`/] as const,
	),
	['node1..3-a', 'node1-3-a', /:16:3: .*Write `node1\.\.3-a`/],
	['[node1..3]', '[node1-3]', /:24:16: .*Write `node1\.\.3`/],
];

for (const [right, wrong, expected] of TYPOS) {
	test(`one typo is one error: ${wrong.trim() || 'a switch that is left out'}`, t => {
		const errors = errorsOf(DESIGN.replace(right, wrong));
		t.is(errors.length, 1, errors.join('\n'));
		t.regex(errors[0] ?? '', expected);
	});
}

test('two typos are two errors, and a name with a hyphen is no typo', t => {
	const twice = DESIGN.replace('  switch1:', '  swtich1:').replace('[node1..3]', '[node1-3]');
	t.is(errorsOf(twice).length, 2);
	t.deepEqual(errorsOf(DESIGN.replace('peer:', 'switch1-2:')), []);
});

test('a long text is refused before ranges multiply it', t => {
	const long = 'x'.repeat(60_000);
	for (const entry of [
		`eth1..120: {address: "$n ${long}"}`,
		`eth1..120: {ports: [a1..4000${long}]}`,
		`? eth1..120-$n${long}\n      : {}`,
	]) {
		const text = `schemaVersion: 1\nservers:\n  node1..128:\n    interfaces:\n      ${entry}\n`;
		const [error = '', ...others] = errorsOf(text);
		t.regex(error, /too-many-values.*characters/);
		t.deepEqual(others, []);
	}
});

test('a mistake in a VLAN interface such as eth0.30 is not blamed on its name', t => {
	const text = `schemaVersion: 1
name: vlan
servers:
  pve1:
    interfaces:
      eth0: {}
      eth0.30: {kind: vlan, over: eth0, tag: 30, address: 10.0.30.1/24}
stack: {preset: none}
`;
	t.deepEqual(
		problemsOf(text).map(({code}) => code),
		['unknown-key'],
	);
});

test('a miswritten range is blamed, and not the value on the next line that needs it', t => {
	const [withoutGuests] = DESIGN.split('services:');
	const problems = problemsOf(`${withoutGuests}services:\n  vm1-6:\n    server: node1..3\n`);
	t.like(problems, [{code: 'wrong-range', remedy: 'Write `vm1..6`.'}]);
});
