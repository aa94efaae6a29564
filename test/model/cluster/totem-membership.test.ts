/** How one member of a ring of three loses it, and agrees on and commits to another, message by message. */
import test from 'ava';
import {TIMER} from '../../../src/model/cluster/totem/state.ts';
import {expireTotem, thawTotem} from '../../../src/model/cluster/totem/totem.ts';
import {
	NOW_MS,
	NEXT_RING,
	join,
	hear,
	reportsOf,
	gathering,
	entry,
	commitToken,
	committed,
} from './_support/forming-totem.ts';
import {oneTotem, RING, SEQ, TIMERS, type OneTotem} from './_support/one-totem.ts';

test('a stranger’s join starts the search, with everybody who is known', t => {
	const totem = oneTotem(2);
	hear(totem, join(4, {proc: [4], ringSeq: 20}));
	t.deepEqual(totem.output.multicast, [{message: join(2, {proc: [1, 2, 3, 4]}), flush: true}]);
	t.is(totem.state.ringSeqSeen, 20);
	t.deepEqual(reportsOf(totem), ['gather']);
	const {deadlinesMs} = totem.state;
	t.is(deadlinesMs[TIMER.join], NOW_MS + TIMERS.joinMs);
	t.is(deadlinesMs[TIMER.consensus], NOW_MS + TIMERS.consensusMs);
	for (const slot of [TIMER.token, TIMER.tokenWarning, TIMER.retransmit, TIMER.merge]) {
		t.is(deadlinesMs[slot], Infinity);
	}
	t.true(totem.state.discardTokens);
	t.deepEqual(totem.state.consensus, [2]);
	expireTotem(totem.state, totem.at(NOW_MS + TIMERS.joinMs));
	t.is(totem.output.multicast.length, 2);
	t.is(deadlinesMs[TIMER.join], NOW_MS + 2 * TIMERS.joinMs);
});

test('a ring in operation ignores who takes it for failed, and members of an older ring', t => {
	for (const ignored of [join(3, {failed: [2]}), join(3, {ringSeq: RING.seq - 1, proc: [3, 4]})]) {
		const totem = oneTotem(2);
		hear(totem, ignored);
		t.is(totem.state.phase, 'operational');
		t.deepEqual(totem.output.multicast, []);
	}
	const same = oneTotem(2);
	hear(same, join(3));
	t.deepEqual(reportsOf(same), ['gather']);
});

test('after a goodbye, the others are asked without the one who left', t => {
	const totem = oneTotem(2);
	hear(totem, join(3, {leaving: true, proc: [1, 2], failed: [3]}));
	t.deepEqual(totem.state.failed, [3]);
	t.deepEqual(totem.output.multicast, [{message: join(2, {failed: [3]}), flush: true}]);
});

test('whom a stranger takes for failed is its own affair, who takes this node for failed is failed itself', t => {
	const totem = gathering(2);
	hear(totem, join(4, {proc: [1, 4], failed: [1]}));
	t.deepEqual(totem.state.failed, [3]);
	t.deepEqual(totem.state.proc, [1, 2, 3, 4]);
	hear(totem, join(4, {proc: [4, 5], failed: [2]}));
	t.deepEqual(totem.state.failed, [3, 4]);
	const before = totem.output.multicast.length;
	hear(totem, join(4, {proc: [4, 6]}), join(1, {proc: [1], failed: []}));
	t.is(totem.output.multicast.length, before);
});

test('a process sleeps a share of send_join before each join', t => {
	t.deepEqual(gathering(2, {sendJoinMs: 80}).output.sleptMs, [0.5 * 80]);
	t.deepEqual(gathering(2).output.sleptMs, []);
});

test('when all agree the lowest makes the commit token, for a ring of a higher number', t => {
	const totem = gathering(1);
	hear(totem, join(2, {failed: [3]}));
	const sent = commitToken([entry()]);
	t.deepEqual(totem.output.unicast, [{to: 2, message: sent}]);
	t.deepEqual(totem.output.storedRings, [NEXT_RING]);
	t.deepEqual(reportsOf(totem), ['commit']);
	t.is(totem.state.phase, 'commit');
	const {deadlinesMs} = totem.state;
	t.is(deadlinesMs[TIMER.join], Infinity);
	t.is(deadlinesMs[TIMER.consensus], Infinity);
	t.is(deadlinesMs[TIMER.retransmit], NOW_MS + TIMERS.retransmitMs);
	t.is(deadlinesMs[TIMER.token], NOW_MS + TIMERS.tokenMs);
	t.like(totem.state, {flowTransmitted: 0, flowBacklogBefore: 0, flowBacklogNow: 0});
	const other = gathering(2);
	hear(other, join(1, {failed: [3]}));
	t.deepEqual(other.output.unicast, []);
	t.deepEqual(other.state.consensus, [1, 2]);
	const leaver = gathering(1);
	hear(leaver, join(2, {failed: [3], leaving: true}));
	t.deepEqual(leaver.state.consensus, [1]);
});

test('members of one old ring compare what they have of it, whoever has less is marked', t => {
	const equal = committed({}, {aru: SEQ, high: SEQ});
	t.is(equal.to, 1);
	t.deepEqual(equal.received, [entry(), entry()]);
	t.true(equal.totem.state.receivedAll);
	const less = committed({aru: SEQ + 2}, {aru: SEQ, high: SEQ});
	t.deepEqual(less.received, [entry({aru: SEQ + 2}), entry({receivedAll: false})]);
	t.false(less.totem.state.receivedAll);
	const more = committed({}, {aru: SEQ + 1, high: SEQ + 1});
	t.deepEqual(more.received, [entry({receivedAll: false}), entry({aru: SEQ + 1})]);
	const gap = committed({}, {aru: SEQ, high: SEQ + 3});
	t.deepEqual(gap.received, [entry(), entry({receivedAll: false})]);
	const strange = {representative: 1, seq: 4};
	const apart = committed({ring: strange, aru: SEQ + 9}, {aru: SEQ, high: SEQ});
	t.deepEqual(apart.received, [entry({ring: strange, aru: SEQ + 9}), entry()]);
});

test('a commit token for others, or of a ring that is not newer, is left alone', t => {
	for (const wrong of [
		commitToken([entry()], {members: [1, 2, 3]}),
		commitToken([entry()], {ring: RING}),
	]) {
		const totem = gathering(2);
		hear(totem, wrong);
		t.is(totem.state.phase, 'gather');
	}
	const idle = oneTotem(2);
	hear(idle, commitToken([entry()]));
	t.is(idle.state.phase, 'operational');
});

test('who did not agree in time is failed; if all did, the commit token is waited for', t => {
	const totem = gathering(2);
	totem.state.deadlinesMs[TIMER.join] = Infinity;
	expireTotem(totem.state, totem.at(NOW_MS + TIMERS.consensusMs));
	t.deepEqual(totem.state.failed, [1, 3]);
	t.deepEqual(reportsOf(totem), ['gather']);
	const agreed = gathering(2);
	hear(agreed, join(1, {failed: [3]}));
	agreed.state.deadlinesMs[TIMER.join] = Infinity;
	const endMs = NOW_MS + TIMERS.consensusMs;
	expireTotem(agreed.state, agreed.at(endMs));
	t.deepEqual(agreed.state.consensus, [2]);
	t.deepEqual(agreed.state.failed, [3]);
	t.is(agreed.state.deadlinesMs[TIMER.token], endMs + TIMERS.tokenMs);
	// And when that does not come, both happens.
	agreed.state.deadlinesMs.fill(Infinity);
	agreed.state.deadlinesMs[TIMER.token] = endMs;
	expireTotem(agreed.state, agreed.at(endMs));
	t.deepEqual(reportsOf(agreed), ['gather', 'gather']);
});

test('a node that all others take for lost goes on alone', t => {
	const totem = oneTotem(2);
	Object.assign(totem.state, {phase: 'gather', failedToReceive: true, failed: [2]});
	Object.assign(totem.state, {consensus: [1, 2]});
	hear(totem, join(3, {failed: [2]}));
	t.is(totem.state.phase, 'commit');
	t.false(totem.state.failedToReceive);
	t.deepEqual(
		totem.output.unicast.map(({to}) => to),
		[2],
	);
	t.deepEqual(totem.state.newMembers, [2]);
});

test('a process that stood still for more than half a token throws queued joins away', t => {
	const after = (pausedMs: number, hasQueued: boolean): OneTotem => {
		const totem = oneTotem(2);
		totem.hasQueued = hasQueued;
		thawTotem(totem.state, NOW_MS - pausedMs);
		hear(totem, join(4, {proc: [4]}));
		return totem;
	};
	const pausedMs = TIMERS.tokenMs / 2;
	t.is(after(pausedMs, true).state.phase, 'gather');
	const long = after(pausedMs + 1, true);
	t.is(long.state.phase, 'operational');
	t.deepEqual(long.output.reports, [{kind: 'pause', pausedMs: pausedMs + 1}]);
	t.is(after(pausedMs + 1, false).state.phase, 'gather');
	expireTotem(long.state, long.at(NOW_MS));
	t.is(long.state.pausedSinceMs, NaN);
});

test('messages and merge detection of other rings start the search where the sender is new', t => {
	const strange = {representative: 7, seq: 4};
	const message = {...oneTotem(2).message(1, 7), ring: strange};
	const merge = {kind: 'merge-detect', from: 7, ring: strange} as const;
	for (const foreign of [message, merge]) {
		const totem = oneTotem(2);
		hear(totem, foreign);
		t.deepEqual(totem.state.proc, [1, 2, 3, 7]);
		t.deepEqual(reportsOf(totem), ['gather']);
		hear(totem, foreign);
		t.is(totem.output.reports.length, 1);
		const searching = gathering(2);
		hear(searching, foreign);
		t.deepEqual(reportsOf(searching), ['gather']);
		const {totem: committing} = committed({}, {aru: SEQ, high: SEQ});
		committing.output.reports.length = 0;
		hear(committing, foreign);
		t.deepEqual(committing.output.reports, []);
	}
	const sender = oneTotem(2);
	hear(sender, {kind: 'merge-detect', from: 1, ring: RING});
	t.is(sender.state.phase, 'operational');
});

test('a message that came already, or is out of range, is not taken again', t => {
	const totem = oneTotem(2);
	const twice = totem.message(SEQ + 1);
	hear(
		totem,
		twice,
		{...twice, payload: 'another'},
		totem.message(SEQ + 16_385),
		totem.message(SEQ),
	);
	t.deepEqual(totem.output.delivered, [twice]);
	t.is(totem.state.highSeqReceived, SEQ + 1);
	hear(totem, totem.message(SEQ + 3));
	t.is(totem.output.delivered.length, 1);
	t.is(totem.state.aru, SEQ + 1);
	hear(totem, totem.message(SEQ + 2));
	t.deepEqual(
		totem.output.delivered.map(({seq}) => seq),
		[SEQ + 1, SEQ + 2, SEQ + 3],
	);
});
