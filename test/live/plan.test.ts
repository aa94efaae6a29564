/** `plan` reads the real corosync, and its answer comes true when the switch is stopped. */
import test from 'ava';
import {loadNetwork} from '../../src/app/load-network.ts';
import {plan} from '../../src/app/plan.ts';
import {cableId, deviceId} from '../../src/core/ids.ts';
import {STATE_SCRIPT} from '../../src/interop/read-script.ts';
import {openLab} from './_support/lab.ts';
import {onDevice} from './_support/on-device.ts';

const DESIGN = `schemaVersion: 1
name: two-links
title: Three nodes with two links
servers:
  node1..3: {interfaces: {eth0: {address: 10.1.0.$n/24}, eth1: {address: 10.2.0.$n/24}}}
switches: {switch1: {}, switch2: {}}
cables:
  a1..3: {ends: [node$n.eth0, switch1]}
  b1..3: {ends: [node$n.eth1, switch2]}
stack: {preset: proxmox-ve-8, corosync: {links: [{over: eth0}, {over: eth1}]}}
services: {web: {server: node3}}
`;

const NODES = ['node1', 'node2', 'node3'];

test('a link that died silently forbids the other switch', async t => {
	t.timeout(300_000);
	await using lab = await openLab(loadNetwork(DESIGN, 'two-links.yaml'));
	const awaitLinks = (count: number): Promise<string> =>
		onDevice(
			lab,
			'node3',
			'timeout',
			'60',
			'sh',
			'-c',
			`until [ $(corosync-cfgtool -n | grep -c 'enabled connected') = ${count} ]; do sleep 0.5; done`,
		);
	const ask = async (stop: string) => {
		const read = async (name: string) => ({
			name,
			text: await onDevice(lab, name, 'sh', '-c', STATE_SCRIPT),
		});
		return plan(DESIGN, {stop, reports: await Promise.all(NODES.map(read))});
	};
	await awaitLinks(4);
	await lab.engine.apply('cut', [
		{kind: 'cut', cable: cableId('b3'), direction: 'both', mode: 'silent'},
	]);
	await awaitLinks(2);
	t.like(await ask('switch2'), {answer: 'yes'});
	const {answer, reason} = await ask('switch1');
	t.is(answer, 'no');
	t.regex(reason, /node3 would lose quorum.*Bring b3 back first/);

	await lab.engine.apply('stop', [{kind: 'device', device: deviceId('switch1'), action: 'kill'}]);
	t.true(await lab.isOneMembership(['node1', 'node2'], true));
});
