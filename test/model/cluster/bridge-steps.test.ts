import test from 'ava';
import {bridgeDeadlineMs, setLink} from '../../../src/model/cluster/layer2/bridge.ts';
import {findRoot} from '../../../src/model/cluster/layer2/bridge-roles.ts';
import {
	createBridge,
	isSettled,
	type Vector,
} from '../../../src/model/cluster/layer2/bridge-state.ts';
import {SPANNING_TREE_TIMES} from '../../../src/model/cluster/layer2/times.ts';
import {
	agreement,
	COST,
	EDGE_DELAY_MS,
	FORWARD_DELAY_MS,
	HELLO_MS,
	MAX_AGE_MS,
	oneBridge,
	sentBpdu,
} from './_support/one-bridge.ts';

test('a bridge without links is its own root and has nothing to say', t => {
	const bridge = createBridge({
		id: 5,
		rapid: false,
		timers: SPANNING_TREE_TIMES,
		portCosts: [COST],
		firstHelloMs: 100,
		sink: {send: () => undefined, forwards: () => undefined},
	});
	t.like(bridge, {root: 5, rootCost: 0, rootPort: null, helloDueMs: 100});
	t.deepEqual(bridge.ports[0], {
		number: 0,
		cost: COST,
		linked: false,
		role: 'disabled',
		state: 'discarding',
		stateDueMs: Infinity,
		heard: null,
		heardAtMs: 0,
		heardAgeMs: 0,
		heardUntilMs: Infinity,
		edge: false,
		agreed: false,
		oldNeighbour: false,
		edgeDueMs: Infinity,
	});
	t.true(isSettled(bridge));
	t.is(bridgeDeadlineMs(bridge), 100);
	t.deepEqual(SPANNING_TREE_TIMES, {
		helloMs: HELLO_MS,
		maxAgeMs: MAX_AGE_MS,
		forwardDelayMs: FORWARD_DELAY_MS,
		edgeDelayMs: EDGE_DELAY_MS,
	});
});

test('with RSTP a new port proposes, and opens as an edge when nobody answers', t => {
	const bench = oneBridge(true, 1);
	t.deepEqual(bench.take(), [sentBpdu(0)]);
	t.is(bench.port(0).edgeDueMs, EDGE_DELAY_MS);
	t.is(bench.port(0).stateDueMs, MAX_AGE_MS);
	t.false(isSettled(bench.bridge));
	bench.until(EDGE_DELAY_MS - 1);
	t.deepEqual(bench.take(), [sentBpdu(0), sentBpdu(0)]);
	bench.until(EDGE_DELAY_MS);
	t.deepEqual(bench.take(), [['forwards', 0, true]]);
	t.true(isSettled(bench.bridge));
	bench.until(100 + 2 * HELLO_MS);
	t.deepEqual(bench.take(), [sentBpdu(0, {proposal: false, learning: true})]);
	t.is(bench.bridge.helloDueMs, 100 + 3 * HELLO_MS);
});

test('with STP a port listens and learns for a forward delay each, and then forwards', t => {
	const bench = oneBridge(false, 1);
	t.deepEqual(bench.take(), [sentBpdu(0, {rapid: false, proposal: false})]);
	t.is(bench.port(0).edgeDueMs, Infinity);
	bench.until(FORWARD_DELAY_MS - 1);
	t.is(bench.port(0).state, 'discarding');
	bench.until(2 * FORWARD_DELAY_MS - 1);
	t.is(bench.port(0).state, 'learning');
	bench.take();
	bench.until(2 * FORWARD_DELAY_MS);
	t.deepEqual(bench.take(), [['forwards', 0, true]]);
});

test('a link that changes nothing is no news, and one that is lost closes its port', t => {
	const bench = oneBridge(true, 1);
	bench.until(EDGE_DELAY_MS);
	bench.take();
	setLink(bench.bridge, {port: bench.port(0), linked: true}, 4000);
	t.deepEqual(bench.take(), []);
	setLink(bench.bridge, {port: bench.port(0), linked: false}, 4000);
	t.deepEqual(bench.take(), [['forwards', 0, false]]);
	const {role, state, stateDueMs, edge, edgeDueMs} = bench.port(0);
	t.deepEqual(
		{role, state, stateDueMs, edge, edgeDueMs},
		{role: 'disabled', state: 'discarding', stateDueMs: Infinity, edge: false, edgeDueMs: Infinity},
	);
});

test('the better root is followed over the cheapest way, then the better speaker, then its port', t => {
	const chosen = (...vectors: readonly Vector[]) => {
		const bench = oneBridge(true, vectors.length);
		vectors.forEach((vector, port) => {
			bench.port(port).heard = vector;
		});
		const {root, rootCost, rootPort} = findRoot(bench.bridge);
		return [root, rootCost, rootPort?.number];
	};
	t.deepEqual(chosen([3, 10, 8, 0], [2, 99, 9, 0]), [2, 99 + COST, 1]);
	t.deepEqual(chosen([2, 10, 8, 0], [2, 9, 9, 0]), [2, 9 + COST, 1]);
	t.deepEqual(chosen([2, 9, 9, 0], [2, 9, 8, 1]), [2, 9 + COST, 1]);
	t.deepEqual(chosen([2, 9, 8, 1], [2, 9, 8, 0]), [2, 9 + COST, 1]);
	t.deepEqual(chosen([2, 9, 8, 0], [2, 9, 8, 0]), [2, 9 + COST, 0]);
	// A worse root, and its own word that comes back, lead nowhere.
	t.deepEqual(chosen([6, 0, 6, 0]), [5, 0, undefined]);
	t.deepEqual(chosen([2, 0, 5, 1]), [5, 0, undefined]);
});

test('with RSTP a new root port forwards at once and agrees, when what is behind has been shut', t => {
	const bench = oneBridge(true);
	bench.until(EDGE_DELAY_MS);
	bench.port(1).edge = false;
	bench.take();
	bench.hear(0, [2, 0, 2, 7], {proposal: true, nowMs: 3500});
	const vector: Vector = [2, COST, 5, 1];
	t.deepEqual(bench.take(), [
		sentBpdu(1, {vector, ageMs: 1000, proposal: false, learning: true}),
		['forwards', 1, false],
		sentBpdu(1, {vector, ageMs: 1000, proposal: true}),
		agreement([2, 0, 2, 7]),
	]);
	t.is(bench.port(0).role, 'root');
	t.is(bench.port(0).heardUntilMs, 3500 + 3 * HELLO_MS);
	t.is(bench.port(1).stateDueMs, 3500 + HELLO_MS);
	t.is(bench.port(1).edgeDueMs, 3500 + EDGE_DELAY_MS);
	// The neighbour's agreement opens it; one to other news does not.
	bench.hear(1, [2, COST, 5, 0], {agreement: true, nowMs: 3600});
	t.deepEqual(bench.take(), []);
	bench.hear(1, [2, COST, 5, 1], {agreement: true, nowMs: 3600});
	t.deepEqual(bench.take(), [['forwards', 1, true]]);
	t.true(bench.port(1).agreed);
	// What has agreed stays open when the same root proposes again.
	bench.hear(0, [2, 0, 2, 7], {proposal: true, nowMs: 3700});
	t.deepEqual(bench.take(), [agreement([2, 0, 2, 7])]);
});

test('edges stay open when a bridge agrees', t => {
	const bench = oneBridge(true);
	bench.until(EDGE_DELAY_MS);
	bench.take();
	t.true(bench.port(1).edge);
	bench.hear(0, [2, 0, 2, 7], {proposal: true, nowMs: 3500});
	t.is(bench.port(1).state, 'forwarding');
});

test('a worse bridge that has opened its end is disputed: the port starts over at each of its words', t => {
	const bench = oneBridge(true);
	bench.until(EDGE_DELAY_MS);
	bench.take();
	const worse: Vector = [6, 0, 6, 0];
	bench.hear(0, worse, {nowMs: 3500});
	t.deepEqual(bench.take(), [sentBpdu(0, {proposal: false, learning: true})], 'it only asks');
	bench.hear(0, worse, {learning: true, nowMs: 4000});
	t.deepEqual(bench.take(), [['forwards', 0, false], sentBpdu(0)]);
	t.is(bench.port(0).stateDueMs, 4000 + HELLO_MS);
	bench.hear(0, worse, {learning: true, nowMs: 5900});
	t.is(bench.port(0).stateDueMs, 5900 + HELLO_MS);
	t.is(bench.port(1).state, 'forwarding');
});

test('only news count: better ones, or the same speaker’s', t => {
	const heard = (rapid: boolean, first: Vector, second: Vector) => {
		const bench = oneBridge(rapid);
		bench.hear(0, first);
		bench.take();
		bench.hear(0, second, {nowMs: 2000});
		return bench.port(0).heard;
	};
	const known: Vector = [2, 10, 3, 7];
	const better: Vector = [2, 9, 9, 9];
	t.deepEqual(heard(true, known, better), better);
	t.deepEqual(heard(true, known, [2, 11, 4, 7]), known);
	t.deepEqual(heard(true, known, [2, 11, 3, 8]), known);
	const worse: Vector = [2, 11, 3, 7];
	t.deepEqual(heard(true, known, worse), worse);
	t.deepEqual(heard(false, known, worse), known);
	t.deepEqual(heard(false, known, [...known]), known);
	const repeated = oneBridge(false);
	repeated.hear(0, known);
	repeated.hear(0, known, {nowMs: 2000});
	t.is(repeated.port(0).heardUntilMs, 2000 + MAX_AGE_MS);
});

test('a worse word at a designated port is answered with the own', t => {
	const bench = oneBridge(true, 1);
	bench.take();
	bench.hear(0, [6, 0, 6, 0]);
	t.deepEqual(bench.take(), [sentBpdu(0)]);
	t.is(bench.port(0).edgeDueMs, 1000 + EDGE_DELAY_MS);
	t.is(bench.port(0).role, 'designated');
});

test('too old news, those of RSTP where STP is spoken, and any without a link are dropped', t => {
	const bench = oneBridge(false, 1);
	bench.hear(0, [2, 0, 2, 0], {ageMs: MAX_AGE_MS});
	bench.hear(0, [2, 0, 2, 0], {rapid: true});
	t.is(bench.port(0).heard, null);
	bench.hear(0, [2, 0, 2, 0], {ageMs: MAX_AGE_MS - 1});
	t.is(bench.port(0).heardUntilMs, 1000 + 1);
	const off = oneBridge(true, 1);
	setLink(off.bridge, {port: off.port(0), linked: false}, 500);
	off.hear(0, [2, 0, 2, 0]);
	t.is(off.port(0).heard, null);
});

test('with STP the root’s news are passed on at once, a tick and the time held older', t => {
	const bench = oneBridge(false);
	bench.take();
	bench.hear(0, [2, 0, 2, 7], {ageMs: 100});
	const vector: Vector = [2, COST, 5, 1];
	const passed = (ageMs: number) => sentBpdu(1, {rapid: false, vector, ageMs, proposal: false});
	t.deepEqual(bench.take(), [passed(100 + 1000 / 256)]);
	// It says nothing on its own, but answers who knows less.
	bench.until(5000);
	t.deepEqual(bench.take(), []);
	bench.hear(1, [6, 0, 6, 0], {nowMs: 5000});
	t.deepEqual(bench.take(), [passed(100 + 4000 + 1000 / 256)]);
	// As old as the maximum age it is kept to itself.
	bench.port(0).heardAgeMs = MAX_AGE_MS - 1000 / 256;
	bench.port(0).heardAtMs = 5000;
	bench.hear(1, [6, 0, 6, 0], {nowMs: 5000});
	t.deepEqual(bench.take(), []);
	bench.until(1000 + MAX_AGE_MS - 100 - 1);
	t.is(bench.bridge.root, 2);
	bench.until(1000 + MAX_AGE_MS - 100);
	t.is(bench.bridge.root, 5);
	t.is(bench.port(0).heard, null);
	t.is(bench.port(0).role, 'designated');
});

test('the worse end of a spare wire blocks, and listens anew when it is needed', t => {
	const bench = oneBridge(true);
	bench.hear(0, [2, 0, 2, 0]);
	bench.hear(1, [2, 0, 3, 0]);
	t.deepEqual([bench.port(0).role, bench.port(1).role], ['root', 'alternate']);
	t.is(bench.port(1).state, 'discarding');
	bench.take();
	setLink(bench.bridge, {port: bench.port(0), linked: false}, 1500);
	t.is(bench.port(1).role, 'root');
	t.deepEqual(bench.take(), [
		['forwards', 0, false],
		['forwards', 1, true],
	]);
	const plain = oneBridge(false);
	plain.hear(0, [2, 0, 2, 0]);
	plain.hear(1, [2, 0, 3, 0]);
	plain.take();
	setLink(plain.bridge, {port: plain.port(0), linked: false}, 1500);
	t.is(plain.port(1).stateDueMs, 1500 + FORWARD_DELAY_MS);
	const between = oneBridge(true);
	between.hear(0, [2, 0, 2, 0]);
	between.hear(1, [2, COST, 4, 0]);
	t.is(between.port(1).role, 'alternate');
	between.take();
	// The neighbour's way has become the longer one: the wire is this bridge's to serve now.
	between.hear(1, [2, COST + 1, 4, 0], {nowMs: 2000});
	t.is(between.port(1).role, 'designated');
	t.is(between.port(1).stateDueMs, 2000 + FORWARD_DELAY_MS);
});

test('a neighbour with STP is spoken to in STP, and its port takes the full delays', t => {
	const bench = oneBridge(true, 1);
	bench.take();
	bench.hear(0, [6, 0, 6, 0], {rapid: false});
	t.deepEqual(bench.take(), [sentBpdu(0, {rapid: false, proposal: false})]);
	t.true(bench.port(0).oldNeighbour);
	bench.until(1000 + EDGE_DELAY_MS);
	t.false(bench.port(0).edge);
	t.is(bench.port(0).state, 'discarding');
	bench.until(MAX_AGE_MS);
	t.is(bench.port(0).state, 'learning');
	t.is(bench.port(0).stateDueMs, MAX_AGE_MS + FORWARD_DELAY_MS);
	const root = oneBridge(true, 1);
	root.hear(0, [2, 0, 2, 0], {rapid: false, ageMs: 500});
	t.is(root.port(0).heardUntilMs, 1000 + MAX_AGE_MS - 500);
});

test('what led to the root has to ask again when the way there changes sides', t => {
	const bench = oneBridge(true);
	bench.hear(0, [2, 0, 3, 0]);
	bench.take();
	t.is(bench.port(0).state, 'forwarding');
	bench.hear(1, [1, 0, 1, 0], {nowMs: 2000});
	t.is(bench.port(0).role, 'designated');
	t.is(bench.port(0).state, 'discarding');
	t.is(bench.port(0).stateDueMs, 2000 + HELLO_MS);
	t.deepEqual(bench.take().slice(0, 2), [
		['forwards', 0, false],
		['forwards', 1, true],
	]);
});
