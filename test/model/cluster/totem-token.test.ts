/** What one member does with the token: what it sends, asks for, releases and passes on. */
import test from 'ava';
import {TIMER} from '../../../src/model/cluster/totem/state.ts';
import {
	expireTotem,
	receiveTotem,
	requestTokenCallback,
	sendTotem,
} from '../../../src/model/cluster/totem/totem.ts';
import {NOW_MS, oneTotem, RING, SEQ, TIMERS, visit} from './_support/one-totem.ts';

const SEND = {payload: 'word', payloadBytes: 4};

test('an idle visit changes nothing on the token but its own number, and goes to the next member', t => {
	const totem = oneTotem(2);
	const token = totem.token();
	receiveTotem(totem.state, token, totem.at(NOW_MS));
	t.deepEqual(totem.output.unicast, [{to: 3, message: {...token, tokenSeq: token.tokenSeq + 1}}]);
	t.deepEqual(totem.output.multicast, []);
	t.is(totem.state.tokenSeq, token.tokenSeq);
	const {deadlinesMs} = totem.state;
	t.is(deadlinesMs[TIMER.token], NOW_MS + TIMERS.tokenMs);
	t.is(deadlinesMs[TIMER.tokenWarning], NOW_MS + TIMERS.tokenWarningMs);
	t.is(deadlinesMs[TIMER.retransmit], NOW_MS + TIMERS.retransmitMs);
	t.is(deadlinesMs[TIMER.hold], Infinity);
	t.is(deadlinesMs[TIMER.merge], Infinity);
});

test('a token that was seen, one of another ring and any while looking for members are left alone', t => {
	const totem = oneTotem(2);
	t.is(visit(totem, {tokenSeq: 100}), null);
	t.is(visit(totem, {ring: {...RING, seq: 12}}), null);
	totem.state.discardTokens = true;
	t.is(visit(totem), null);
	t.is(totem.state.tokenSeq, 100);
});

test('messages get the next numbers, seventeen a visit at most, and count in the window', t => {
	const totem = oneTotem(2);
	for (let count = 0; count < 20; count += 1) {
		t.true(sendTotem(totem.state, SEND, totem.at(NOW_MS)));
	}
	const token = visit(totem, {flowCount: 5, backlog: 2});
	t.is(token?.seq, SEQ + 17);
	t.is(token?.flowCount, 5 + 17);
	t.is(token?.backlog, 2 + 20);
	t.deepEqual(
		totem.output.multicast.map(({message, flush}) => [message, flush]),
		Array.from({length: 17}, (_, index) => [
			{kind: 'data', from: 2, ring: RING, seq: SEQ + 1 + index, ...SEND, wraps: null},
			false,
		]),
	);
	t.is(totem.state.sends.length, 3);
	t.is(totem.output.delivered.length, 17);
	// The next visit takes its own share off again before it adds what it sends then.
	totem.output.multicast.length = 0;
	const next = visit(totem, {seq: SEQ + 17, aru: SEQ + 17, flowCount: 17, backlog: 20});
	t.is(next?.flowCount, 17 + 3 - 17);
	t.is(next?.backlog, 20 + 3 - 20);
	t.is(totem.output.multicast.length, 3);
	const last = visit(totem, {seq: SEQ + 20, aru: SEQ + 20, flowCount: 3, backlog: 3});
	t.is(last?.flowCount, 0);
	t.is(last?.backlog, 0);
});

test('what others have in the window is not this member’s to send', t => {
	const sent = [33, 34, 49, 50, 51].map(flowCount => {
		const totem = oneTotem(2);
		for (let count = 0; count < 20; count += 1) {
			sendTotem(totem.state, SEND, totem.at(NOW_MS));
		}
		visit(totem, {flowCount});
		return totem.output.multicast.length;
	});
	t.deepEqual(sent, [17, 16, 1, 0, 0]);
});

test('with a backlog all over the ring each member sends its share of the window', t => {
	const sentWith = (localBacklog: number, ringBacklog: number): number => {
		const totem = oneTotem(2);
		for (let count = 0; count < 20; count += 1) {
			sendTotem(totem.state, SEND, totem.at(NOW_MS));
		}
		totem.state.flowBacklogBefore = localBacklog;
		visit(totem, {backlog: ringBacklog});
		return totem.output.multicast.length;
	};
	// The ring's backlog is what the token says, with this member's old figure replaced by its 20 of now.
	t.is(sentWith(10, 90), Math.trunc((50 * 10) / (90 + 20 - 10)));
	t.is(sentWith(20, 200), Math.trunc((50 * 20) / 200));
	// A share that rounds to nothing does not silence it.
	t.is(sentWith(1, 200), 17);
	t.is(sentWith(0, 0), 17);
});

test('what others miss is sent again as far as the window allows, and taken off the list', t => {
	const totem = oneTotem(2);
	for (const seq of [SEQ + 1, SEQ + 2]) {
		receiveTotem(totem.state, totem.message(seq), totem.at(NOW_MS));
	}
	const asked = [SEQ + 1, SEQ + 2, SEQ + 3, SEQ];
	const token = visit(totem, {seq: SEQ + 2, retransmits: asked, flowCount: 49});
	t.deepEqual(
		totem.output.multicast.map(({message}) => message),
		[totem.message(SEQ + 1)],
	);
	t.deepEqual(token?.retransmits, asked.slice(1));
	t.is(token?.flowCount, 50);
	t.deepEqual(totem.output.reports, [{kind: 'retransmit-list', seqs: asked}]);
});

test('a message is asked for at the fifth visit without it, and the token says how far this member is', t => {
	const totem = oneTotem(2);
	receiveTotem(totem.state, totem.message(SEQ + 2), totem.at(NOW_MS));
	const lists: (readonly number[] | undefined)[] = [];
	for (let visits = 1; visits <= 6; visits += 1) {
		const token = visit(totem, {
			seq: SEQ + 2,
			aru: SEQ + 2,
			retransmits: visits === 6 ? [SEQ + 1] : [],
		});
		lists.push(token?.retransmits);
		t.is(token?.aru, SEQ);
		t.is(token?.aruNode, 2);
	}
	t.deepEqual(lists, [[], [], [], [], [SEQ + 1], [SEQ + 1]]);
	t.is(totem.output.delivered.length, 0);
	receiveTotem(totem.state, totem.message(SEQ + 1), totem.at(NOW_MS));
	t.deepEqual(
		totem.output.delivered.map(({seq}) => seq),
		[SEQ + 1, SEQ + 2],
	);
	const healed = visit(totem, {seq: SEQ + 2, aru: SEQ, aruNode: 2});
	t.is(healed?.aru, SEQ + 2);
	t.is(healed?.aruNode, 0);
});

test('thirty are asked for at once, what others ask for included', t => {
	const totem = oneTotem(2, {limits: {missCount: 1}});
	const token = visit(totem, {seq: SEQ + 60, aru: SEQ + 60, retransmits: [7, 8]});
	const seqs = Array.from({length: 28}, (_, index) => SEQ + 1 + index);
	t.deepEqual(token?.retransmits, [7, 8, ...seqs]);
});

test('what another member has not received stays its own word', t => {
	const totem = oneTotem(2);
	const token = visit(totem, {seq: SEQ, aru: SEQ - 5, aruNode: 3});
	t.is(token?.aru, SEQ - 5);
	t.is(token?.aruNode, 3);
});

test('a member that gets nothing any more declares itself failed after so many rotations', t => {
	const totem = oneTotem(2, {limits: {failReceive: 3}});
	const stuck = {seq: SEQ + 1, aru: SEQ, aruNode: 2};
	for (let rotation = 1; rotation <= 3; rotation += 1) {
		t.not(visit(totem, stuck), null);
		t.is(totem.state.aruStandstill, rotation);
	}
	// Another member's standstill, or one that ended, is not counted.
	t.not(visit(totem, {...stuck, aru: SEQ - 1, aruNode: 3}), null);
	t.is(totem.state.aruStandstill, 0);
	for (let rotation = 0; rotation <= 3; rotation += 1) {
		t.not(visit(totem, stuck), null);
	}
	t.is(visit(totem, stuck), null);
	t.deepEqual(totem.output.reports.slice(0, 1), [{kind: 'failed-to-receive'}]);
	t.deepEqual(totem.state.failed, [2]);
	t.true(totem.state.failedToReceive);
	t.is(totem.state.phase, 'gather');
});

test('the application is called after the token was passed on, again where it was not ready', t => {
	const totem = oneTotem(2);
	visit(totem);
	t.is(totem.output.callbacks, 0);
	requestTokenCallback(totem.state, totem.at(NOW_MS));
	totem.answer = false;
	visit(totem);
	visit(totem);
	t.is(totem.output.callbacks, 2);
	totem.answer = true;
	visit(totem);
	visit(totem);
	t.is(totem.output.callbacks, 3);
});

test('what everybody has is forgotten, as far as the token said in the rotation before as well', t => {
	const totem = oneTotem(2);
	for (const seq of [SEQ + 1, SEQ + 2, SEQ + 3]) {
		receiveTotem(totem.state, totem.message(seq), totem.at(NOW_MS));
	}
	const all = {seq: SEQ + 3, aru: SEQ + 3};
	visit(totem, {...all, aru: SEQ + 2});
	t.is(totem.state.queue.released, SEQ);
	visit(totem, all);
	t.is(totem.state.queue.released, SEQ + 2);
	visit(totem, all);
	t.is(totem.state.queue.released, SEQ + 3);
	t.is(totem.state.queue.items.size, 0);
});

test('a full queue takes no more messages', t => {
	const totem = oneTotem(2, {limits: {sendQueueMax: 2}});
	const taken = [1, 2, 3].map(() => sendTotem(totem.state, SEND, totem.at(NOW_MS)));
	t.deepEqual(taken, [true, true, false]);
});

test('while a membership is synchronised other messages wait', t => {
	const totem = oneTotem(2);
	sendTotem(totem.state, SEND, totem.at(NOW_MS));
	totem.state.waitsForTransitionAck = true;
	sendTotem(totem.state, {...SEND, payload: 'synchronises'}, totem.at(NOW_MS));
	visit(totem);
	const payloads = () =>
		totem.output.multicast.map(({message}) => (message.kind === 'data' ? message.payload : null));
	t.deepEqual(payloads(), ['synchronises']);
	totem.state.waitsForTransitionAck = false;
	visit(totem, {seq: SEQ + 1, aru: SEQ + 1});
	t.deepEqual(payloads(), ['synchronises', 'word']);
});

test('messages wait while too many numbers are not released', t => {
	const sentAt = (released: number): number => {
		const totem = oneTotem(2, {limits: {sortQueueSize: 100}});
		sendTotem(totem.state, SEND, totem.at(NOW_MS));
		totem.state.queue.released = released;
		totem.state.lastAru = released;
		visit(totem, {aru: released});
		return totem.output.multicast.length;
	};
	// The whole window, and what this member might send, must fit behind what is held.
	t.is(sentAt(SEQ - (100 - 17 - 50)), 1);
	t.is(sentAt(SEQ - (100 - 17 - 50) - 1), 0);
});

test('an unanswered token is repeated, and a late one is reported as late', t => {
	const totem = oneTotem(2);
	visit(totem);
	const sent = totem.state.sentToken;
	totem.output.unicast.length = 0;
	expireTotem(totem.state, totem.at(NOW_MS + TIMERS.retransmitMs));
	t.deepEqual(totem.output.unicast, [{to: 3, message: sent}]);
	t.is(totem.state.deadlinesMs[TIMER.retransmit], NOW_MS + 2 * TIMERS.retransmitMs);
	totem.state.deadlinesMs[TIMER.retransmit] = Infinity;
	expireTotem(totem.state, totem.at(NOW_MS + TIMERS.tokenWarningMs - 1));
	t.deepEqual(totem.output.reports, []);
	expireTotem(totem.state, totem.at(NOW_MS + TIMERS.tokenWarningMs));
	t.deepEqual(totem.output.reports, [{kind: 'token-late'}]);
	t.is(totem.state.deadlinesMs[TIMER.tokenWarning], NOW_MS + 2 * TIMERS.tokenWarningMs);
	totem.state.deadlinesMs[TIMER.tokenWarning] = Infinity;
	expireTotem(totem.state, totem.at(NOW_MS + TIMERS.tokenMs));
	t.deepEqual(totem.output.reports.slice(1), [{kind: 'processor-failed'}, {kind: 'gather'}]);
	t.is(totem.state.deadlinesMs[TIMER.consensus], NOW_MS + TIMERS.tokenMs + TIMERS.consensusMs);
	t.is(totem.state.deadlinesMs[TIMER.join], NOW_MS + TIMERS.tokenMs + TIMERS.joinMs);
});

test('the representative tells other rings of itself when the merge timer ends, nobody else does', t => {
	for (const [nodeid, words] of [
		[1, [{message: {kind: 'merge-detect', from: 1, ring: RING}, flush: true}]],
		[2, []],
	] as const) {
		const totem = oneTotem(nodeid);
		totem.state.deadlinesMs[TIMER.merge] = NOW_MS;
		expireTotem(totem.state, totem.at(NOW_MS));
		t.deepEqual(totem.output.multicast, [...words]);
		t.is(totem.state.deadlinesMs[TIMER.merge], Infinity);
	}
});
