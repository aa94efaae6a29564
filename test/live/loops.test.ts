/** Two switches with two cables between them, and a ring of aggregates: loops, with and without a spanning tree. */
import test from 'ava';
import {loadNetwork} from '../../src/app/design/load-network.ts';
import type {Network} from '../../src/model/network/network.types.ts';
import {broadcastLoops} from '../../src/model/network/queries/path.ts';
import {graphDesign, ringOf} from '../_support/bonded-ring.ts';
import {openLab} from './_support/lab.ts';
import {onDevice, pings, receivedFrames} from './_support/on-device.ts';

/** One way over a trunk: a frame that goes round passes each switch every 2 · 5 ms, in each sense of rotation. */
const TRUNK_MS = 5;
const ROUNDS_PER_SECOND = 1000 / (2 * TRUNK_MS);
const LIMIT_PER_SECOND = 20;

function loop(settings: string, second = `kind: openvswitch, ${settings}`): Network {
	return loadNetwork(
		`
schemaVersion: 1
name: loop
title: A loop of two switches
servers:
  n1: {interfaces: {eth0: {address: 10.9.0.1/24}}}
  n2: {interfaces: {eth0: {address: 10.9.0.2/24}}}
switches:
  sw1: {kind: openvswitch, ${settings}}
  sw2: {${second}}
cables:
  n1-sw1: {ends: [n1.eth0, sw1], rate: 1Gbit}
  n2-sw2: {ends: [n2.eth0, sw2], rate: 1Gbit}
  trunk1: {ends: [sw1, sw2], rate: 1Gbit, oneWayDelay: ${String(TRUNK_MS)}ms}
  trunk2: {ends: [sw1, sw2], rate: 1Gbit, oneWayDelay: ${String(TRUNK_MS)}ms}
stack: {preset: none}
requirements: {profile: none}
`,
		'loop.yaml',
	);
}

/** How many frames n2 gets in a second, long after n1 has asked for one hardware address. */
async function framesPerSecond(
	network: Network,
	{address, port} = {address: '10.9.0.77', port: 'eth0'},
): Promise<number> {
	await using lab = await openLab(network);
	await pings(lab, 'n1', address);
	await lab.engine.pass(1000);
	const before = await receivedFrames(lab, 'n2', port);
	const beginMs = lab.engine.nowMs();
	await lab.engine.pass(2000);
	const after = await receivedFrames(lab, 'n2', port);
	return ((after - before) * 1000) / (lab.engine.nowMs() - beginMs);
}

test.serial('without a spanning tree one question goes round for ever', async t => {
	const rate = await framesPerSecond(loop('spanningTree: none'));
	t.log(`${rate.toFixed(0)} frames a second`);
	// Half of what one frame makes of it, because the machine may be busy.
	t.true(rate > ROUNDS_PER_SECOND / 2, String(rate));
});

test.serial('storm control bounds what goes round', async t => {
	const rate = await framesPerSecond(
		loop(`stormControl: {broadcast: ${String(LIMIT_PER_SECOND)}}`),
	);
	t.log(`${rate.toFixed(0)} frames a second`);
	// Two trunks lead to the second switch, each held to the limit.
	t.true(rate <= 2 * LIMIT_PER_SECOND * 1.1, String(rate));
});

test.serial('with RSTP the same loop is quiet and both servers reach each other', async t => {
	const network = loop('spanningTree: rstp');
	const rate = await framesPerSecond(network);
	t.log(`${rate.toFixed(1)} frames a second`);
	// The tree's own messages are one in two seconds.
	t.true(rate < ROUNDS_PER_SECOND / 10, String(rate));
	await using lab = await openLab(network);
	t.true(await pings(lab, 'n1', '10.9.0.2'));
	const tree = await onDevice(lab, 'sw2', 'ovs-appctl', 'rstp/show', 'br0');
	t.is((tree.match(/Discarding/g) ?? []).length, 1, tree);
});

test.serial(
	'RSTP blocks a loop through a bought switch, but not through Open vSwitch, which drops BPDUs',
	async t => {
		const bought = await framesPerSecond(loop('spanningTree: rstp', 'igmpSnooping: true'));
		t.true(bought < ROUNDS_PER_SECOND / 10, String(bought));
		const open = await framesPerSecond(loop('spanningTree: rstp', 'kind: openvswitch'));
		t.true(open > ROUNDS_PER_SECOND / 2, String(open));
	},
);

test.serial('a ring floods over aggregates where the forecast says so', async t => {
	const cable = `oneWayDelay: ${String(TRUNK_MS)}ms`;
	for (const [hub, floods] of [
		[{kind: 'switch', tree: 'none'}, true],
		[{kind: 'switch', tree: 'rstp'}, false],
		[{kind: 'openvswitch', tree: 'rstp'}, true],
	] as const) {
		const text = graphDesign([hub, hub, hub], ringOf(true))
			.replaceAll(/^ {2}to-\w+:$/gm, `$&\n    ${cable}`)
			.replace(/^stack:[^]*/m, 'stack: {preset: none}\n');
		const network = loadNetwork(text, 'ring.yaml');
		t.is(broadcastLoops(network).length > 0, floods);
		const rate = await framesPerSecond(network, {address: '10.7.0.77', port: 'br0'});
		t.log(`${hub.kind}, ${hub.tree}: ${rate.toFixed(1)} frames a second`);
		t.true(floods ? rate > ROUNDS_PER_SECOND / 4 : rate < ROUNDS_PER_SECOND / 10, String(rate));
	}
});
