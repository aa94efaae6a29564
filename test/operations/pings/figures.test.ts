import test from 'ava';
import {COLLECTED_PINGS_MAX, measurementsOf} from '../../../src/operations/pings/entries.ts';
import {combinePingFigures} from '../../../src/operations/pings/figures.ts';
import {readPings} from '../../../src/operations/pings/output/read-pings.ts';
import {p99Bounds} from '../../../src/model/network/delays/p99.ts';
import {networkOf} from '../../_support/networks.ts';

const ranks = (length: number): number[] => Array.from({length}, (_, index) => index + 1);

const runsOf = (timesMs: readonly number[], to = '10.1.0.2') =>
	readPings(
		timesMs.map((ms, index) => `64 bytes from ${to}: icmp_seq=${index + 1} ttl=64 time=${ms} ms`),
	).runs;

/** The chance that fewer than `count` replies lie above the p99, added up reply by reply. */
function chanceOfFewer(replies: number, count: number): number {
	let chances = [1, ...Array.from({length: count - 1}, () => 0)];
	for (let reply = 0; reply < replies; reply += 1) {
		chances = chances.map((chance, above, all) => 0.99 * chance + 0.01 * (all[above - 1] ?? 0));
	}
	return chances.reduce((sum, chance) => sum + chance, 0);
}

test('each bound of the p99 is the tightest that is wrong at most once in twenty tries', t => {
	for (const replies of [299, 300, 472, 473, 1000, 2345, 10_000]) {
		const {atLeastMs, atMostMs} = p99Bounds(ranks(replies));
		const [low = 0, high = 0] = [atLeastMs, atMostMs].map(ms => replies + 1 - (ms ?? NaN));
		t.true(chanceOfFewer(replies, high) <= 0.05 && chanceOfFewer(replies, high + 1) > 0.05);
		t.true(chanceOfFewer(replies, low) >= 0.95 && chanceOfFewer(replies, low - 1) < 0.95);
	}
	t.is(p99Bounds(ranks(298)).atMostMs, null);
	const {atLeastMs, atMostMs} = p99Bounds(ranks(200_000));
	t.true(Math.abs((atLeastMs ?? 0) - 197_927) < 3 && Math.abs((atMostMs ?? 0) - 198_073) < 3);
});

test('three slow replies of 300 leave the p99 open, and are no usual round trip', t => {
	t.like(combinePingFigures(runsOf(ranks(300).map(rank => (rank % 100 === 41 ? 40 : 0.9)))), {
		medianMs: 0.9,
		p99Ms: 0.9,
		p99AtLeastMs: 0.9,
		p99AtMostMs: 40,
		slow: 3,
	});
});

test('a slow first reply by itself proves no slow path', t => {
	t.like(combinePingFigures(runsOf([3, 0.3, 0.2, 0.3])), {
		p99AtLeastMs: 0.3,
		p99AtMostMs: null,
		slow: 1,
	});
});

test('a run without any reply adds its requests as lost', t => {
	const {runs} = readPings(['6 packets transmitted, 0 received, 100% packet loss']);
	t.like(combinePingFigures([...runsOf([1, 3]), ...runs]), {sent: 8, received: 2, meanMs: 2});
});

test('of more pings than fit into a design, the best are left out', t => {
	const network = networkOf(`schemaVersion: 1
name: large
title: Many servers
servers: {n1..33: {interfaces: {eth0: {address: 10.1.0.$n/24}}}}
switches: {sw: {}}
cables: {c1..33: {ends: [n$n.eth0, sw]}}
stack: {preset: none}
`);
	const pairs = ranks(33).flatMap(from => ranks(from - 1).map(to => [from, to]));
	const sent = pairs.flatMap(([from, to], index) =>
		runsOf([index + 1], `10.1.0.${to}`).map(run => ({from: `n${from}`, run, source: ''})),
	);
	const {measurements, leftOut} = measurementsOf(network, sent);
	t.is(leftOut, pairs.length - COLLECTED_PINGS_MAX);
	t.deepEqual(
		measurements.map(({figures}) => figures.maxMs),
		ranks(pairs.length).slice(leftOut),
	);
});
