/** A design that got clearly slower is worse than its baseline, even where every check keeps its answer. */
import test from 'ava';
import {decideByBaseline} from '../../../src/app/compare/baseline.ts';
import {check} from '../../../src/app/index.ts';
import type {Result} from '../../../src/judge/scoring/result.types.ts';

/** Each figure is the round trip of a corosync link. */
function judged(...rttsMs: readonly number[]) {
	const perLink = (write: (link: number, rttMs: number) => string) =>
		rttsMs.map((rttMs, link) => write(link, rttMs)).join(', ');
	return check(`
schemaVersion: 1
name: links
servers: {n1..3: {interfaces: {${perLink(link => `eth${link}: {address: 10.${link}.0.$n/24}`)}}}}
switches: {${perLink(link => `s${link}: {}`)}}
cables: {${perLink((link, rttMs) => `n1..3-${link}: {ends: [n$n.eth${link}, s${link}], rate: 10Gbit, oneWayDelay: ${rttMs / 4}ms}`)}}
stack: {preset: proxmox-ve-9, corosync: {links: [${perLink(link => `{over: eth${link}}`)}]}}
requirements: {purpose: home}`).result;
}

const worse = (baseline: Result, result: Result) =>
	decideByBaseline({result}, {baseline})
		.blockers.filter(({status}) => status === 'fail')
		.map(({id}) => id);

test('a round trip that grows clearly beyond 2 ms is worse, and is reported once', t => {
	t.deepEqual(worse(judged(2.1), judged(4.8)), ['answer:latency']);
	t.deepEqual(worse(judged(1), judged(4.8)), ['answer:latency']);
	t.deepEqual(worse(judged(2.1), judged(8)), ['ring-latency']);
});

test('a small step, growth below 2 ms and a faster design are not', t => {
	t.deepEqual(worse(judged(2.1), judged(2.4)), []);
	t.deepEqual(worse(judged(0.4), judged(1.6)), []);
	t.deepEqual(worse(judged(4.8), judged(2.1)), []);
});

test('a spare link that goes beyond the limit, or far further beyond it, is worse', t => {
	t.deepEqual(worse(judged(0.4, 0.4), judged(0.4, 40)), ['spare-links']);
	t.deepEqual(worse(judged(0.4, 4.8), judged(0.4, 5.2)), ['spare-links']);
	t.deepEqual(worse(judged(0.4, 8), judged(0.4, 40)), ['spare-links']);
});

test('a spare link that is new, as slow as before or within the limit is not', t => {
	t.deepEqual(worse(judged(0.4), judged(0.4, 40)), []);
	t.deepEqual(worse(judged(0.4, 40), judged(0.4, 40)), []);
	t.deepEqual(worse(judged(0.4, 0.4), judged(0.4, 4)), []);
});

test('what a lab adds to the design’s delays is no regression', t => {
	const baseline = judged(2.1);
	const {latency} = baseline;
	t.truthy(latency);
	const noise = {
		kind: 'run',
		title: 'noise',
		basis: 'lab',
		lowMs: 2,
		typicalMs: 2,
		highMs: 2,
	} as const;
	const noisy = latency && {
		...latency,
		lowMs: 4.1,
		typicalMs: 4.1,
		highMs: 4.1,
		parts: [...latency.parts, noise],
	};
	t.deepEqual(worse(baseline, {...baseline, ...(noisy && {latency: noisy})}), []);
});
