/** What the summary says of round trips that a live lab took. */
import test from 'ava';
import {check} from '../../src/app/check/check.ts';
import type {RttPair} from '../../src/engines/interface/probe.types.ts';
import {judge} from '../../src/judge/scoring/judge.ts';
import {listProbeRows} from '../../src/report/latency.ts';
import {latencyAnswer} from '../_support/answers.ts';
import {ran} from '../_support/history.ts';
import {rentedWithDelays, shippedText} from '../_support/networks.ts';
import {tells} from '../_support/tells.ts';

const {result, network} = check(rentedWithDelays());

function summaryOf(figures: Partial<RttPair>) {
	const runs = [
		ran('steady-state', history => {
			history.at(0).rtt('serveur1', 'serveur2', figures);
			history.at(1).panelLate(9000);
		}),
	];
	const judgement = judge({network, runs});
	const answer = latencyAnswer({...result, ...judgement});
	return {answer, latency: judgement.latency, rows: listProbeRows(network, runs)};
}

test('a round trip in the lab is not called measured, and what the lab saw beyond the design is a part of its own', t => {
	const atLeast = {p50Ms: 1.65, p95Ms: 1.65, p99Ms: 1.68, maxMs: 1.68};
	const {answer, rows, latency} = summaryOf({
		minMs: 1.65,
		p50Ms: 1.66,
		p99Ms: 1.7,
		slowMotion: {factor: 50, labMs: 0.4, tunnelMs: 0.2, atLeast},
	});
	tells(t, answer.text, ['1.7 ms', 'stated', 'The lab saw more delay']);
	t.notRegex(JSON.stringify(answer), /measured/);
	t.false(latency?.isMeasuredOnHardware);
	// The design has four cables of 0.25 ms with 0.02 ms of jitter, and a tunnel of 0.2 ms.
	t.like(latency?.parts.at(-1), {basis: 'lab', lowMs: 0.42});
	t.is(rows.length, 1);
});

test('a figure that the host has skewed is stated nowhere', t => {
	const {answer, rows} = summaryOf({p50Ms: 1.3, p99Ms: 4.56, maxMs: 9});
	t.is(answer.tone, 'unknown');
	t.notRegex(JSON.stringify(answer), /4\.56|not below/);
	t.regex(answer.text, /forecast/);
	t.deepEqual(rows, []);
});

test('only what the host cannot have caused comes on top of the published ranges', t => {
	const ranged = check(shippedText('tap-overlay'));
	const judged = (atLeastMs: number) => {
		const atLeast = {p50Ms: atLeastMs, p95Ms: atLeastMs, p99Ms: atLeastMs, maxMs: atLeastMs};
		const slowMotion = {factor: 50, labMs: 0.4, tunnelMs: 0.2, atLeast};
		const runs = [
			ran('steady-state', history => {
				history
					.at(0)
					.rtt('node1', 'node2', {minMs: atLeastMs, p50Ms: atLeastMs, p99Ms: 1.2, slowMotion});
			}),
		];
		const {checks, latency} = judge({network: ranged.network, runs});
		return [checks.find(({id}) => id === 'ring-latency')?.status, latency?.highMs];
	};
	// The design runs with 0.6 ms, and its range ends at 1.74 ms.
	t.deepEqual(judged(0.6), ['pass', 1.74]);
	t.deepEqual(judged(1.1), ['unknown', 2.24]);
});
