/** A limit that holds only with a hopeful value of something that the design does not state has no answer, until the design states it. */
import test from 'ava';
import {chaosTest} from '../../../_support/chaos.ts';
import {pairWithOrphans} from '../../../_support/mlag-design.ts';
import {arrayDesign} from '../../../_support/realistic/arrays.ts';
import {storedGuests} from '../../../_support/stored-guests.ts';

const statusOf = async (design: string, steps: readonly object[], expect: object) =>
	(await chaosTest(design, {steps, expect})).claims[0]?.status;

test('a limit on stalls needs the array’s takeover time, or room for a slow one', async t => {
	const stated = arrayDesign({takeover: '30s'});
	const guessed = stated.replace(/^ +takeover: 30s\n/m, '');
	const controller = [{fault: 'node-kill', target: 'node:east1'}, {wait: '2min'}];
	t.is(await statusOf(stated, controller, {stallMax: '45s'}), 'pass');
	t.is(await statusOf(guessed, controller, {stallMax: '45s'}), 'unknown');
	t.is(await statusOf(guessed, controller, {stallMax: '1min'}), 'pass');
	const cable = [{fault: 'cable-cut', target: 'cable:east1-a'}, {wait: '2min'}];
	t.is(await statusOf(guessed, cable, {stallMax: '45s'}), 'pass');
	const share = arrayDesign({protocol: 'nfs', wiring: 'one-subnet'}).replace(
		/^ +takeover: .*\n/m,
		'',
	);
	t.is(await statusOf(share, controller, {stallMax: '2min'}), 'unknown');
	t.is(await statusOf(share, controller, {stallMax: '5min'}), 'pass');
});

test('a quick return under sanlock needs fixed host names', async t => {
	const design = (keys: string): string => `schemaVersion: 2
name: leases
servers:
  n1..3: {interfaces: {eth0: {address: 10.1.0.$n/24}}}
switches: {sw: {}}
cables:
  n1..3-sw: {ends: [n$n.eth0, sw]}
stack:
  preset: none
  iscsi:
    disk: {target: n3, initiators: [n1, n2], over: eth0, protection: leases, replacement_timeout: 15}
  sanlock: {hosts: {n1: 1, n2: 2}, storage: 'iscsi:disk'${keys}}
services:
  web: {server: n1, storage: 'iscsi:disk'}
`;
	const steps = [{fault: 'node-kill', target: 'node:n1', id: 'cut'}, {wait: '20s'}, {heal: 'cut'}];
	const back = (within: string) => ({services: 'running', within});
	t.is(await statusOf(design(''), steps, back('100s')), 'unknown');
	t.is(await statusOf(design(''), steps, back('5min')), 'pass');
	t.is(await statusOf(design(', fixedHostNames: true'), steps, back('100s')), 'pass');
});

test('a migration’s deadline needs the guest’s memory, and room for a busy guest', async t => {
	const design = storedGuests('nfs').replace('8GiB', '100GiB');
	const steps = [{fault: 'node-maintenance', target: 'node:n1'}];
	const moved = (within: string) => ({services: {vm1: ['n2', 'n3']}, within});
	// 100 GiB take about 90 s at 10 Gbit/s.
	t.is(await statusOf(design, steps, moved('150s')), 'unknown');
	t.is(await statusOf(design, steps, moved('5min')), 'pass');
	t.is(await statusOf(design.replace(/ +memory: .*\n/, ''), steps, moved('5min')), 'unknown');
});

test('an NVMe/TCP path that was down for long returns only if hosts keep trying', async t => {
	const design = arrayDesign({protocol: 'nvme'});
	const steps = [
		{fault: 'switch-down', target: 'switch:san-a', id: 'first'},
		{wait: '11min'},
		{heal: 'first'},
		{wait: '1min'},
		{fault: 'switch-down', target: 'switch:san-b'},
		{wait: '1min'},
	];
	const retried = design.replace(/^( +)protection: .*\n/m, '$&$1keepsTrying: true\n');
	t.is(await statusOf(design, steps, {storage: 'usable'}), 'fail');
	t.is(await statusOf(retried, steps, {storage: 'usable'}), 'pass');
});

test('a limit after a power cut leaves room for a boot that the design does not state', async t => {
	const design = storedGuests('nfs').replace('serverBoot: 2min, ', '');
	const cut = (target: string) => [
		{fault: 'node-kill', target, id: 'cut'},
		{wait: '20s'},
		{heal: 'cut'},
	];
	const quorate = (within: string) => ({quorate: 'members', within});
	t.is(await statusOf(design, cut('members'), quorate('1min')), 'unknown');
	t.is(await statusOf(design, cut('members'), quorate('2min')), 'pass');
	t.is(await statusOf(design, cut('members'), {withoutQuorumMax: '1min'}), 'unknown');
	t.is(await statusOf(design, cut('node:n1'), quorate('15s')), 'unknown');
	t.is(await statusOf(design, cut('node:n1'), quorate('1min')), 'pass');
});

test('the second switch of a pair may restart only after the slowest delay of the first', async t => {
	const guessed = pairWithOrphans('mlag: core, keepalive: true');
	const stated = pairWithOrphans('mlag: core, keepalive: true, initDelay: 3min');
	const upgrade = (wait: string) => [
		{fault: 'switch-down', target: 'switch:sw1', id: 'first'},
		{wait: '1min'},
		{heal: 'first'},
		{wait: 'formed'},
		{wait},
		{fault: 'switch-down', target: 'switch:sw2'},
	];
	const quorate = {quorate: 'members'};
	t.is(await statusOf(guessed, upgrade('4min'), quorate), 'unknown');
	t.is(await statusOf(guessed, upgrade('6min'), quorate), 'pass');
	t.is(await statusOf(guessed, upgrade('settled'), quorate), 'pass');
	t.is(await statusOf(stated, upgrade('4min'), quorate), 'pass');
});

test('a return through an RSTP port needs its delay, or room for 30 s', async t => {
	const guessed = storedGuests('nfs').replace('ring-sw: {}', 'ring-sw: {spanningTree: rstp}');
	const stated = guessed.replace('times: {', 'times: {edgePort: 0s, ');
	const cut = (wait: string) => [
		{fault: 'cable-cut', target: 'cable:n1-ring', mode: 'no-carrier', id: 'cut'},
		{wait},
		{heal: 'cut'},
	];
	const back = (within: string) => ({quorate: 'members', within});
	t.is(await statusOf(guessed, cut('10s'), back('20s')), 'unknown');
	t.is(await statusOf(guessed, cut('10s'), back('1min')), 'pass');
	t.is(await statusOf(stated, cut('10s'), back('20s')), 'pass');
	t.is(await statusOf(guessed, cut('10s'), {reset: 'none'}), 'pass');
	t.is(await statusOf(guessed, cut('35s'), {reset: 'none'}), 'unknown');
	t.is(await statusOf(stated, cut('35s'), {reset: 'none'}), 'pass');
});

test('a deadline has no answer if a node is back before tinc has missed it', async t => {
	const design = `schemaVersion: 2
name: mesh
times: {serverBoot: 20s}
servers:
  n1..3: {interfaces: {eth0: {address: 10.1.0.$n/24}}}
switches: {sw: {}}
cables:
  n1..3-sw: {ends: [n$n.eth0, sw]}
overlays:
  vpn: {kind: tinc, members: [n1..3], subnet: 10.9.0.0/24, addresses: {n1: 10.9.0.1, n2: 10.9.0.2, n3: 10.9.0.3}}
stack: {preset: corosync-3, corosync: {links: [{over: vpn}]}}
`;
	const off = (wait: string) => [
		{fault: 'node-kill', target: 'n1', id: 'off'},
		{wait},
		{heal: 'off'},
	];
	const back = {quorate: 'members', within: '4min'};
	t.is(await statusOf(design, off('10s'), back), 'unknown');
	t.is(await statusOf(design, off('2min'), back), 'pass');
});

test('a limit on stalls below half a second has no answer once a fault comes near the storage', async t => {
	const design = storedGuests('nfs');
	const blip = (cable: string) => [{fault: 'cable-cut', target: `cable:${cable}`, for: '100ms'}];
	t.is(await statusOf(design, blip('n1-st'), {stallMax: '400ms'}), 'unknown');
	t.is(await statusOf(design, blip('n1-st'), {stallMax: '2s'}), 'pass');
	t.is(await statusOf(design, blip('n1-lan'), {stallMax: '400ms'}), 'pass');
});
