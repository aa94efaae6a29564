/** One instance of votequorum by itself, through rings, leaves and losses. */
import test from 'ava';
import {quorumStatus} from '../../../src/model/cluster/votequorum/status.ts';
import {
	activateSync,
	beginSync,
	deliver,
	leave,
	processSync,
	timerExpired,
} from '../../../src/model/cluster/votequorum/votequorum.ts';
import {
	NODE_FLAGS,
	type NodeInfoMessage,
} from '../../../src/model/cluster/votequorum/votequorum.types.ts';
import {deviceInfo, info, oneNode, RING, withDevice} from './_support/one-votequorum.ts';

const {quorate, leaving, waitForAllPending, first} = NODE_FLAGS;

test('a node tells of itself when it starts, and of itself and its device on a new ring, once', t => {
	const node = oneNode(3);
	const localInfo = info(1, {flags: first});
	t.deepEqual(node.take(), [['send', localInfo]]);
	beginSync(node.vq, [1, 2], RING);
	t.deepEqual(node.take(), []);
	t.true(processSync(node.vq));
	t.deepEqual(node.take(), [
		['send', info(1)],
		['send', deviceInfo(0)],
		['ring', [1, 2], 4],
	]);
	t.true(processSync(node.vq));
	t.deepEqual(node.take(), []);
	activateSync(node.vq);
	t.deepEqual(node.take(), [['quorum', [1, 2], 4, false]]);
	deliver(node.vq, 2, info(2));
	t.deepEqual(node.take(), [['quorum', [1, 2], 4, true]]);
	deliver(node.vq, 2, info(2));
	t.deepEqual(node.take(), []);
});

test('alone on its ring a node is still the first', t => {
	const node = oneNode(3);
	beginSync(node.vq, [1], RING);
	t.is(node.vq.self.flags, first);
	beginSync(node.vq, [1, 2], RING);
	t.is(node.vq.self.flags, 0);
});

test('a node whose vote is enough is quorate before any ring', t => {
	const node = oneNode(1);
	t.deepEqual(node.take(), [
		['quorum', [], 0, true],
		['send', info(1, {expectedVotes: 1, flags: first | quorate})],
	]);
});

test('an orderly leave is announced, and counted out by the others only with allow_downscale', t => {
	const node = oneNode(3);
	node.form([1, 2, 3]);
	node.take();
	leave(node.vq);
	t.deepEqual(node.take(), []);
	const shrinking = oneNode(4, {allowDownscale: true});
	shrinking.form([1, 2, 3, 4]);
	shrinking.take();
	const {flags} = shrinking.vq.self;
	leave(shrinking.vq);
	t.deepEqual(shrinking.take(), [['send', info(1, {expectedVotes: 4, flags: flags | leaving})]]);
	const staying = oneNode(4, {allowDownscale: true});
	staying.form([1, 2, 3, 4]);
	t.is(staying.vq.quorumVotes, 3);
	staying.take();
	deliver(staying.vq, 4, info(4, {expectedVotes: 4, flags: leaving}));
	// Never below what the file expects.
	t.is(staying.vq.quorumVotes, Math.floor(4 / 2) + 1);
	t.is(staying.vq.peers.find(({nodeid}) => nodeid === 2)?.expectedVotes, 3);
});

test('expected votes that grow are kept on disk where they are tracked, and read from there', t => {
	const node = oneNode(2, {allowDownscale: true});
	t.deepEqual(node.take()[0], ['store', 2]);
	node.form([1, 2, 3], {expectedVotes: 2});
	t.true(node.take().some(([word, votes]) => word === 'store' && votes === 3));
	node.form([1, 2, 3], {expectedVotes: 2});
	t.false(node.take().some(([word]) => word === 'store'));
	const stored = oneNode(2, {allowDownscale: true}, 5);
	t.is(stored.vq.self.expectedVotes, 5);
	t.false(stored.take().some(([word]) => word === 'store'));
	const untracked = oneNode(2, {}, 5);
	t.is(untracked.vq.self.expectedVotes, 2);
	t.false(untracked.take().some(([word]) => word === 'store'));
});

test('wait_for_all ends when a quorate node says that it has ended, not before', t => {
	const node = oneNode(3, {waitForAll: true});
	t.is(node.vq.self.flags & waitForAllPending, waitForAllPending);
	node.form([1, 2]);
	t.false(node.vq.quorate);
	deliver(node.vq, 2, info(2, {flags: quorate | waitForAllPending}));
	t.true(node.vq.waitForAllPending);
	deliver(node.vq, 2, info(2));
	t.true(node.vq.waitForAllPending);
	deliver(node.vq, 2, info(2, {flags: quorate}));
	t.false(node.vq.waitForAllPending);
	t.is(node.vq.self.flags & waitForAllPending, 0);
	const plain = oneNode(3);
	t.is(plain.vq.self.flags, first);
	t.false(plain.vq.waitForAllPending);
});

test('last_man_standing waits for its window after a loss, and lowers the quorum when it has passed', t => {
	const node = oneNode(5, {lastManStanding: true, lastManStandingWindowMs: 9000});
	node.form([1, 2, 3, 4, 5]);
	node.take();
	beginSync(node.vq, [1, 2, 3], {nodeid: 1, seq: 8});
	t.deepEqual(node.take(), [['arm', 'last-man-standing', 9000]]);
	activateSync(node.vq);
	timerExpired(node.vq, 'last-man-standing');
	t.is(node.vq.quorumVotes, Math.floor(3 / 2) + 1);
	t.is(node.vq.self.expectedVotes, 3);
	t.false(node.vq.lastManStandingTimerArmed);
	node.vq.quorate = false;
	node.vq.quorumVotes = 9;
	timerExpired(node.vq, 'last-man-standing');
	t.is(node.vq.quorumVotes, 9);
	const same = oneNode(3, {lastManStanding: true});
	same.form([1, 2, 3]);
	same.take();
	beginSync(same.vq, [1, 2, 3], {nodeid: 1, seq: 8});
	t.deepEqual(same.take(), []);
	const heavy = oneNode(3, {lastManStanding: true});
	heavy.form([1, 2, 3]);
	deliver(heavy.vq, 2, info(2, {votes: 2}));
	t.false(heavy.vq.lastManStanding);
});

test('what the tools show is counted over the members, with the device where it casts', t => {
	const node = withDevice(true);
	deliver(node.vq, 2, info(2, {votes: 1, expectedVotes: 4, flags: quorate}));
	const status = quorumStatus(node.vq);
	t.is(status.totalVotes, 1 + 1 + 1);
	const plain = oneNode(3);
	plain.form([1, 2, 3]);
	t.like(quorumStatus(plain.vq), {
		quorate: true,
		expectedVotes: 3,
		totalVotes: 3,
		quorumVotes: 2,
		members: [1, 2, 3],
	});
	plain.form([1], {}, 8);
	t.like(quorumStatus(plain.vq), {quorate: false, totalVotes: 1, quorumVotes: 2});
});

test('what a node says for the first time counts, and again only where something has changed', t => {
	const changes: readonly Partial<NodeInfoMessage>[] = [
		{votes: 2},
		{expectedVotes: 9, flags: quorate},
		{flags: waitForAllPending},
	];
	for (const change of changes) {
		const node = oneNode(3);
		node.form([1, 2, 3]);
		// Spoilt on purpose, so that a new calculation shows.
		node.vq.quorumVotes = 0;
		deliver(node.vq, 2, info(2));
		t.is(node.vq.quorumVotes, 0);
		deliver(node.vq, 2, info(2, change));
		t.not(node.vq.quorumVotes, 0);
	}
	const fresh = oneNode(3);
	fresh.form([1, 2]);
	fresh.vq.quorumVotes = 0;
	deliver(fresh.vq, 3, info(3));
	t.is(fresh.vq.quorumVotes, 2);
	fresh.vq.quorumVotes = 0;
	deliver(fresh.vq, 1, info(1, {flags: fresh.vq.self.flags}));
	t.is(fresh.vq.quorumVotes, 2);
});

test('an inquorate node takes what a quorate one expects, and lets its quorum fall to it', t => {
	const node = oneNode(5);
	node.form([1, 2]);
	t.false(node.vq.quorate);
	t.is(node.vq.quorumVotes, 3);
	deliver(node.vq, 2, info(2, {expectedVotes: 3, flags: quorate}));
	t.is(node.vq.self.expectedVotes, 3);
	t.is(node.vq.quorumVotes, 2);
	t.true(node.vq.quorate);
	deliver(node.vq, 2, info(2, {expectedVotes: 9, flags: quorate}));
	t.is(node.vq.self.expectedVotes, 3);
});

test('the lowest and highest member are those of the last moment with enough votes', t => {
	const node = oneNode(4, {autoTieBreaker: true, autoTieBreakerNode: 'highest'});
	t.deepEqual([node.vq.lowestNodeid, node.vq.highestNodeid], [-1, -1]);
	node.form([1, 2, 3, 4]);
	t.deepEqual([node.vq.lowestNodeid, node.vq.highestNodeid], [1, 4]);
	node.form([1, 2], {}, 8);
	t.deepEqual([node.vq.lowestNodeid, node.vq.highestNodeid], [1, 4]);
	t.false(node.vq.quorate);
	const lowest = oneNode(4, {autoTieBreaker: true});
	lowest.form([1, 2, 3, 4]);
	lowest.form([1, 2], {}, 8);
	t.true(lowest.vq.quorate);
	lowest.form([1], {}, 12);
	t.false(lowest.vq.quorate);
	t.is(quorumStatus(lowest.vq).totalVotes, 1);
});
