/** Two firewalls whose bridges share a mesh: one network, and no loop, because tinc gives each node a broadcast once. */
import {readFileSync} from 'node:fs';
import test from 'ava';
import {broadcastLoops} from '../../../src/model/network/queries/path.ts';
import {networkOf} from '../../_support/networks.ts';
import {allSee, cutCable, formed} from './_support/lan.ts';

const TEXT = readFileSync('test/fixtures/designs/two-offices.yaml', 'utf8');

test('bridges at three ends of a mesh are no loop, and a cable beside the mesh makes one', t => {
	t.deepEqual(broadcastLoops(networkOf(TEXT)), []);
	const looped = TEXT.replaceAll('lan: {}', 'lan: {}\n      spare: {}')
		.replaceAll('ports: [lan, tap0]', 'ports: [lan, spare, tap0]')
		.replace('cables:\n', 'cables:\n  beside: {ends: [firewall1.spare, firewall2.spare]}\n');
	t.deepEqual(broadcastLoops(networkOf(looped)), ['firewall1', 'firewall2']);
});

test('nodes behind the firewalls form a cluster, which ends at a dead line and is healthy after it', async t => {
	const running = await formed(TEXT);
	const {sim, nodes} = running;
	t.true(allSee(sim.history(), nodes, 2));
	await sim.apply('line', cutCable(running, 'line1', 'silent'));
	await sim.pass(20_000);
	t.true(allSee(sim.history(), nodes, 1));
	await sim.heal('line');
	await sim.pass(40_000);
	t.true(allSee(sim.history(), nodes, 2));
});
