/** A round trip is the way there plus the way back. */
import test from 'ava';
import {createPrng} from '../../../src/core/prng.ts';
import {
	detourBudgets,
	storageDetourBudgets,
} from '../../../src/judge/checks/latency/_round-trips.ts';
import {outcome} from '../../_support/judged.ts';
import {networkOf} from '../../_support/networks.ts';
import {tells} from '../../_support/tells.ts';
import {withoutAdvice} from '../../_support/without-advice.ts';

type Line = {
	readonly name: string;
	readonly ends: readonly [string, string];
	readonly rate: string;
	readonly delaysMs: readonly [number, number];
};

const line = (name: string, ends: Line['ends'], delaysMs: Line['delaysMs']): Line => ({
	name,
	ends,
	rate: name.startsWith('spare') ? '1Gbit' : '10Gbit',
	delaysMs,
});

/** Three rooms with a node each, and a NAS in the fourth. Each has a fibre and a spare line to the first. */
const linesOf = (spareMs: (room: number) => Line['delaysMs']): readonly Line[] => [
	...[1, 2, 3, 4].map(room => line(`lan${room}`, [`n${room}.eth0`, `room${room}`], [0.01, 0.01])),
	...[2, 3, 4].flatMap(room => [
		line(`fibre${room}`, ['room1', `room${room}`], [0.02, 0.02]),
		line(`spare${room}`, ['room1', `room${room}`], spareMs(room)),
	]),
];

const cableText = ({name, ends, rate, delaysMs: [there, back]}: Line): string =>
	`  ${name}: {ends: [${ends.join(', ')}], rate: ${rate}, oneWayDelay: ${there}ms, reverse: {oneWayDelay: ${back}ms}}`;

const designOf = (lines: readonly Line[]): string => `
schemaVersion: 2
name: rooms
servers:
  n1..3: {interfaces: {eth0: {address: 10.0.0.$n/24}}}
  n4: {role: bystander, interfaces: {eth0: {address: 10.0.0.4/24}}}
switches: {room1..4: {spanningTree: rstp}}
cables:
${lines.map(cableText).join('\n')}
stack:
  preset: corosync-3
  corosync: {links: [{over: eth0}]}
  nfs: {share: {server: n4, clients: [n1, n2, n3], over: eth0}}
requirements: {purpose: none, maxRtt: 2ms}
`;

test('a slow way back from the NAS misses a mandatory limit', t => {
	const design = designOf(linesOf(() => [0.1, 8])).replace(/corosync-3\n.*/, 'none');
	const {status, gate, reason} = outcome('figures-after-failure', networkOf(design));
	t.like({status, gate}, {status: 'fail', gate: true});
	tells(t, reason, ['fibre', 'share', '8.18 ms']);
});

test('a slow direction is not counted twice', t => {
	const design = designOf(linesOf(room => [room === 2 ? 1.2 : 0.1, 0.1]));
	const {status, values} = outcome('figures-after-failure', networkOf(design));
	t.is(status, 'pass');
	// Both directions of the spare line, of one fibre and of two nodes' cables.
	t.is(values['ringRttMsMax'], 1.38);
});

const DELAYS_MS = [0.02, 0.1, 0.5, 0.9, 1.3, 1.8, 8];

/** What is said about latency: the answer, every check of it, and each detour's round trip. */
function readLatency(lines: readonly Line[]) {
	const design = designOf(lines);
	const {verdict, answers, checks} = withoutAdvice(design);
	const network = networkOf(design);
	return {
		verdict,
		answer: answers.latency,
		checks: checks
			.filter(({category}) => category === 'latency')
			.map(({id, status, gate}) => ({id, status, gate})),
		detoursMs: [...detourBudgets(network), ...storageDetourBudgets(network)].map(({rttMs}) =>
			rttMs.toFixed(6),
		),
	};
}

for (const seed of [1, 2, 3, 4, 5, 6, 7, 8]) {
	test(`reversing a cable's ends changes no round trip, in design ${seed}`, t => {
		const prng = createPrng(seed);
		const drawMs = (): number => DELAYS_MS[prng.below(DELAYS_MS.length)] ?? 0;
		const lines = linesOf(() => [drawMs(), drawMs()]);
		const expected = readLatency(lines);
		t.true(expected.detoursMs.length > 0);
		for (const {
			name,
			ends: [a, b],
		} of lines.filter(({rate}) => rate === '1Gbit')) {
			const reversed = lines.map((other): Line =>
				other.name === name ? {...other, ends: [b, a]} : other,
			);
			t.deepEqual(readLatency(reversed), expected, name);
		}
	});
}
