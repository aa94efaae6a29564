import test from 'ava';
import {
	cutFromQnetd,
	firstNotifiedAtMs,
	killNode,
	nodeOf,
	quorate,
	rebootNode,
	splitNodes,
	startArbiter,
} from './_support/arbiter.ts';
import {ONE_WAY_DELAY_MS, startQnetd, stopQnetd} from './_support/arbiter-connections.ts';
import type {Arbiter} from './_support/arbiter.types.ts';
import {passTime} from './_support/bench-clock.ts';
import {ECHO_MISSED_MS, HEARTBEAT_MS} from './_support/qdevice-times.ts';

/** qnetd drops a node after one and a half heartbeats without a word. */
const DEAD_PEER_MS = 1.5 * HEARTBEAT_MS;
/** Token 3000 and consensus 1.2 · 3000, as in the two nodes of the recorded runs. */
const MEMBERSHIP_MS = 3000 + 1.2 * 3000;
/** Room for the messages that a vote takes: a few one-way delays and a token rotation. */
const EXCHANGE_MS = 20 * ONE_WAY_DELAY_MS;

/** Lets time pass until the node has just sent a heartbeat. */
const untilHeartbeatOf = (arbiter: Arbiter, nodeid: number): void => {
	const {device} = nodeOf(arbiter, nodeid);
	const sent = device.echoSent;
	for (let steps = 0; device.echoSent === sent; steps += 1) {
		if (steps > HEARTBEAT_MS + 1) throw new Error('no heartbeat');
		passTime(arbiter, 1);
	}
};

/** Two nodes of which the second wins a tie, long enough after their start to be at rest. */
const startPair = (): Arbiter => {
	const arbiter = startArbiter({nodeids: [1, 2], net: {votes: 1, tieBreaker: 'highest'}});
	passTime(arbiter, 30_000);
	return arbiter;
};

test('both nodes of a pair have the device’s vote while all is well', t => {
	const arbiter = startPair();
	t.deepEqual(quorate(arbiter), [true, true]);
	t.deepEqual(
		arbiter.nodes.map(node => node.device.castVote),
		['ack', 'ack'],
	);
});

test('the loser of a split has confirmed its NACK before the winner gets its ACK', t => {
	const arbiter = startPair();
	const cutAtMs = arbiter.nowMs;
	splitNodes(arbiter, [1], [2]);
	passTime(arbiter, MEMBERSHIP_MS + 100);
	t.deepEqual(quorate(arbiter), [false, true]);
	const lines = arbiter.log.filter(entry => entry.atMs > cutAtMs).map(entry => entry.line);
	const nack = lines.indexOf('qnetd>1 vote-info nack');
	const confirmed = lines.indexOf('1>qnetd vote-info-reply', nack);
	const ack = lines.indexOf('qnetd>2 vote-info ack', nack);
	t.true(nack >= 0 && nack < confirmed && confirmed < ack, lines.join('\n'));
	const lostAtMs =
		firstNotifiedAtMs(nodeOf(arbiter, 1), {quorate: false, members: '1'}, cutAtMs) ?? 0;
	const keptAtMs =
		firstNotifiedAtMs(nodeOf(arbiter, 2), {quorate: true, members: '2'}, cutAtMs) ?? 0;
	// One way for the NACK to come, one for its confirmation, one for the ACK: the loser is first.
	t.true(keptAtMs - lostAtMs <= 3 * ONE_WAY_DELAY_MS + 2 * EXCHANGE_MS);
	t.true(lostAtMs - cutAtMs <= MEMBERSHIP_MS + EXCHANGE_MS);
});

test('two halves are quorate at once when the winner loses qnetd after the split', t => {
	// Measured with real daemons: node 1 becomes quorate 2.6 to 4.0 s before node 2 loses its vote.
	for (const restMs of [0, 2000, 5000, 7900]) {
		const arbiter = startPair();
		splitNodes(arbiter, [1], [2]);
		passTime(arbiter, MEMBERSHIP_MS + 10_000);
		untilHeartbeatOf(arbiter, 2);
		passTime(arbiter, 5 * ONE_WAY_DELAY_MS + restMs);
		const cutAtMs = arbiter.nowMs;
		cutFromQnetd(arbiter, 2);
		passTime(arbiter, 30_000);
		const gainedAtMs = firstNotifiedAtMs(
			nodeOf(arbiter, 1),
			{quorate: true, members: '1'},
			cutAtMs,
		);
		const lostAtMs = firstNotifiedAtMs(nodeOf(arbiter, 2), {quorate: false, members: '2'}, cutAtMs);
		if (gainedAtMs === undefined || lostAtMs === undefined) {
			t.fail(`no change of quorum with the cut ${restMs} ms after a heartbeat`);
			return;
		}
		// The last word of node 2 was its heartbeat: qnetd gives it up 12 s later, node 2 gives qnetd
		// up 16 s later.
		const overlapMs = lostAtMs - gainedAtMs;
		t.true(Math.abs(overlapMs - (ECHO_MISSED_MS - DEAD_PEER_MS)) <= EXCHANGE_MS, `${overlapMs}`);
		t.true(overlapMs >= 2600 && overlapMs <= 4000);
	}
});

test('the overlap shrinks by what the winner still said after its last heartbeat', t => {
	const arbiter = startPair();
	untilHeartbeatOf(arbiter, 2);
	// The winner reports its new ring 1.4 s after a heartbeat, and is cut off at once.
	const sinceHeartbeatMs = 1400;
	passTime(arbiter, HEARTBEAT_MS + sinceHeartbeatMs - MEMBERSHIP_MS);
	splitNodes(arbiter, [1], [2]);
	passTime(arbiter, MEMBERSHIP_MS + 100);
	t.deepEqual(quorate(arbiter), [false, true]);
	const cutAtMs = arbiter.nowMs;
	cutFromQnetd(arbiter, 2);
	passTime(arbiter, 30_000);
	const gainedAtMs =
		firstNotifiedAtMs(nodeOf(arbiter, 1), {quorate: true, members: '1'}, cutAtMs) ?? 0;
	const lostAtMs =
		firstNotifiedAtMs(nodeOf(arbiter, 2), {quorate: false, members: '2'}, cutAtMs) ?? 0;
	const expectedMs = ECHO_MISSED_MS - DEAD_PEER_MS - sinceHeartbeatMs;
	t.true(Math.abs(lostAtMs - gainedAtMs - expectedMs) <= 2 * EXCHANGE_MS);
});

test('both cuts at once: the survivor waits for qnetd to give up the other, who notices later', t => {
	// Measured with real daemons: node 1 at 7.05 s, node 2 out at 10.9 s. A cut 4.95 s after node 2's
	// last heartbeat makes qnetd drop it at 12 − 4.95 = 7.05 s, later than the new ring at 6.6 s.
	const sinceHeartbeatMs = 4950;
	const arbiter = startPair();
	untilHeartbeatOf(arbiter, 2);
	passTime(arbiter, sinceHeartbeatMs);
	const cutAtMs = arbiter.nowMs;
	splitNodes(arbiter, [1], [2]);
	cutFromQnetd(arbiter, 2);
	passTime(arbiter, 30_000);
	const keptAtMs =
		firstNotifiedAtMs(nodeOf(arbiter, 1), {quorate: true, members: '1'}, cutAtMs) ?? 0;
	const lostAtMs =
		firstNotifiedAtMs(nodeOf(arbiter, 2), {quorate: false, members: '2'}, cutAtMs) ?? 0;
	t.true(Math.abs(keptAtMs - cutAtMs - (DEAD_PEER_MS - sinceHeartbeatMs)) <= EXCHANGE_MS);
	t.true(Math.abs(lostAtMs - cutAtMs - (ECHO_MISSED_MS - sinceHeartbeatMs)) <= EXCHANGE_MS);
	// Until then node 2's services still hold the ring of both for quorate.
	t.is(nodeOf(arbiter, 2).history.filter(entry => entry.atMs > cutAtMs).length, 1);
});

test('a survivor is quorate when ring and qnetd have both given up its peer', t => {
	for (const sinceHeartbeatMs of [1000, 7000]) {
		const arbiter = startPair();
		untilHeartbeatOf(arbiter, 1);
		passTime(arbiter, sinceHeartbeatMs);
		const killedAtMs = arbiter.nowMs;
		killNode(arbiter, 1);
		passTime(arbiter, 20_000);
		const keptAtMs =
			firstNotifiedAtMs(nodeOf(arbiter, 2), {quorate: true, members: '2'}, killedAtMs) ?? 0;
		const expectedMs = Math.max(MEMBERSHIP_MS, DEAD_PEER_MS - sinceHeartbeatMs);
		t.true(Math.abs(keptAtMs - killedAtMs - expectedMs) <= EXCHANGE_MS, `${keptAtMs - killedAtMs}`);
	}
});

test('a silent qnetd is noticed between one and two heartbeats after it fell silent', t => {
	for (const sinceHeartbeatMs of [100, 4000, 7900]) {
		const arbiter = startPair();
		untilHeartbeatOf(arbiter, 1);
		passTime(arbiter, sinceHeartbeatMs);
		const cutAtMs = arbiter.nowMs;
		cutFromQnetd(arbiter, 1);
		passTime(arbiter, ECHO_MISSED_MS - sinceHeartbeatMs - 1);
		t.is(nodeOf(arbiter, 1).device.castVote, 'ack');
		passTime(arbiter, 2);
		t.is(nodeOf(arbiter, 1).device.castVote, 'nack');
		const noticedMs = arbiter.nowMs - cutAtMs;
		t.true(noticedMs > HEARTBEAT_MS && noticedMs <= ECHO_MISSED_MS);
	}
});

test('the nodes keep quorum without the device’s vote when only qnetd’s daemon dies', t => {
	const arbiter = startPair();
	stopQnetd(arbiter);
	passTime(arbiter, 100);
	t.deepEqual(
		arbiter.nodes.map(node => node.device.castVote),
		['nack', 'nack'],
	);
	t.deepEqual(quorate(arbiter), [true, true]);
	startQnetd(arbiter);
	// A pause of half of 0.9 · 5 s, a refused or stale attempt of at most one heartbeat, then votes.
	passTime(arbiter, 0.5 * 4500 + HEARTBEAT_MS + 100);
	t.deepEqual(
		arbiter.nodes.map(node => node.device.castVote),
		['ack', 'ack'],
	);
});

test('a node that is back before qnetd has given it up is turned away as its own duplicate', t => {
	const arbiter = startPair();
	untilHeartbeatOf(arbiter, 1);
	const lastWordAtMs = arbiter.nowMs;
	rebootNode(arbiter, 1);
	const {device} = nodeOf(arbiter, 1);
	passTime(arbiter, EXCHANGE_MS);
	t.is(device.phase, 'asleep');
	// The bench's pause is half of 0.9 · 5 s long: it tries about every 2.25 s.
	const pauseMs = 0.5 * 4500;
	passTime(arbiter, lastWordAtMs + DEAD_PEER_MS - arbiter.nowMs - EXCHANGE_MS);
	t.is(device.castVote, 'nack');
	passTime(arbiter, pauseMs + 2 * EXCHANGE_MS);
	t.is(device.castVote, 'ack');
});

test('a daemon that never reaches qnetd votes NACK from its first timeout on', t => {
	const arbiter = startArbiter({nodeids: [1, 2]});
	cutFromQnetd(arbiter, 1);
	cutFromQnetd(arbiter, 2);
	passTime(arbiter, HEARTBEAT_MS - 1);
	t.is(nodeOf(arbiter, 1).device.castVote, undefined);
	passTime(arbiter, 2);
	t.is(nodeOf(arbiter, 1).device.castVote, 'nack');
	t.deepEqual(quorate(arbiter), [true, true]);
});
