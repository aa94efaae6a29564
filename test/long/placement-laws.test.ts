/** The forecast puts guests where the simulated HA manager does, and knows the worst that another order can do. */
import test from 'ava';
import {prove} from '../../src/app/prove/prove.ts';
import type {ScenarioRun} from '../../src/engines/interface/run.types.ts';
import type {Network} from '../../src/model/network/network.types.ts';
import {memberIds} from '../../src/model/network/queries/lookup.ts';
import type {Guest} from '../../src/model/network/workload.types.ts';
import {guestsStayingAway, withGuestsAt} from '../../src/model/workload/maintenance.ts';
import {overflowsInAnyOrder} from '../../src/model/workload/other-orders.ts';
import {fatesWithout, loadsAfter} from '../../src/model/workload/placement.ts';
import {networkOf} from '../_support/networks.ts';
import {drawnGuests, office} from '../model/workload/_support/office.ts';
import {simulate} from '../model/workload/_support/rows.ts';
import {DRAWS} from './_draws.ts';

const PVE1 = 'pve1' as Guest['server'];

function drawn(seed: number, count: number, gib: number): Network {
	const {guests, nodes} = drawnGuests(seed, count);
	return networkOf(office(guests, {gib, nodes}));
}

const movesWithout = (network: Network, node: Guest['server']) =>
	new Map(
		[...fatesWithout(network, [node])].flatMap(([guest, {target}]) =>
			target.kind === 'node' ? [[guest, target.node] as const] : [],
		),
	);

/** The nodes on which a guest has run, one after the other. */
const wayOf = (run: ScenarioRun | undefined, name: string): readonly string[] =>
	(run?.events ?? [])
		.flatMap(event =>
			event.kind === 'holder' && event.held && event.of === `service:${name}` ? event.node : [],
		)
		.filter((node, index, all) => node !== all[index - 1]);

const orders = <Item>(items: readonly Item[]): readonly (readonly Item[])[] =>
	items.length === 0
		? [[]]
		: items.flatMap((item, at) => orders(items.toSpliced(at, 1)).map(rest => [item, ...rest]));

for (let seed = 1; seed <= DRAWS; seed++) {
	test(`after a crash, guests restart where the forecast says: seed ${seed}`, async t => {
		const network = drawn(seed, 12, 512);
		const moves = movesWithout(network, PVE1);
		const [run] = await simulate(network, 'node-crash:pve1');
		t.true(moves.size > 0);
		for (const [{name}, node] of moves) {
			t.is(wayOf(run, name)[1], node, name);
		}
	});

	test(`a rolling reboot takes each guest to the nodes that the forecast says: seed ${seed}`, async t => {
		const {guests, nodes} = drawnGuests(seed, 10);
		const text = office(guests, {gib: 512, nodes});
		let network = networkOf(text);
		const ways = new Map(network.workload.services.map(({name, server}) => [name, [server]]));
		const {
			runs: [run],
		} = await prove(text, {scenario: 'rolling-reboot'});
		for (const node of memberIds(network)) {
			const moves = movesWithout(network, node);
			const away = guestsStayingAway(network, moves, () => true);
			for (const [guest, to] of moves) {
				const end = away.get(guest) ?? node;
				ways.get(guest.name)?.push(...new Set([to, end]));
			}
			network = withGuestsAt(network, away);
		}
		for (const [name, way] of ways) {
			t.deepEqual(wayOf(run, name), way, name);
		}
	});

	test(`the search for the worst order finds what trying all orders does: seed ${seed}`, t => {
		const drawnNetwork = drawn(seed, 9, 40);
		const all = drawnNetwork.workload.services;
		const leaving = all.filter(({server}) => server === PVE1).slice(0, 5);
		const kept = all.filter(({server}) => server !== PVE1);
		const withGuests = (guests: readonly Guest[]): Network => ({
			...drawnNetwork,
			workload: {...drawnNetwork.workload, services: [...guests, ...kept]},
		});
		const unnumbered = leaving.map(({vmid: _, ...rest}) => rest);
		const worst = new Map<string, number>();
		for (const order of orders(unnumbered)) {
			const network = withGuests(order.map((one, index) => ({...one, vmid: 500 + index})));
			for (const [node, load] of loadsAfter(network, fatesWithout(network, [PVE1]))) {
				if (load.arrived.length > 0 && load.freeBytes < 0) {
					worst.set(node, Math.max(worst.get(node) ?? 0, -load.freeBytes));
				}
			}
		}
		const found = overflowsInAnyOrder(withGuests(unnumbered), [PVE1]);
		const isOrderless = new Set(leaving.map(one => [one.memoryBytes, one.tiers].join())).size < 2;
		t.deepEqual(
			Object.fromEntries(found.map(({node, lackingBytes}) => [node, lackingBytes])),
			isOrderless && found.length === 0 ? {} : Object.fromEntries(worst),
		);
	});
}
