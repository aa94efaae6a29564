/** Each design is held against those that differ from it by one edit: another spelling changes nothing, and a worse cable never helps. */
import test from 'ava';
import {createPrng} from '../../src/core/prng.ts';
import type {Result} from '../../src/judge/scoring/result.types.ts';
import type {DesignSpec} from '../../src/model/design/design.types.ts';
import {specOf} from '../../src/model/design/load-design.ts';
import {realisticDesign} from '../_support/realistic/design.ts';
import {withoutAdvice} from '../_support/without-advice.ts';
import {DRAWS} from './_draws.ts';

type Cables = NonNullable<DesignSpec['cables']>;

/** Three rooms with a demanded limit. Two have a spare line, whose delay and jitter lie around that limit. */
function withSpareLines(seed: number): string {
	const prng = createPrng(seed, 'spare lines');
	const line = (): string => {
		const delayMs = 0.1 + prng.next();
		return `oneWayDelay: ${delayMs.toFixed(2)}ms, jitter: ${(0.9 * delayMs * prng.next()).toFixed(2)}ms`;
	};
	return `schemaVersion: 2
name: spares
servers:
  n1..3: {interfaces: {eth0: {address: 10.0.0.$n/24}}}
switches: {room1..3: {spanningTree: rstp}}
cables:
  n1..3-lan: {ends: [n$n.eth0, room$n], oneWayDelay: 0.01ms}
  fibre2..3: {ends: [room1, room$n], rate: 10Gbit, oneWayDelay: 0.02ms}
  spare2: {ends: [room1, room2], rate: 1Gbit, ${line()}}
  spare3: {ends: [room1, room3], rate: 1Gbit, ${line()}}
stack: {preset: corosync-3, corosync: {links: [{over: eth0}]}}
requirements: {purpose: none, maxRtt: 2ms}
`;
}

const judgeWith = (spec: DesignSpec, cables: Cables): Result =>
	withoutAdvice(JSON.stringify({...spec, cables}));

const marksOf = ({answers}: Result) =>
	[answers.latency, answers.quorum, answers.guests].map(answer => answer?.mark);

const summaryOf = (result: Result) => [result.verdict, result.score, marksOf(result)];

function isBetter(before: Result, after: Result): boolean {
	const gainsTick = marksOf(after).some(
		(mark, index) => mark === 'pass' && marksOf(before)[index] !== 'pass',
	);
	return gainsTick || (before.verdict === 'not-ready' && after.verdict !== 'not-ready');
}

/** The last two cables, each slower and each with as much jitter as it can have. */
const listWorseCables = (cables: Cables): readonly Cables[] =>
	Object.entries(cables)
		.slice(-2)
		.flatMap(([name, cable]) => {
			const delayMs = Number.parseFloat(cable.oneWayDelay ?? '0.1ms');
			const changes = [
				{oneWayDelay: `${(delayMs + 0.4).toFixed(2)}ms`},
				{oneWayDelay: `${delayMs}ms`, jitter: `${delayMs}ms`},
			];
			return changes.map(change => ({...cables, [name]: {...cable, ...change}}));
		});

const designs = Array.from({length: DRAWS}, (_, index) => 901 + index).flatMap(seed => [
	[`the rooms of seed ${seed}`, withSpareLines(seed)] as const,
	...(seed % 2 === 0 ? [[`design ${seed}`, realisticDesign(seed, {nodes: 3})] as const] : []),
]);

for (const [title, text] of designs) {
	test(`${title}: another spelling changes nothing, and a worse cable never helps`, t => {
		const spec = specOf(text);
		const {cables = {}} = spec;
		const before = judgeWith(spec, cables);
		const entries = Object.entries(cables);
		const swapped = entries.map(
			([name, cable]) => [name, {...cable, ends: cable.ends.toReversed()}] as const,
		);
		for (const same of [entries.toReversed(), swapped]) {
			const spelling = Object.fromEntries(same) as Cables;
			t.deepEqual(summaryOf(judgeWith(spec, spelling)), summaryOf(before));
		}
		for (const worse of listWorseCables(cables)) {
			t.false(isBetter(before, judgeWith(spec, worse)), JSON.stringify(worse));
		}
	});
}
