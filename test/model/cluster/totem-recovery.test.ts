/** How one member of a ring of three recovers what the last one had, and puts the next in force. */
import test from 'ava';
import {TIMER} from '../../../src/model/cluster/totem/state.ts';
import {expireTotem} from '../../../src/model/cluster/totem/totem.ts';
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
	recovering,
	newToken,
} from './_support/forming-totem.ts';
import {SEQ, TIMERS} from './_support/one-totem.ts';

test('the second round starts recovery, and only once every member has its entry', t => {
	const {totem} = committed({}, {aru: SEQ, high: SEQ});
	totem.output.unicast.length = 0;
	hear(
		totem,
		commitToken([entry()]),
		commitToken([entry(), entry()], {ring: {...NEXT_RING, seq: 16}}),
	);
	t.is(totem.state.phase, 'commit');
	hear(totem, commitToken([entry(), entry()]));
	t.is(totem.state.phase, 'recovery');
	t.deepEqual(totem.output.unicast, [
		{to: 1, message: commitToken([entry(), entry()], {tokenSeq: 3})},
	]);
	t.deepEqual(totem.state.transitional, [1, 2]);
	t.like(totem.state, {
		tokenSeq: -1,
		aru: 0,
		highSeqReceived: 0,
		installSeq: 0,
		discardTokens: false,
	});
	t.is(totem.state.deadlinesMs[TIMER.token], NOW_MS + TIMERS.tokenMs);
	t.deepEqual(totem.output.reports.at(-1), {kind: 'recovery'});
	t.deepEqual(totem.state.recoverySends, []);
});

test('who was on another ring before does not come along from this one', t => {
	const totem = recovering([entry({ring: {representative: 1, seq: 4}}), entry()]);
	t.deepEqual(totem.state.transitional, [2]);
});

test('four clean visits put the new ring in force, and the application hears who is there', t => {
	const totem = recovering();
	for (let visit = 0; visit < 3; visit += 1) {
		hear(totem, newToken(totem, visit));
	}
	t.is(totem.state.phase, 'recovery');
	t.deepEqual(totem.output.memberships, []);
	hear(totem, newToken(totem, 3));
	t.is(totem.state.phase, 'operational');
	t.deepEqual(totem.output.memberships, [{ring: NEXT_RING, members: [1, 2]}]);
	t.like(totem.state, {
		oldStateSaved: false,
		waitsForTransitionAck: true,
		receivedAll: true,
		rotationCount: 0,
		retransFlagCount: 0,
		originatedToken: false,
	});
	t.deepEqual([totem.state.proc, totem.state.failed], [[1, 2], []]);
	t.deepEqual(totem.state.oldRing, NEXT_RING);
});

test('a flag on the token starts the count of clean visits anew', t => {
	const totem = recovering();
	for (let visit = 0; visit < 3; visit += 1) {
		hear(totem, newToken(totem, visit));
	}
	hear(totem, newToken(totem, 3, {retransFlag: true}));
	t.is(totem.state.retransFlagCount, 0);
	for (let visit = 4; visit < 7; visit += 1) {
		hear(totem, newToken(totem, visit));
	}
	t.is(totem.state.phase, 'recovery');
	hear(totem, newToken(totem, 7));
	t.is(totem.state.phase, 'operational');
});

test('what somebody misses of the old ring is sent again on the new one', t => {
	const totem = gathering(2);
	// It had two messages more than member 1.
	totem.state.queue.items.set(SEQ + 1, totem.message(SEQ + 1, 1));
	totem.state.queue.items.set(SEQ + 2, totem.message(SEQ + 2, 3));
	Object.assign(totem.state, {aru: SEQ + 2, highSeqReceived: SEQ + 2});
	hear(totem, commitToken([entry()]));
	const round = [entry({receivedAll: false}), entry({aru: SEQ + 2})];
	hear(totem, commitToken(round));
	t.is(totem.state.recoverySends.length, 2);
	totem.output.multicast.length = 0;
	totem.output.unicast.length = 0;
	hear(totem, newToken(totem, 0));
	t.deepEqual(
		totem.output.multicast.map(({message}) => message),
		[1, 2].map(seq => ({
			kind: 'data',
			from: 2,
			ring: NEXT_RING,
			seq,
			payload: null,
			payloadBytes: 0,
			wraps: totem.message(SEQ + seq, seq === 1 ? 1 : 3),
		})),
	);
	const [sent] = totem.output.unicast;
	t.like(sent?.message, {kind: 'token', seq: 2, retransFlag: false});
});

test('messages that were sent again are delivered in the old ring’s order, behind gaps only what followed', t => {
	const totem = recovering([entry({aru: SEQ + 1}), entry({receivedAll: false})]);
	const wrapped = (seq: number, old: number, from: number) => ({
		...totem.message(seq, 1),
		ring: NEXT_RING,
		wraps: totem.message(old, from),
	});
	hear(totem, wrapped(1, SEQ + 1, 1), wrapped(2, SEQ + 3, 3), wrapped(3, SEQ + 4, 1));
	const at = {seq: 3, aru: 3};
	for (let visit = 0; visit < 5; visit += 1) {
		hear(totem, newToken(totem, visit, at));
	}
	t.is(totem.state.phase, 'operational');
	t.deepEqual(
		totem.output.delivered.map(({seq}) => seq),
		[SEQ + 1, SEQ + 4],
	);
	t.is(totem.state.highDelivered, 3);
	t.is(totem.state.queue.released, 3);
});

test('a join of a new member breaks a commit or a recovery off, one of an old ring does not', t => {
	const {totem: committing} = committed({}, {aru: SEQ, high: SEQ});
	committing.output.reports.length = 0;
	hear(committing, join(1, {ringSeq: NEXT_RING.seq - 1}), join(3, {ringSeq: NEXT_RING.seq}));
	t.is(committing.state.phase, 'commit');
	hear(committing, join(1, {ringSeq: NEXT_RING.seq, failed: [3]}));
	t.deepEqual(reportsOf(committing), ['gather']);
	const totem = recovering();
	totem.output.reports.length = 0;
	hear(totem, join(1, {ringSeq: NEXT_RING.seq - 1}));
	t.is(totem.state.phase, 'recovery');
	hear(totem, join(1, {ringSeq: NEXT_RING.seq, failed: [3]}));
	t.deepEqual(reportsOf(totem), ['gather', 'gather']);
	t.like(totem.state, {aru: SEQ, highSeqReceived: SEQ, phase: 'gather'});
});

test('a token that is lost on the way to a new ring starts the search again', t => {
	const {totem: committing} = committed({}, {aru: SEQ, high: SEQ});
	committing.output.reports.length = 0;
	committing.state.deadlinesMs.fill(Infinity);
	committing.state.deadlinesMs[TIMER.token] = NOW_MS;
	expireTotem(committing.state, committing.at(NOW_MS));
	t.deepEqual(reportsOf(committing), ['gather']);
	const totem = recovering([entry({aru: SEQ + 1}), entry({receivedAll: false})]);
	totem.output.reports.length = 0;
	totem.state.deadlinesMs.fill(Infinity);
	totem.state.deadlinesMs[TIMER.token] = NOW_MS;
	expireTotem(totem.state, totem.at(NOW_MS));
	t.deepEqual(reportsOf(totem), ['gather']);
	t.like(totem.state, {aru: SEQ, highSeqReceived: SEQ});
});
