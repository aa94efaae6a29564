/** One node’s agent of the HA manager, round by round. */
import test from 'ava';
import {agentRound, createAgent, endAgent} from '../../../src/model/cluster/ha/agent.ts';
import {LOCK, oneHaNode, owned} from './_support/one-ha-node.ts';

test('an agent with nothing to do waits, and one with an order takes its lock and obeys', t => {
	const haNode = oneHaNode();
	const agent = createAgent(haNode.node);
	t.is(agentRound(agent), 5000);
	haNode.order('error');
	t.is(agentRound(agent), 5000);
	t.deepEqual(haNode.take(), []);
	haNode.order('started');
	haNode.world.quorate = false;
	t.is(agentRound(agent), 5000);
	haNode.world.quorate = true;
	t.is(agentRound(agent), 10_000);
	t.is(agent.state, 'active');
	t.deepEqual(haNode.take(), ['feed agent', 'start web']);
	t.deepEqual([...(haNode.files.results.get('a') ?? [])], [[haNode.files.lastUid, true]]);
	// The same order is carried out once, and a result of an older one is forgotten.
	agentRound(agent);
	t.deepEqual(haNode.take(), ['feed agent']);
	haNode.order('started');
	agentRound(agent);
	t.deepEqual([...agent.results.keys()], [haNode.files.lastUid]);
	t.deepEqual(haNode.take(), ['feed agent']);
});

test('an agent that others move something to is at work as well', t => {
	const haNode = oneHaNode();
	haNode.order('migrate', {node: 'b', target: 'a'});
	const agent = createAgent(haNode.node);
	t.is(agentRound(agent), 10_000);
	t.deepEqual(haNode.take(), ['feed agent']);
});

test('a start is tried twice before it is reported as failed', t => {
	const haNode = oneHaNode();
	const agent = createAgent(haNode.node);
	haNode.world.starts = false;
	haNode.order('started');
	agentRound(agent);
	t.is(agent.results.size, 0);
	agentRound(agent);
	t.deepEqual([...agent.results.values()], [false]);
	haNode.order('started');
	agentRound(agent);
	t.is(agent.results.size, 0);
	haNode.world.starts = true;
	agentRound(agent);
	t.deepEqual([...agent.results.values()], [true]);
	t.is(agent.restarts.size, 0);
});

test('a move is reported as it went, and one to nowhere fails', t => {
	for (const migrates of [true, false]) {
		const haNode = oneHaNode();
		haNode.world.migrates = migrates;
		const agent = createAgent(haNode.node);
		haNode.order('migrate', {target: 'b'});
		agentRound(agent);
		t.deepEqual(haNode.take(), ['feed agent', 'migrate web b']);
		t.deepEqual([...agent.results.values()], [migrates]);
		haNode.order('migrate');
		agentRound(agent);
		t.deepEqual(haNode.take(), ['feed agent']);
		t.deepEqual([...agent.results.values()], [false]);
	}
});

test('a refused lock is tried six times a second apart, and is lost then', t => {
	const haNode = oneHaNode();
	haNode.order('started');
	const agent = createAgent(haNode.node);
	agentRound(agent);
	haNode.take();
	haNode.files.locks.set(LOCK, {owner: 'b', renewedMs: 1000});
	const waits = Array.from({length: 6}, () => agentRound(agent));
	t.deepEqual(waits, [1000, 1000, 1000, 1000, 1000, 5000]);
	t.is(agent.state, 'lost');
	t.deepEqual(haNode.take(), []);
	// Lost, it tries without asking for something to do; waiting, it stays so.
	haNode.files.services.clear();
	t.is(agentRound(agent), 1000);
	const other = oneHaNode();
	other.order('started');
	other.files.locks.set(LOCK, {owner: 'b', renewedMs: 1000});
	const waiting = createAgent(other.node);
	for (let round = 0; round < 6; round += 1) {
		agentRound(waiting);
	}
	t.is(waiting.state, 'waiting');
});

test('an agent whose node is to be fenced lets go of everything but its watchdog', t => {
	const asks: readonly ((haNode: ReturnType<typeof oneHaNode>) => void)[] = [
		({files}) => files.nodes.set('a', 'fence'),
		({order}) => {
			order('fence');
		},
	];
	for (const ask of asks) {
		const haNode = oneHaNode();
		const agent = createAgent(haNode.node);
		ask(haNode);
		t.is(agentRound(agent), 5000);
		t.is(agent.state, 'waiting');
		haNode.files.nodes.clear();
		haNode.order('started');
		agentRound(agent);
		haNode.take();
		ask(haNode);
		t.is(agentRound(agent), 5000);
		t.is(agent.state, 'lost');
		t.deepEqual(haNode.take(), []);
	}
	const spared = oneHaNode();
	spared.order('fence', {node: 'b'});
	const agent = createAgent(spared.node);
	t.is(agentRound(agent), 5000);
	t.is(agent.state, 'waiting');
});

test('after sixty idle rounds an agent gives its lock and its watchdog back', t => {
	const haNode = oneHaNode();
	haNode.order('started');
	const agent = createAgent(haNode.node);
	agentRound(agent);
	haNode.order('started', {node: 'b'});
	for (let round = 1; round <= 60; round += 1) {
		t.is(agentRound(agent), 10_000);
	}
	haNode.take();
	t.is(agentRound(agent), 5000);
	t.deepEqual(haNode.take(), ['feed agent', 'close agent']);
	t.is(agent.state, 'waiting');
	t.is(agent.idleRounds, 0);
	t.is(owned(haNode.files, LOCK), undefined);
});

test('a shutdown stops what runs and gives the lock back, in a round that has the lock', t => {
	const haNode = oneHaNode();
	haNode.order('started');
	const agent = createAgent(haNode.node);
	agentRound(agent);
	haNode.take();
	endAgent(agent, 'shutdown');
	t.deepEqual(haNode.take(), []);
	t.is(agentRound(agent), null);
	t.deepEqual(haNode.take(), ['feed agent', 'stop web', 'close agent']);
	t.is(owned(haNode.files, LOCK), undefined);
	const idle = createAgent(haNode.node);
	endAgent(idle, 'shutdown');
	t.is(agentRound(idle), null);
});

test('without quorum a shutdown ends nothing, and the watchdog is not fed', t => {
	const haNode = oneHaNode();
	haNode.order('started');
	const agent = createAgent(haNode.node);
	agentRound(agent);
	haNode.take();
	haNode.world.quorate = false;
	endAgent(agent, 'shutdown');
	for (let round = 0; round < 10; round += 1) {
		t.not(agentRound(agent), null);
	}
	t.deepEqual(haNode.take(), []);
	t.is(agent.state, 'lost');
});

test('a reboot waits until its guests are frozen and then stops them, a restart of the agent leaves them running', t => {
	for (const how of ['reboot', 'restart'] as const) {
		const haNode = oneHaNode();
		haNode.order('started');
		const agent = createAgent(haNode.node);
		agentRound(agent);
		endAgent(agent, how);
		t.true(haNode.files.restarting.has('a'));
		t.is(agentRound(agent), 10_000);
		haNode.order('freeze');
		haNode.take();
		t.is(agentRound(agent), null);
		t.deepEqual(haNode.take(), [
			'feed agent',
			...(how === 'reboot' ? ['stop web'] : []),
			'close agent',
		]);
		agentRound(createAgent(haNode.node));
		t.false(haNode.files.restarting.has('a'), 'it is back');
	}
});
