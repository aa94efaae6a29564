/** The algorithm lms: the last man standing, if nobody with a better claim is left. */
import test from 'ava';
import type {QdeviceTieBreaker} from '../../../src/model/cluster/qdevice/qdevice.types.ts';
import {
	FOUR,
	halves,
	introduce,
	lastAnswer,
	oneQnetd,
	report,
	type NodeSpec,
} from './_support/one-qnetd.ts';
import {HEARTBEAT_MS} from './_support/qdevice-times.ts';

const LMS = {algorithm: 'lms', configured: FOUR} as const;

/** What lms answers the last of these to report, when all others have. */
function lmsAnswer(tieBreaker: QdeviceTieBreaker, nodes: readonly NodeSpec[]): string | undefined {
	const qnetd = oneQnetd();
	for (const {nodeid} of nodes) {
		introduce(qnetd, nodeid, {...LMS, tieBreaker});
	}
	// Twice, so that nobody is a newcomer and every ring is known.
	for (const node of [...nodes, ...nodes]) {
		qnetd.take();
		report(qnetd, node);
	}
	const answer = lastAnswer(qnetd);
	return answer !== undefined && 'vote' in answer ? answer.vote : undefined;
}

test('lms lets the larger part win, then the tie-break node', t => {
	const [first, second, third, fourth] = halves();
	if (first === undefined || second === undefined || third === undefined || fourth === undefined) {
		t.fail();
		return;
	}
	t.is(lmsAnswer('lowest', [first]), 'ack');
	t.is(lmsAnswer('lowest', [third, fourth, first, second]), 'ack');
	t.is(lmsAnswer('lowest', [first, second, third, fourth]), 'nack');
	t.is(lmsAnswer('highest', [first, second, third, fourth]), 'ack');
	t.is(lmsAnswer('highest', [third, fourth, first, second]), 'nack');
	t.is(lmsAnswer('lowest', [first, third, fourth]), 'ack');
	t.is(lmsAnswer('highest', [third, fourth, first]), 'nack');
	// Only the named node itself wins, not its partition.
	t.is(lmsAnswer({nodeid: 4}, [first, second, third, fourth]), 'ack');
	t.is(lmsAnswer({nodeid: 3}, [first, second, third, fourth]), 'nack');
});

test('lms waits a quarter of a heartbeat for the others of the ring, and then tells by itself', t => {
	const qnetd = oneQnetd();
	for (const nodeid of [1, 2]) {
		introduce(qnetd, nodeid, LMS);
	}
	report(qnetd, {nodeid: 1, ring: 4, members: [1, 2]});
	qnetd.take();
	report(qnetd, {nodeid: 2, ring: 8, members: [1, 2]});
	const ringId = {nodeid: 1, seq: 8};
	t.deepEqual(qnetd.take(), [
		{arms: 'dead-peer', of: 2, delayMs: 1.5 * HEARTBEAT_MS},
		{cancels: 'algorithm', of: 2},
		{arms: 'algorithm', of: 2, delayMs: HEARTBEAT_MS / 4},
		{to: 2, message: {type: 'membership-reply', ringId, vote: 'wait-for-reply'}},
	]);
	qnetd.expire(2, 'algorithm');
	t.deepEqual(qnetd.take(), [
		{cancels: 'algorithm', of: 2},
		{arms: 'algorithm', of: 2, delayMs: HEARTBEAT_MS / 4},
	]);
	report(qnetd, {nodeid: 1, ring: 8, members: [1, 2]});
	qnetd.take();
	qnetd.expire(2, 'algorithm');
	t.deepEqual(qnetd.take(), [
		{cancels: 'algorithm', of: 2},
		{to: 2, message: {type: 'vote-info', sequence: 1, ringId, vote: 'ack'}},
	]);
	qnetd.hear(2, {type: 'quorum', quorate: true});
	t.deepEqual(lastAnswer(qnetd), {type: 'quorum-reply', ringId, vote: 'ack'});
});

test('under lms a newcomer takes no vote from a part that has one', t => {
	const qnetd = oneQnetd();
	introduce(qnetd, 2, LMS);
	report(qnetd, {nodeid: 2, ring: 4, members: [2]});
	report(qnetd, {nodeid: 2, ring: 4, members: [2]});
	t.like(lastAnswer(qnetd), {vote: 'ack'});
	introduce(qnetd, 1, {...LMS, ring: 8});
	report(qnetd, {nodeid: 1, ring: 8, members: [1]});
	t.like(lastAnswer(qnetd), {vote: 'nack'});
	qnetd.take();
	qnetd.hear(1, {type: 'quorum', quorate: true});
	t.like(lastAnswer(qnetd), {vote: 'nack'});
	t.is(qnetd.qnetd.clients.get(1)?.lastResult, undefined);
	// The part that had it gone, it may win.
	qnetd.lose(2);
	qnetd.take();
	qnetd.hear(1, {type: 'quorum', quorate: true});
	t.like(lastAnswer(qnetd), {vote: 'ack'});
});
