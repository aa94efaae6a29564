/** A tinc mesh of three, with ping times of two seconds so that a test sees all of it. */
import test from 'ava';
import type {DeviceId} from '../../../src/core/ids.ts';
import type {HistoryEvent} from '../../../src/engines/interface/history.types.ts';
import {shippedText} from '../../_support/networks.ts';
import {allSee, isQuorate, membersOf, simulate, type Running} from './_support/lan.ts';

const PING_MS = 2000;
/** Until the pings and the probes of both ends have noticed, as docs/reference/tunnels.md has it. */
const NOTICED_MS_MAX = PING_MS + 2 * PING_MS;
/** Token (1 s + 0.65 s) and consensus (1.2 times as long), with room for gathering and for knet's three pongs. */
const REFORMED_MS_MAX = 8000;

const short = (design: string): string =>
	shippedText(design).replace(
		'    kind: tinc\n',
		`    kind: tinc\n    pingInterval: ${PING_MS / 1000}s\n    pingTimeout: ${PING_MS / 1000}s\n`,
	);

async function running(design: string): Promise<Running> {
	const simulation = simulate(short(design));
	await simulation.sim.up();
	await simulation.sim.startCluster(simulation.nodes);
	await simulation.sim.pass(15_000);
	return simulation;
}

const daemonOf = (device: DeviceId) =>
	[{kind: 'daemon', device, daemon: 'overlay:admin', action: 'kill'}] as const;

/** What a node last reported about its tunnel to a peer. */
function tunnel(history: readonly HistoryEvent[], node: DeviceId, peer: DeviceId): string {
	const last = history.findLast(
		event => event.kind === 'tunnel' && event.node === node && event.peer === peer,
	);
	return last?.kind === 'tunnel' ? last.state : 'never';
}

function three({nodes}: Running): readonly [DeviceId, DeviceId, DeviceId] {
	const [first, second, third] = nodes;
	if (first === undefined || second === undefined || third === undefined) {
		throw new Error('The design has three nodes');
	}
	return [first, second, third];
}

test('What may not be split passes a mesh up to the size whose blocks fit the path, and all else in pieces', async t => {
	const {sim} = await running('tinc-three-node');
	const probe = await sim.probe({kind: 'mtu', path: 'ring:0'});
	// 91 blocks of 16 bytes and 32 around them are 1488; in the blocks are 19 bytes beside the packet. Live the same.
	t.deepEqual(probe.kind === 'mtu' ? [...new Set(probe.pairs.map(({mtuBytes}) => mtuBytes))] : [], [
		91 * 16 - 19,
	]);
});

test('A lost route parts the membership until frames go through the third node, and then no longer', async t => {
	const run = await running('tinc-three-node');
	const {sim, nodes} = run;
	const [first, , third] = three(run);
	t.true(allSee(sim.history(), nodes, 3));
	await sim.apply('lost', [{kind: 'part', servers: [first, third]}]);
	await sim.pass(NOTICED_MS_MAX + REFORMED_MS_MAX);
	t.true(
		sim
			.history()
			.some(
				event => event.kind === 'membership' && event.members.length < 3 && event.atMs > 15_000,
			),
	);
	t.is(tunnel(sim.history(), first, third), 'down');
	t.true(allSee(sim.history(), nodes, 3));
	t.true(nodes.every(node => isQuorate(sim.history(), node)));
	const probe = await sim.probe({kind: 'rtt', path: 'ring:0', count: 20, intervalMs: 5});
	const p50Ms = (from: DeviceId, to: DeviceId): number =>
		probe.kind === 'rtt'
			? (probe.pairs.find(pair => pair.from === from && pair.to === to)?.p50Ms ?? NaN)
			: NaN;
	const [, second] = three(run);
	// Two more uplinks there and back, of 0.25 ms each.
	t.true(p50Ms(first, third) > p50Ms(first, second) + 4 * 0.25 - 0.1);
	const before = sim.history().length;
	await sim.heal('lost');
	// Attempts to connect come after 5 s, 10 s, 15 s …, each given up after two seconds or so.
	await sim.pass(60_000);
	t.is(tunnel(sim.history(), first, third), 'up');
	const later = sim.history().slice(before);
	t.false(
		later.some(({kind}) => kind === 'membership'),
		'the repair costs nothing',
	);
});

test('With the default ping times a lost route lasts longer than token, consensus and most watchdogs', async t => {
	const simulation = simulate(shippedText('tinc-three-node'));
	const {sim, nodes} = simulation;
	await sim.up();
	await sim.pass(20_000);
	const [first, , third] = three(simulation);
	const lostMs = sim.nowMs();
	await sim.apply('lost', [{kind: 'part', servers: [first, third]}]);
	const downMs = (): number =>
		sim.history().find(({kind, atMs}) => kind === 'tunnel' && atMs > lostMs)?.atMs ?? Infinity;
	await sim.pass(60_000 + 2 * 5000);
	// A ping every 60 s that is given 5 s, on a clock of whole seconds.
	t.true(downMs() - lostMs > 4000 && downMs() - lostMs <= 66_000, `${downMs() - lostMs} ms`);
	t.is(nodes.length, 3);
});

test('A killed daemon is noticed at once, costs its own node the others, and is let in again', async t => {
	const run = await running('tinc-three-node');
	const {sim, nodes} = run;
	const [first, second, third] = three(run);
	const killedMs = sim.nowMs();
	await sim.apply('kill', daemonOf(first));
	await sim.pass(REFORMED_MS_MAX);
	const seen = sim
		.history()
		.find(event => event.kind === 'tunnel' && event.node === second && event.atMs > killedMs);
	// Its kernel resets the connections: a round trip, and no ping interval.
	t.true((seen?.atMs ?? Infinity) - killedMs < 10);
	t.deepEqual(membersOf(sim.history(), second), [2, 3]);
	t.true(isQuorate(sim.history(), third));
	t.false(isQuorate(sim.history(), first));
	await sim.heal('kill');
	await sim.pass(REFORMED_MS_MAX);
	t.true(allSee(sim.history(), nodes, 3));
});

test('In a partial mesh frames go straight, but two nodes lose each other with the daemon between them', async t => {
	const run = await running('tinc-three-node-partial');
	const {sim, nodes} = run;
	const [first, second, third] = three(run);
	t.true(allSee(sim.history(), nodes, 3));
	t.is(tunnel(sim.history(), second, third), 'never');
	const probe = await sim.probe({kind: 'rtt', path: 'ring:0', count: 20, intervalMs: 5});
	const slowest =
		probe.kind === 'rtt' ? Math.max(...probe.pairs.map(({p50Ms}) => p50Ms ?? NaN)) : NaN;
	// Two uplinks of 0.25 ms there and back, and no third node.
	t.true(slowest < 4 * 0.25 + 0.5, `${slowest} ms`);
	await sim.apply('kill', daemonOf(first));
	await sim.pass(REFORMED_MS_MAX);
	t.deepEqual(
		[second, third].map(node => membersOf(sim.history(), node)),
		[[2], [3]],
	);
});

test('A machine that shuts down takes its leave of the mesh before its power goes', async t => {
	const run = await running('tinc-three-node');
	const {sim} = run;
	const [first, second] = three(run);
	await sim.apply('stopped', [{kind: 'device', device: second, action: 'stop'}]);
	await sim.pass(PING_MS / 2);
	t.is(tunnel(sim.history(), first, second), 'down');
});

test('A key that its successor has overtaken parts two members until their probes stay unanswered', async t => {
	// The third node’s first key goes by the first node, which stands still while the second key goes straight.
	for (let delayMs = 1; delayMs < 2; delayMs += 0.1) {
		const run = await running('tinc-three-node');
		const {sim, nodes} = run;
		const [first, second] = three(run);
		await sim.apply('killed', daemonOf(second));
		await sim.pass(PING_MS);
		await sim.heal('killed');
		const backMs = sim.nowMs();
		const isBack = (event: HistoryEvent): boolean =>
			event.kind === 'tunnel' && event.node === second && event.atMs > backMs;
		await sim.waitFor({title: 'back', holds: history => history.some(isBack)}, PING_MS);
		await sim.pass(delayMs);
		await sim.apply('still', [
			{kind: 'daemon', device: first, daemon: 'overlay:admin', action: 'freeze'},
		]);
		await sim.pass(300);
		await sim.heal('still');
		await sim.pass(REFORMED_MS_MAX);
		if (!allSee(sim.history(), nodes, 3)) {
			// Thirty batches a second apart at most look for the size; then the probes sleep and wait.
			await sim.pass(30_000 + 2 * PING_MS);
			t.true(allSee(sim.history(), nodes, 3));
			return;
		}
	}
	t.fail('No delay of the relaying node let one key overtake the other');
});

test('Every second seed loses a route just after a ping, so that tinc notices it as late as it can', async t => {
	const noticedMs = async (seed: number): Promise<number> => {
		const simulation = simulate(shippedText('tinc-three-node'), {seed});
		const {sim} = simulation;
		await sim.up();
		await sim.pass(20_000);
		const [first, , third] = three(simulation);
		const lostMs = sim.nowMs();
		await sim.apply('lost', [{kind: 'part', servers: [first, third]}]);
		await sim.pass(70_000);
		const down = sim.history().find(({kind, atMs}) => kind === 'tunnel' && atMs > lostMs);
		return (down?.atMs ?? Infinity) - lostMs;
	};
	const [longest, shorter] = [await noticedMs(2), await noticedMs(1)];
	t.true(longest >= 60_000 && longest <= 66_000, `${longest} ms`);
	t.true(shorter < 50_000, `${shorter} ms`);
});
