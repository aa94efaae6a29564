import test from 'ava';
import type {Network} from '../../../src/model/network/network.types.ts';
import {guestFates} from '../../../src/model/workload/placement.ts';
import {ruleConflicts} from '../../../src/model/workload/rule-conflicts.ts';
import {outcome} from '../../_support/judged.ts';
import {networkOf} from '../../_support/networks.ts';
import {CEPH, lanCluster} from './_support/guest-designs.ts';
import {rowOf, simulate} from './_support/rows.ts';

const ha = (name: string, node: number, keys = ''): string =>
	`${name}: {server: pve${node}, highlyAvailable: true, storage: ceph, ${keys}}`;

/** Three nodes with one OSD each, and so much memory in GiB. */
function design(services: readonly string[], memory: readonly number[] = []): string {
	return memory.reduce(
		(text, size, index) =>
			text.replace(
				`pve${index + 1}: {role`,
				`pve${index + 1}: {resources: {cpuCores: 1, memory: ${size}GiB}, role`,
			),
		lanCluster({nodes: 3, others: {}, storage: CEPH, services}),
	);
}

/** By guest of pve1: its node once that has failed, or why it has none. */
function forecast(network: Network): Record<string, string> {
	const fates = guestFates(network, {
		isUp: node => node !== 'pve1',
		isQuorate: () => true,
		isFenced: () => true,
		canUse: () => true,
	});
	return Object.fromEntries(
		[...fates].map(([{name}, {target}]) => [
			name,
			target.kind === 'node' ? target.node : target.kind,
		]),
	);
}

const LOOSE = 'group: [pve1, pve2], strict: false';
const UNMANAGED = design([ha('a', 1), 'x: {server: pve2}']);

const CASES: readonly (readonly [string, string, Record<string, string>])[] = [
	[
		'guests go where fewest are',
		design([ha('a', 1), ha('b', 1), ha('x', 2)]),
		{a: 'pve3', b: 'pve2'},
	],
	['guests outside HA are load in version 9', UNMANAGED, {a: 'pve3'}],
	['guests outside HA are no load in version 8', UNMANAGED.replace('ve-9', 've-8'), {a: 'pve2'}],
	[
		'a lower priority is not tried',
		design([ha('a', 1, LOOSE), ha('x', 2, 'apartFrom: [a]')]),
		{a: 'kept-apart'},
	],
	[
		'partners share a node rule',
		design([ha('a', 1), ha('b', 1, 'togetherWith: [a], group: [pve1, pve3]')]),
		{a: 'pve3', b: 'pve3'},
	],
	[
		'partners share whom they avoid',
		design([ha('a', 1), ha('b', 1, 'togetherWith: [a], apartFrom: [x]'), ha('x', 2), ha('y', 3)]),
		{a: 'pve3', b: 'pve3'},
	],
	[
		'a guest larger than its new node is relocated',
		design([ha('a', 1, 'memory: 32GiB')], [64, 16, 64]),
		{a: 'pve3'},
	],
];

for (const [title, text, expected] of CASES) {
	test(`${title}, forecast and simulated`, async t => {
		const network = networkOf(text);
		t.deepEqual(forecast(network), expected);
		const [run] = await simulate(network, 'node-crash:pve1');
		const starts = run?.events.flatMap(event =>
			event.kind === 'holder' && event.held && event.node !== 'pve1' ? event : [],
		);
		for (const [name, node] of Object.entries(expected)) {
			t.is(starts?.findLast(({of}) => of === `service:${name}`)?.node ?? 'kept-apart', node);
		}
	});
}

test('memory is judged on the node that the manager picks, less the host’s, the monitor’s and the OSD’s', t => {
	const status = (size: number, memory: readonly number[]) =>
		rowOf(networkOf(design([ha('a', 1, `memory: ${size}GiB`)], memory)), 'server:pve1')?.status;
	t.is(status(32 - 4 - 3, [64, 32, 64]), 'survived');
	t.is(status(32 - 4 - 2, [64, 32, 64]), 'violated');
	t.is(status(32 - 4 - 2, [64, 64, 32]), 'survived');
});

test('memory that is not stated is unknown, and too much for the guest’s own node fails', t => {
	const network = (memory: readonly number[]) =>
		networkOf(design([ha('a', 1, 'memory: 30GiB')], memory));
	t.is(rowOf(network([64]), 'server:pve1')?.status, 'survived');
	t.is(outcome('guests-fit-in-memory', network([64])).status, 'unknown');
	t.is(outcome('guests-fit-in-memory', network([64, 64, 64])).status, 'pass');
	t.like(outcome('guests-fit-in-memory', network([32])), {status: 'fail', gate: false});
	t.like(outcome('guests-fit-in-memory', network([16])), {status: 'fail', gate: true});
});

test('rules that Proxmox VE refuses are named by their kind', t => {
	const first = (...services: string[]) => ruleConflicts(networkOf(design(services)))?.[0]?.kind;
	const apart = [ha('a', 1, LOOSE), ha('b', 2, 'apartFrom: [a]')];
	t.is(first(...apart), undefined);
	t.is(ruleConflicts(networkOf(design(apart).replace('ve-9', 've-8')))?.[0]?.kind, 'unsupported');
	t.is(first(ha('a', 1, 'failback: true'), ha('b', 2, 'apartFrom: [a]')), 'priorities');
	t.is(
		first(
			ha('a', 1),
			ha('b', 1, 'togetherWith: [a]'),
			ha('c', 1, 'togetherWith: [b], apartFrom: [a]'),
		),
		'together-and-apart',
	);
	t.is(
		first(ha('a', 1, LOOSE), ha('b', 1, 'togetherWith: [a], group: [pve1, pve3]')),
		'different-node-rules',
	);
	t.is(
		first(...apart, ha('c', 3, 'apartFrom: [a, b]'), ha('d', 3, 'apartFrom: [a, b, c]')),
		'too-few-nodes',
	);
	t.is(first(ha('a', 1), ha('b', 1, 'apartFrom: [a]')), 'misplaced');
});
