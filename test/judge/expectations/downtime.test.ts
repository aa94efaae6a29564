/** `downtimeMax` limits all the time in which users cannot use a guest. */
import test from 'ava';
import {stringify} from 'yaml';
import {chaos, chaosTest} from '../../_support/chaos.ts';

const design = (guest = 'users: office, network: eth2') => `schemaVersion: 2
name: office
servers:
  n1..3:
    interfaces:
      eth0: {address: 10.0.0.$n/24}
      eth1: {address: 10.1.0.$n/24}
      eth2: {address: 10.2.0.$n/24}
switches: {ring: {}, storage: {}, office: {}}
cables:
  ring1..3: {ends: [n$n.eth0, ring]}
  storage1..3: {ends: [n$n.eth1, storage]}
  office1..3: {ends: [n$n.eth2, office]}
stack:
  preset: proxmox-ve-9
  corosync: {links: [{over: eth0}]}
  ceph: {monitors: [n1..3], over: eth1, osds: {n1..3: 1}}
services:
  web: {server: n1, storage: ceph, highlyAvailable: true, ${guest}}
`;

const cut = (cable: string, length: string) => ({
	fault: 'cable-cut',
	target: `cable:${cable}`,
	mode: 'no-carrier',
	for: length,
});

async function claimsOf(steps: readonly object[], expect: object, text = design()) {
	return (await chaosTest(text, {steps, expect, failOnHarm: false})).claims;
}

test('a guest that its users do not reach is down', async t => {
	const steps = [cut('office1', '1h'), {wait: '61min'}];
	t.like(await claimsOf(steps, {downtimeMax: '5min', stopMax: '0s'}), [
		{key: 'downtimeMax', status: 'fail', measured: 3_600_000},
		{key: 'stopMax', status: 'pass'},
	]);
});

test('a guest that waits for its disk is down, though the wait ends by itself', async t => {
	const [downtime, stall] = await claimsOf([{fault: 'node-kill', target: 'node:n2'}], {
		downtimeMax: '10s',
		stallMax: '1min',
	});
	t.deepEqual([downtime?.status, stall?.status], ['fail', 'pass']);
	t.is(downtime?.measured, stall?.measured);
});

test('outages add up', async t => {
	const steps = [cut('office1', '40s'), {wait: '1min'}, cut('office1', '30s'), {wait: '1min'}];
	t.like(await claimsOf(steps, {downtimeMax: '1min'}), [{status: 'fail', measured: 70_000}]);
	t.like(await claimsOf(steps, {downtimeMax: '70s'}), [{status: 'pass'}]);
});

test('outages of less than 2 s count only if they follow each other closely', async t => {
	const flap = (up: string) => [
		{fault: 'cable-flap', target: 'cable:office1', down: '1500ms', up, times: 10},
		{wait: '2min'},
	];
	t.like(await claimsOf(flap('5s'), {downtimeMax: '0s'}), [{status: 'pass'}]);
	t.like(await claimsOf(flap('500ms'), {downtimeMax: '10s'}), [{status: 'fail', measured: 15_000}]);
});

test('a time in which the run cannot follow the users leaves a shorter limit open', async t => {
	const steps = [
		{fault: 'impairment', target: 'cable:office1', loss: '60%', for: '5min'},
		{wait: '6min'},
	];
	t.like(await claimsOf(steps, {downtimeMax: '1min'}), [{status: 'unknown'}]);
	t.like(await claimsOf(steps, {downtimeMax: '6min'}), [{status: 'pass'}]);
});

test('without the users’ path, the rest is judged, and the pass says so', async t => {
	const steps = [cut('office1', '1min'), {wait: '2min'}];
	const {outcome, notes} = await chaosTest(design('memory: 1GiB'), {
		steps,
		expect: {downtimeMax: '0s'},
		failOnHarm: false,
	});
	t.is(outcome, 'passed');
	t.regex(notes.join(), /leaves out the users’ path/);
});

test('no seed rules out a reset after more than 45 s without quorum', async t => {
	const hang = (length: string) => [
		{fault: 'switch-hang', target: 'switch:ring', for: length},
		{wait: '3min'},
	];
	const statusesOf = async (length: string) => {
		const seeds = [1, 2, 3, 4].map(async seed => {
			const body = {steps: hang(length), expect: {reset: 'none'}};
			const {result} = await chaos(stringify(body), {design: design(), seed});
			return result.tests?.[0]?.claims[0]?.status;
		});
		return new Set(await Promise.all(seeds));
	};
	t.deepEqual(await statusesOf('35s'), new Set(['pass']));
	const late = await statusesOf('47s');
	t.true(late.has('unknown'));
	t.false(late.has('pass'));
});

test('a limit that covers the repair shows the figure of the whole run, also if it is kept', async t => {
	const container = design('kind: container, failback: true, users: office, network: eth2');
	const steps = [{fault: 'node-kill', target: 'node:n1'}];
	const [kept] = await claimsOf(steps, {downtimeMax: '10min'}, container);
	const [brokenBefore] = await claimsOf(steps, {downtimeMax: '1s'}, container);
	t.deepEqual([kept?.status, brokenBefore?.status], ['pass', 'fail']);
	t.true(Number(kept?.measured) > Number(brokenBefore?.measured), 'the container also moves back');
});
