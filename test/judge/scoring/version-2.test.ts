/** What `schemaVersion: 2` changes in a design: idle round trips have to be below 2 ms, and nothing else. */
import {readdirSync, readFileSync} from 'node:fs';
import test from 'ava';
import {loadNetwork} from '../../../src/app/design/load-network.ts';
import {prove} from '../../../src/app/prove/prove.ts';
import {listOpenFindings} from '../../../src/judge/scoring/findings/read.ts';
import {judge} from '../../../src/judge/scoring/judge.ts';
import {withRttGate} from '../../../src/model/network/rtt-gate.ts';
import {allRttLimitsIn, rttLimitsIn} from '../../../src/model/network/stored-requirements.ts';

const apart = (rttMs: number, {requirements = '', spareMs = 0.4, preset = 'proxmox-ve-9'} = {}) => `
schemaVersion: 2
name: apart
servers: {n1..3: {interfaces: {eth0: {address: 10.1.0.$n/24}, eth1: {address: 10.2.0.$n/24}}}}
switches: {sa: {}, sb: {}}
cables:
  n1..3-a: {ends: [n$n.eth0, sa], rate: 10Gbit, oneWayDelay: ${rttMs / 4}ms}
  n1..3-b: {ends: [n$n.eth1, sb], rate: 10Gbit, oneWayDelay: ${spareMs / 4}ms}
stack: {preset: ${preset}, corosync: {links: [{over: eth0}, {over: eth1}]}}
requirements: {purpose: home, ${requirements}}`;

const rented = (place: string) => `
schemaVersion: 2
name: rented
sites: {near: {place: "Falkenstein, Saxony"}, far: {place: "${place}"}}
providers: {private: {preset: hetzner-vswitch}}
servers:
  n1..2: {site: near, interfaces: {eth0: {address: 10.1.0.$n/24, mtu: 1400}}}
  n3: {site: far, interfaces: {eth0: {address: 10.1.0.3/24, mtu: 1400}}}
uplinks: {n1..3-up: {from: n$n.eth0, to: private, rate: 1Gbit}}
stack: {preset: proxmox-ve-9, corosync: {links: [{over: eth0}]}}
requirements: {purpose: home}`;

const forecast = (text: string) => judge({network: loadNetwork(text, 'design.yaml'), runs: []});

const inVersion = (version: number, text: string) =>
	text.replace(/^schemaVersion: \d/m, `schemaVersion: ${version}`);

const latencyIn = (text: string) =>
	listOpenFindings(forecast(text)).find(({id}) => id === 'ring-latency');

test('a miss is not ready in version 2, on every platform, and does not block in version 1', t => {
	for (const preset of ['proxmox-ve-9', 'corosync-3']) {
		t.is(latencyIn(apart(1.9, {preset})), undefined);
		for (const rttMs of [2, 2.8, 8]) {
			const text = apart(rttMs, {preset});
			t.is(forecast(text).verdict, 'not-ready');
			t.is(latencyIn(text)?.state, 'blocks');
			t.not(forecast(inVersion(1, text)).verdict, 'not-ready');
		}
	}
});

test('an estimate that only typically misses is inconclusive, and asks for a ping', async t => {
	const {result} = await prove(rented('Nuremberg'));
	t.is(result.verdict, 'inconclusive');
	t.like(result.nextSteps[0], {need: 'needed', kind: 'question', findings: ['ring-latency']});
	t.regex(result.nextSteps[0]?.text ?? '', /ringproof ping/);
	t.is(forecast(rented('Helsinki')).verdict, 'not-ready');
});

test('a stated profile or limit replaces the default, and another line does not', t => {
	for (const requirements of ['profile: pve-current', 'maxRtt: 4ms', 'lines: ["rtt: p50 < 4ms"]']) {
		const text = apart(2.8, {requirements});
		t.not(forecast(text).verdict, 'not-ready');
		t.deepEqual(forecast(text), forecast(inVersion(1, text)));
	}
	const network = withRttGate(loadNetwork(apart(2.8), 'design.yaml'), 4);
	t.not(judge({network, runs: []}).verdict, 'not-ready');
	t.is(forecast(apart(2.8, {requirements: 'lines: ["loss: ratio < 1%"]'})).verdict, 'not-ready');
});

test('the line that a blocked design is advised to write lifts the block', t => {
	const lines = [2.8, 8, 30].map(rttMs => {
		const offered = latencyIn(apart(rttMs))?.toAccept;
		if (offered !== undefined) {
			const requirements = JSON.stringify(offered).slice(1, -1);
			t.not(forecast(apart(rttMs, {requirements})).verdict, 'not-ready');
		}
		return offered;
	});
	t.deepEqual(lines, [{lines: ['rtt: p99 < 2.9ms']}, {profile: 'pve-current'}, undefined]);
});

test('a slow spare link does not block', t => {
	t.not(forecast(apart(0.4, {spareMs: 3})).verdict, 'not-ready');
});

test('a result lists the default, which is no limit for load', async t => {
	const {result} = await prove(apart(0.4));
	t.is(result.answers.latency?.limitMs, 2);
	t.deepEqual(
		[allRttLimitsIn(result), rttLimitsIn(result)].map(limits => limits.map(({value}) => value)),
		[[2, 5], [5]],
	);
});

test('the version changes no check of a shipped design but that of idle round trips (long)', t => {
	for (const file of readdirSync('topology/gallery')) {
		const text = readFileSync(`topology/gallery/${file}`, 'utf8').replace(/^ +profile: .*\n/m, '');
		const [first, second] = [1, 2].map(version =>
			forecast(inVersion(version, text)).checks.filter(({id}) => id !== 'ring-latency'),
		);
		t.deepEqual(second, first, file);
	}
});
