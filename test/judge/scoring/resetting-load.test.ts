/** A test does not pass under a load that can cost nodes their quorum, or under one that was not run. */
import test from 'ava';
import {chaos} from '../../_support/chaos.ts';
import {outcome} from '../../_support/judged.ts';
import {networkOf} from '../../_support/networks.ts';
import {staysFull} from '../../../src/judge/checks/_outcome.ts';

const design = ({
	rate = '1Gbit',
	link = 'eth0',
	isHa = true,
	purpose = 'home-ha',
	fallback = '',
	guests = 'network: eth0,',
} = {}): string => `schemaVersion: 1
name: shared
title: Ceph beside corosync
servers:
  pve1..4: {interfaces: {eth0: {address: 10.1.0.$n/24}, eth1: {address: 10.2.0.$n/24}}}
switches: {lan: {}, quiet: {}}
cables:
  lan1..4: {ends: [pve$n.eth0, lan], rate: ${rate}}
  quiet1..4: {ends: [pve$n.eth1, quiet], rate: 1Gbit}
stack:
  preset: proxmox-ve-9
  corosync: {links: [{over: ${link}}, ${fallback}]}
  ceph: {over: eth0, monitors: [pve1..3], osds: {pve1..4: 1}}
services:
  vm1..4: {server: pve1..4, storage: ceph, disk: 32GB, ${guests} highlyAvailable: ${String(isHa)}}
traffic: {migration: {over: eth0}}
requirements: {purpose: ${purpose}}
`;

const REBUILD = '{fault: load, target: members, traffic: rebuild}, {wait: 10s}';

const outcomeOf = async (body: string, text = design()) =>
	(await chaos(body, {design: text})).result.outcome;

test('a test under a rebuild cannot tell where a check says that nodes are reset', async t => {
	const seen = new Set<boolean>();
	for (const options of [
		{},
		{rate: '100Mbit'},
		{rate: '2.5Gbit', purpose: 'company-ha'},
		{rate: '100Gbit'},
		{link: 'eth1'},
	]) {
		const text = design(options);
		const canReset = ['ring-and-storage', 'ring-under-load'].some(id =>
			staysFull(outcome(id, networkOf(text))),
		);
		seen.add(canReset);
		const found = await outcomeOf(`steps: [${REBUILD}]\nexpect: {membershipsMax: 0}`, text);
		t.is(found, canReset ? 'could-not-tell' : 'passed', JSON.stringify(options));
	}
	t.is(seen.size, 2);
});

test('that holds for every source of the load, and for every claim that a reset would break', async t => {
	for (const steps of [
		'{fault: load, target: members}',
		`{fault: full-queue, target: 'cable:lan1'}`,
		`{fault: node-kill, target: 'node:pve4'}, {wait: 12min}`,
		`{fault: node-kill, target: 'node:pve4'}`,
	]) {
		t.is(await outcomeOf(`steps: [${steps}]\nexpect: {reset: none}`), 'could-not-tell', steps);
	}
	for (const rest of [
		'failOnHarm: true',
		'expect: {services: running}',
		'expectAfterRepair: {downtimeMax: 0s}',
	]) {
		t.is(await outcomeOf(`steps: [${REBUILD}]\n${rest}`), 'could-not-tell', rest);
	}
});

test('what comes before the load, its round trips, and a failure that ends before the rebuild are still judged', async t => {
	t.is(
		await outcomeOf(`steps: [{expect: {reset: none}}, ${REBUILD}]\nexpect: {roundTripMax: 1s}`),
		'passed',
	);
	t.is(
		await outcomeOf(
			`steps: [{fault: node-kill, target: 'node:pve4', for: 5min}]\nexpect: {reset: none}`,
		),
		'passed',
	);
	t.is(
		await outcomeOf(
			`steps: [${REBUILD}, {fault: cable-cut, target: 'cable:lan1'}]\nexpect: {reset: none}`,
		),
		'failed',
	);
});

test('a load on corosync’s last link leaves no pass, although no check speaks of resets', async t => {
	const twoLinks = {link: 'eth1', fallback: '{over: eth0}'};
	const cut = `{fault: cable-cut, target: 'cable:quiet1'}`;
	const calm = 'membershipsMax: 0';
	for (const [options, steps, expect, wanted] of [
		[twoLinks, REBUILD, 'reset: none', 'passed'],
		[twoLinks, `${cut}, ${REBUILD}`, 'reset: none', 'could-not-tell'],
		[twoLinks, `${REBUILD}, ${cut}`, 'reset: none', 'could-not-tell'],
		[twoLinks, `${REBUILD}, {fault: node-kill, target: 'node:pve4'}`, 'reset: none', 'passed'],
		[{...twoLinks, rate: '25Gbit'}, `${cut}, ${REBUILD}`, 'reset: none', 'passed'],
		[{link: 'eth1'}, `{fault: full-queue, target: 'cable:quiet1'}`, calm, 'could-not-tell'],
		[{purpose: 'home, maxRtt: 2ms'}, REBUILD, 'reset: none', 'could-not-tell'],
		[{isHa: false}, REBUILD, calm, 'could-not-tell'],
		[{isHa: false}, REBUILD, 'services: running, reset: none', 'passed'],
	] as const) {
		const body = `steps: [${steps}]\nexpect: {${expect}}`;
		t.is(await outcomeOf(body, design(options)), wanted, `${JSON.stringify(options)} ${body}`);
	}
});

test('guests’ traffic on an unknown network was not run, and passes nothing that it could break', async t => {
	const unknown = {link: 'eth1', guests: ''};
	const twoLinks = {...unknown, fallback: '{over: eth0}'};
	for (const [options, traffic, expect, wanted] of [
		[unknown, 'guests', 'reset: none', 'could-not-tell'],
		[unknown, 'worst', 'reset: none', 'could-not-tell'],
		[unknown, 'rebuild', 'reset: none', 'passed'],
		[{link: 'eth1'}, 'worst', 'reset: none', 'passed'],
		[twoLinks, 'worst', 'reset: none', 'passed'],
		[twoLinks, 'worst', 'roundTripMax: 1s', 'could-not-tell'],
	] as const) {
		const body = `steps: [{fault: load, target: members, traffic: ${traffic}}]\nexpect: {${expect}}`;
		const {result} = await chaos([body, 'steps: [{expect: {quorate: members}}]'], {
			design: design(options),
		});
		t.is(result.outcome, wanted, `${JSON.stringify(options)} ${body}`);
	}
});
