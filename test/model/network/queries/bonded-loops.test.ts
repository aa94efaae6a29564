/** To a loop, an aggregate is one cable, unless Open vSwitch makes it. */
import test from 'ava';
import {check} from '../../../../src/app/index.ts';
import {createPrng} from '../../../../src/core/prng.ts';
import {broadcastLoops} from '../../../../src/model/network/queries/path.ts';
import {graphDesign, ringOf, type Hub, type Link} from '../../../_support/bonded-ring.ts';
import {networkOf} from '../../../_support/networks.ts';
import {pick} from '../../../_support/realistic/shape.ts';
import {withoutAdvice} from '../../../_support/without-advice.ts';
import {simulate} from '../../../engines/simulator/_support/lan.ts';
import {DRAWS} from '../../../long/_draws.ts';

/** A connected graph, with up to two links more than a tree has. Each link is an aggregate by chance, and the first always. */
function drawGraph(seed: number) {
	const prng = createPrng(seed, 'graph');
	const below = (count: number): number => Math.floor(prng.next() * count);
	const hubs = Array.from({length: 3 + below(3)}, (): Hub => ({
		kind: pick(prng, ['switch', 'switch', 'linux-bridge'] as const),
		tree: seed % 2 === 0 ? 'none' : pick(prng, ['none', 'stp', 'rstp'] as const),
	}));
	const links = Array.from({length: hubs.length - 1 + below(3)}, (_, number): Link => {
		const later = 1 + (number % (hubs.length - 1));
		return {ends: [below(later), later], isLag: number === 0 || prng.next() < 0.8};
	});
	const single = links.map(link => ({...link, isLag: false}));
	return {hubs, links, bonded: graphDesign(hubs, links), plain: graphDesign(hubs, single)};
}

const floods = (design: string): boolean => broadcastLoops(networkOf(design)).length > 0;

async function stormsInSimulator(design: string): Promise<boolean> {
	const {sim} = simulate(design);
	await sim.up();
	await sim.pass(60_000);
	return sim.world.switching.storm !== '';
}

test('a graph floods with aggregates exactly if it does with single cables', t => {
	const outcomes = new Set<boolean>();
	for (let seed = 0; seed < 2 * DRAWS; seed += 1) {
		const {hubs, links, bonded, plain} = drawGraph(seed);
		outcomes.add(floods(plain));
		t.is(floods(bonded), floods(plain), bonded);
		if (hubs.every(({tree}) => tree === 'none')) {
			t.is(floods(bonded), links.length >= hubs.length, bonded);
		}
	}
	t.is(outcomes.size, 2);
});

test('either way it gets one verdict, and the simulator agrees on the storm (long)', async t => {
	for (let seed = 0; seed < DRAWS; seed += 1) {
		const {bonded, plain} = drawGraph(seed);
		t.is(withoutAdvice(bonded).verdict, withoutAdvice(plain).verdict, bonded);
		t.is(await stormsInSimulator(bonded), floods(plain), bonded);
	}
});

const three = (hub: Hub): readonly Hub[] => [hub, hub, hub];

test('no spanning tree breaks a loop over a bond of Open vSwitch', async t => {
	const hubs = three({kind: 'openvswitch', tree: 'rstp'});
	const links = ringOf(false).map((link, index) => ({...link, isLag: index === 0}));
	t.false(floods(graphDesign(hubs, ringOf(false))));
	t.false(floods(graphDesign(hubs, links.slice(0, 2))));
	t.true(floods(graphDesign(hubs, links)));
	t.true(await stormsInSimulator(graphDesign(hubs, links)));
});

test('a ring of bonds blocks, and its remedy is a spanning tree that runs on them (long)', t => {
	for (const [kind, tree, remedy] of [
		['switch', 'none', /Enable RSTP/],
		['linux-bridge', 'none', /in Linux with STP/],
		['openvswitch', 'rstp', /in Linux with STP/],
	] as const) {
		const {result} = check(graphDesign(three({kind, tree}), ringOf(true)));
		const {status, reason = ''} = result.checks.find(({id}) => id === 'broadcast-loops') ?? {};
		t.deepEqual([result.verdict, status], ['not-ready', 'fail'], kind);
		t.is(reason.includes('Open vSwitch'), kind === 'openvswitch');
		t.regex(result.findings.find(({state}) => state === 'blocks')?.remedy ?? '', remedy);
	}
});
