/** A node starts its guests in turns, and nodes that fail together may be recovered one after the other. */
import test from 'ava';
import {SLOWEST_FAILOVER_MS, SLOWEST_TURNS_RATIO} from '../../../src/model/cluster/ha/times.ts';
import {haGuests} from '../../../src/model/workload/ha-rules.ts';
import {ordersByNode} from '../../../src/model/workload/recovery-orders.ts';
import {durationMs, isRestart} from '../../../src/outcome/disruptions.ts';
import {HA_RESTART_MS} from '../../../src/outcome/forecast/guests.ts';
import type {Row} from '../../../src/outcome/row.schema.ts';
import {networkOf} from '../../_support/networks.ts';
import {guest, type Guests, office} from './_support/office.ts';
import {rowOf, simulate} from './_support/rows.ts';

const START_MS = 2000;

/** All guests of pve1 have to start on pve2. */
const crowd = (count: number, keys: string) =>
	networkOf(office({[`vm1..${count}`]: guest(1, 1, {group: ['pve1', 'pve2']})}) + keys);

const withWorkers = (workers: number): string => `traffic: {migration: {workers: ${workers}}}`;

const longestRestartMs = (row: Row | undefined): number =>
	Math.max(...(row?.outcome.disruptions.filter(isRestart).map(durationMs) ?? []));

test('the forecast adds a turn for each further set of guests that a node starts', t => {
	const waitMs = (count: number, keys = ''): number =>
		longestRestartMs(rowOf(crowd(count, keys), 'server:pve1')) - HA_RESTART_MS;
	t.is(waitMs(4), 0);
	t.is(waitMs(5), START_MS);
	t.is(waitMs(70, withWorkers(1)), 69 * START_MS);
	t.is(waitMs(40, 'times: {guestStart: 5s}'), 9 * 5000);
});

test('the simulator starts as many guests at a time as there are workers, and the bound grows with them', async t => {
	const network = crowd(20, withWorkers(2));
	const runs = await simulate(network, 'node-crash:pve1');
	const startsMs = (runs[0]?.events ?? []).flatMap(event =>
		event.kind === 'holder' &&
		event.held &&
		event.node === 'pve2' &&
		event.of.startsWith('service:')
			? event.atMs
			: [],
	);
	t.deepEqual(
		startsMs.map(atMs => Math.round(atMs - (startsMs[0] ?? 0))),
		Array.from({length: 20}, (_, index) => Math.floor(index / 2) * START_MS),
	);
	t.is(
		longestRestartMs(rowOf(network, 'server:pve1', runs)),
		SLOWEST_FAILOVER_MS + SLOWEST_TURNS_RATIO * 9 * START_MS,
	);
});

/** pve2 runs so many HA guests of its own, and has to start the four of pve1, whose ids come last. */
const besideRunning = (count: number, preset: string, keys = '') =>
	networkOf(
		office({
			[`own1..${count}`]: guest(2, 1, {group: ['pve2']}),
			'vm1..4': guest(1, 1, {group: ['pve1', 'pve2']}),
		}).replace('proxmox-ve-9', preset) + keys,
	);

test('the checks of the running guests may come before a start', async t => {
	const network = besideRunning(16, 'proxmox-ve-9');
	const row = rowOf(network, 'server:pve1', await simulate(network, 'node-crash:pve1'));
	t.is(longestRestartMs(row), SLOWEST_FAILOVER_MS + SLOWEST_TURNS_RATIO * 4000);
});

test('before Proxmox VE 9, the guests with the last ids on a crowded node never start', async t => {
	for (const [preset, workers, expected] of [
		['proxmox-ve-8', 1, ['vm3', 'vm4']],
		['proxmox-ve-8', 2, []],
		['proxmox-ve-9', 1, []],
	] as const) {
		const network = besideRunning(16, preset, withWorkers(workers));
		for (const runs of [[], await simulate(network, 'node-crash:pve1')]) {
			const disruptions = rowOf(network, 'server:pve1', runs)?.outcome.disruptions ?? [];
			const starved = disruptions.filter(({cause}) => cause.kind === 'no-worker');
			t.deepEqual(
				starved.flatMap(({ids}) => ids),
				[...expected],
			);
			t.true(
				starved.every(
					({toMs, evidence}) => toMs === null && (evidence === 'simulated') === runs.length > 0,
				),
			);
		}
	}
});

test('a run begins with its guests running, without turns', async t => {
	const [run] = await simulate(crowd(20, withWorkers(1)), 'node-crash:pve1');
	const startsMs = (run?.events ?? [])
		.filter(event => event.kind === 'holder' && event.held && event.of.startsWith('service:'))
		.slice(0, 20)
		.map(({atMs}) => atMs);
	t.is(startsMs.length, 20);
	t.true(Math.max(...startsMs) - Math.min(...startsMs) < 19 * START_MS);
});

const NODES = [1, 2, 3, 4, 5];

function rackRow(guests: Guests, gib: number): Row | undefined {
	const text = office(guests, {gib, nodes: NODES})
		.replace(', pve4: 1, pve5: 1', '')
		.replace('purpose: company-ha', '$&, survive: {shared: restart}');
	const network = networkOf(`${text}sharedRisks: {rack: {devices: [pve4, pve5]}}`);
	return rowOf(network, 'shared-risk:rack');
}

const causesOf = (row: Row | undefined): readonly string[] =>
	row?.outcome.disruptions.flatMap(({subject, toMs, cause}) =>
		subject === 'guest' && toMs === null ? cause.kind : [],
	) ?? [];

test('two large guests land on one node if their nodes are recovered apart', t => {
	// By VMID the large ones go to pve1 and pve2. Node by node, each is the first of three, and so goes to pve1.
	const guests = Object.fromEntries(
		[64, 64, 8, 8, 8, 8].map((gib, index) => [
			`g${index}`,
			guest(4 + (index % 2), gib, {vmid: 101 + index}),
		]),
	);
	t.deepEqual(causesOf(rackRow(guests, 128)), ['no-memory']);
	t.is(rackRow(guests, 128)?.status, 'violated');
	t.deepEqual(causesOf(rackRow(guests, 8 + 64 + 64)), []);
});

test('a guest loses its only node to one that is recovered earlier', t => {
	const bound = guest(4, 1, {vmid: 101, group: ['pve4', 'pve1']});
	const free = guest(5, 1, {vmid: 102, apartFrom: ['bound']});
	const wiki = guest(2, 1, {vmid: 103});
	const row = rackRow({bound, free, wiki}, 128);
	t.deepEqual(causesOf(row), ['kept-apart']);
	t.like(
		row?.outcome.disruptions.find(({ids}) => ids.includes('bound')),
		{isForecastOnly: true},
	);
});

test('up to four nodes are tried in every order, and five in every split into two rounds', t => {
	const guests = Object.fromEntries(NODES.map(node => [`g${node}`, guest(node, 1)]));
	const all = haGuests(networkOf(office(guests, {nodes: NODES})));
	// The first four are the ordered Bell numbers.
	t.deepEqual(
		NODES.map(count => 1 + ordersByNode(all.slice(0, count)).length),
		[1, 3, 13, 75, 2 ** 5 - 1],
	);
});
