import test from 'ava';
import {deviceId} from '../../../src/core/ids.ts';
import {busySigns} from '../../../src/engines/interface/busyness.ts';
import type {Happening, HistoryEvent} from '../../../src/engines/interface/history.types.ts';
import {shippedNetwork} from '../../_support/networks.ts';

// Token 1000 and two members: the effective token is 1000 ms.
const network = shippedNetwork('openvpn-two-node');

type Notes = Readonly<Record<string, Readonly<Record<string, number | string>>>>;

/** A history of nothing but what the lab says about itself. */
function signsOf(notes: Notes, evidence: 'measured' | 'simulated' = 'measured') {
	const events = Object.entries(notes).map(([topic, values], seq): HistoryEvent => ({
		seq,
		atMs: seq,
		kind: 'note',
		topic,
		text: topic,
		values,
	}));
	return busySigns(network, {evidence, events});
}

/** As the lab wrote them on a machine whose two cores had eight other processes each. */
const BUSY: Notes = {
	'panel-lateness': {cable: 'a-b', frames: 900, p50Us: 30, p99Us: 2400, maxUs: 61_000},
	'machine-load': {waitingRatio: 0.98, load: 17},
};
const QUIET: Notes = {
	'panel-lateness': {cable: 'a-b', frames: 900, p50Us: 12, p99Us: 110, maxUs: 1200},
	'machine-load': {waitingRatio: 0.2, load: 0.4},
};

test('late frames and waiting processes spoil times, each with its figure and its limit', t => {
	const signs = signsOf(BUSY);
	t.deepEqual(
		signs.map(({spoils}) => spoils),
		['times', 'times'],
	);
	t.regex(signs[0]?.text ?? '', /more than 2\.4 ms late \(limit 500 µs\)/);
	t.regex(signs[1]?.text ?? '', /for 98 % of the time .* \(limit 50 %\)/);
});

test('a quiet machine shows no sign, and neither does a simulated one', t => {
	t.deepEqual(signsOf(QUIET), []);
	t.deepEqual(signsOf({}), []);
	t.deepEqual(signsOf(BUSY, 'simulated'), []);
});

test('a frame that was late by half a token, or a corosync that did not run, spoils what the cluster did', t => {
	const late = (maxUs: number): readonly string[] =>
		signsOf({'panel-lateness': {p99Us: 100, maxUs}}).map(({spoils}) => spoils);
	t.deepEqual(late(499_000), []);
	t.deepEqual(late(501_000), ['behaviour']);
	const [stall] = signsOf({'scheduler-stall': {node: 'serveur2', stallMs: 1234}});
	t.deepEqual(stall, {spoils: 'behaviour', text: 'corosync on serveur2 did not run for 1.23 s'});
});

test('where the kernel does not tell who waited, more processes than processors are a sign', t => {
	const loaded = (load: number): number => signsOf({'machine-load': {load, processors: 2}}).length;
	t.is(loaded(1.9), 0);
	t.is(loaded(2.1), 1);
});

test('probes that left late spoil times before one round trip in a hundred can be slow by it', t => {
	const signsWith = (lateRatio: number) =>
		signsOf({...QUIET, 'probe-lateness': {probes: 10_000, lateRatio}});
	t.deepEqual(signsWith(0.0019), []);
	const [late] = signsWith(0.031);
	t.is(late?.spoils, 'times');
	t.regex(late?.text ?? '', /^3\.1 % of the probes left .* \(limit 0\.2 %\)$/);
});

test('beside the lab’s own bulk traffic only late frames count, at the scale of the round trips', t => {
	const signsAt = (slowdown: number) => signsOf({...BUSY, 'load-scale': {factor: 48, slowdown}});
	t.deepEqual(signsAt(6), []);
	t.deepEqual(
		signsAt(2).map(({text}) => text.replace(/.* more than /, '')),
		['2.4 ms late (limit 1 ms)'],
	);
});

test('whatever happened while the host starved ordinary processes may be the host’s doing', t => {
	const spoils = (values: Record<string, number>): boolean =>
		signsOf({'machine-load': {processors: 2, ...values}}).some(sign => sign.spoils === 'behaviour');
	t.true(spoils({load: 87, stallMs: 0}));
	t.true(spoils({load: 9, loadMax: 87, stallMs: 0}), 'the load fell before the scenario ended');
	t.true(spoils({load: 3, stallMs: 2500}));
	t.true(spoils({load: 1, stallMs: 0, pausedMs: 5000}), 'the overload guard needs no stall');
	t.false(spoils({load: 6, stallMs: 200}), 'a host that is merely busy');
});

test('a switch that lost its real time spoils the round trips, although panel and probes are punctual', t => {
	const signs = signsOf({...QUIET, 'real-time-lost': {node: 'sw1'}});
	t.deepEqual(
		signs.map(({spoils}) => spoils),
		['times'],
	);
});

test('a delay that no cable explains is a queue only if a user’s container was there before it', t => {
	const cables = {p50Ms: 0.2, p95Ms: 0.2, p99Ms: 0.2, maxMs: 0.2};
	const beyondCables = {p50Ms: 0, p99Ms: 7.8, isCertain: false};
	const slowMotion = {factor: 20, labMs: 0.1, tunnelMs: 0, atLeast: cables, beyondCables};
	const figures = {...cables, sent: 200, received: 200, minMs: 0.2, p99Ms: 8, maxMs: 8};
	const pairs = [{from: deviceId('serveur1'), to: deviceId('serveur2'), ...figures, slowMotion}];
	const probe: Happening = {kind: 'probe', result: {kind: 'rtt', path: 'underlay', pairs}};
	const attached: Happening = {kind: 'note', topic: 'container', text: '', values: {}};
	const spoiledBy = (...happenings: readonly Happening[]) => {
		const events = happenings.map((happening, seq) => ({seq, atMs: seq, ...happening}));
		return busySigns(network, {evidence: 'measured', events}).map(({spoils}) => spoils);
	};
	t.deepEqual(spoiledBy(probe), ['times']);
	t.deepEqual(spoiledBy(probe, attached), ['times']);
	t.deepEqual(spoiledBy(attached, probe), []);
});
