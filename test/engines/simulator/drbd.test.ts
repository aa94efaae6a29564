import test from 'ava';
import {cableId, deviceId} from '../../../src/core/ids.ts';
import type {Simulator} from '../../../src/engines/simulator/simulator.ts';
import {drbdDesign} from '../../_support/workload-designs.ts';
import {storageUp} from './_support/storage.ts';

const MAJORITY = 'diskless: [c], quorum: majority';

/** What this node reported from that time on: the state, the copies that it reaches, and the time passed. */
function reportsOf(
	{history}: Simulator,
	node: string,
	sinceMs: number,
): readonly (string | number)[][] {
	return history().flatMap(event =>
		event.kind === 'storage' && event.node === deviceId(node) && event.atMs >= sinceMs
			? [[event.state, event.members.join(' '), event.atMs - sinceMs]]
			: [],
	);
}

const states = (sim: Simulator, node: string, sinceMs: number): readonly unknown[] =>
	reportsOf(sim, node, sinceMs).map(([state]) => state);

async function cut(sim: Simulator, server: string): Promise<number> {
	await sim.apply('cut', [
		{kind: 'cut', cable: cableId(`c-${server}`), direction: 'both', mode: 'silent'},
	]);
	return sim.nowMs();
}

test('two nodes without quorum both write when they lose each other, and their copies differ', async t => {
	const sim = await storageUp(drbdDesign());
	t.deepEqual(reportsOf(sim, 'a', 0).at(-1)?.slice(0, 2), ['available', 'a b']);
	const cutMs = await cut(sim, 'b');
	await sim.pass(60_000);
	// The stall counts from the first write that waits, which is sent at the moment of the cut.
	const [held, alone] = reportsOf(sim, 'a', cutMs - 1);
	t.deepEqual([held?.[0], alone?.[0], alone?.[1]], ['blocked', 'available', 'a']);
	// The last answer is at most 0.5 s old: 10 s until a ping, half a second for its answer, looked at twice a second.
	const stillMs = Number(alone?.[2]);
	t.true(stillMs >= 10_000 && stillMs <= 11_500, String(stillMs));
	await sim.heal('cut');
	await sim.pass(10_500);
	t.true(states(sim, 'a', cutMs).includes('split-brain'));
	t.true(states(sim, 'b', cutMs).includes('split-brain'));
});

test('with a diskless third node only the side that reaches it goes on', async t => {
	const sim = await storageUp(drbdDesign(MAJORITY));
	const cutMs = await cut(sim, 'a');
	await sim.pass(60_000);
	t.deepEqual(reportsOf(sim, 'a', cutMs).at(-1)?.slice(0, 2), ['blocked', 'a']);
	t.deepEqual(reportsOf(sim, 'b', cutMs).at(-1)?.slice(0, 2), ['available', 'b']);
	await sim.heal('cut');
	await sim.pass(20_000);
	t.false([...states(sim, 'a', cutMs), ...states(sim, 'b', cutMs)].includes('split-brain'));
	t.deepEqual(reportsOf(sim, 'a', cutMs).at(-1)?.slice(0, 2), ['available', 'a b']);
});

test('without quorum requests fail where the resource says so', async t => {
	const sim = await storageUp(drbdDesign('quorum: majority, on-no-quorum: io-error'));
	const cutMs = await cut(sim, 'b');
	await sim.pass(60_000);
	t.is(states(sim, 'a', cutMs).at(-1), 'failed');
});

test('a node that is shut down in order leaves its quorum to the other, one that dies does not', async t => {
	for (const [action, state] of [
		['stop', 'available'],
		['kill', 'blocked'],
	] as const) {
		const sim = await storageUp(drbdDesign('quorum: majority'));
		await sim.apply('off', [{kind: 'device', device: deviceId('b'), action}]);
		const offMs = sim.nowMs();
		await sim.pass(60_000);
		t.is(states(sim, 'a', offMs).at(-1), state, action);
	}
});

test('copies without quorum and guests diverge neither at the start nor when a node returns', async t => {
	for (const server of ['a', 'b']) {
		const sim = await storageUp(drbdDesign());
		await sim.apply('off', [{kind: 'device', device: deviceId(server), action: 'kill'}]);
		await sim.pass(30_000);
		await sim.heal('off');
		await sim.pass(300_000);
		t.deepEqual(reportsOf(sim, server, 0).at(-1)?.slice(0, 1), ['available']);
		t.false([...states(sim, 'a', 0), ...states(sim, 'b', 0)].includes('split-brain'));
	}
});
