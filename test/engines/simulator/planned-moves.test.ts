/** A planned move works for every guest: with HA or without, on a local disk, and under Pacemaker. */
import test from 'ava';
import {proveWithoutAdvice} from '../../_support/without-advice.ts';

const design = (stack: string, guest: string): string => `schemaVersion: 2
name: moves
servers:
  n1..3: {interfaces: {eth0: {address: 10.0.0.$n/24}}}
switches: {lan: {}}
cables:
  lan1..3: {ends: [n$n.eth0, lan], rate: 1Gbit}
stack: {corosync: {links: [{over: eth0}]}, ${stack}}
services:
  web: {server: n1, memory: 1GiB, ${guest}}
`;

const local = (more = 'highlyAvailable: true'): string =>
	design('preset: proxmox-ve-9', `disk: 20GiB, ${more}`);
const PACEMAKER = design(
	'preset: rhel-ha, fencing: {agent: fence_ipmilan, at: lan}',
	'storage: none, highlyAvailable: true',
);

const MOVE = {fault: 'guests-migrate', target: 'node:n1', to: {n3: ['web']}, id: 'move'};
const isOn = (node: string, within: string) => ({expect: {services: {web: node}, within}});

async function run(text: string, ...steps: readonly object[]) {
	const scenario = JSON.stringify({schemaVersion: 2, steps});
	const {result} = await proveWithoutAdvice(text, {scenario, seed: 1});
	return result.tests?.[0];
}

test('a guest migrates with its local disk, which takes its time, and comes back (long)', async t => {
	// 21 GiB take three minutes at 1 Gbit/s.
	for (const text of [local(), local('highlyAvailable: false')]) {
		t.like(await run(text, MOVE, isOn('n3', '2min')), {outcome: 'failed'});
		const back = [{heal: 'move'}, isOn('n1', '15min'), {expect: {downtimeMax: '0s'}}];
		t.like(await run(text, MOVE, isOn('n3', '15min'), ...back), {outcome: 'passed'});
	}
});

test('a container with a local disk is down while that is copied (long)', async t => {
	const text = local('highlyAvailable: true, kind: container');
	t.like(await run(text, MOVE, isOn('n3', '15min')), {outcome: 'passed'});
	t.like(await run(text, MOVE, isOn('n3', '15min'), {expect: {downtimeMax: '2min'}}), {
		outcome: 'failed',
	});
});

test('maintenance evacuates a guest with a local disk, so that its node may stop (long)', async t => {
	const steps = [
		{fault: 'node-maintenance', target: 'node:n1'},
		{wait: '15min'},
		{fault: 'node-stop', target: 'node:n1'},
	];
	t.like(await run(local(), ...steps, {expect: {services: 'running', downtimeMax: '0s'}}), {
		outcome: 'passed',
	});
});

test('an order that the manager drops has no answer (long)', async t => {
	const steps = [{fault: 'node-stop', target: 'node:n3'}, {wait: '2min'}, MOVE, {wait: '10min'}];
	t.like(await run(local(), ...steps, {expect: {services: 'running'}}), {
		outcome: 'could-not-tell',
	});
});

test('Pacemaker moves a resource, and calls an evacuation standby (long)', async t => {
	t.like(await run(PACEMAKER, MOVE, isOn('n3', '3min')), {outcome: 'passed'});
	const standby = await run(
		PACEMAKER,
		{fault: 'node-maintenance', target: 'node:n1'},
		{expect: {services: 'running'}},
	);
	t.is(standby?.faults?.[0]?.title, 'Standby of n1');
});
