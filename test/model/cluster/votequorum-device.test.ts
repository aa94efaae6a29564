/** One instance of votequorum by itself, with a quorum device: its registration, its polls, its silence. */
import test from 'ava';
import {
	pollDevice,
	registerDevice,
	unregisterDevice,
} from '../../../src/model/cluster/votequorum/device.ts';
import {
	beginSync,
	deliver,
	processSync,
	timerExpired,
} from '../../../src/model/cluster/votequorum/votequorum.ts';
import {NODE_FLAGS} from '../../../src/model/cluster/votequorum/votequorum.types.ts';
import {DEVICE, deviceInfo, info, oneNode, RING, withDevice} from './_support/one-votequorum.ts';

const {quorate, qdeviceRegistered, qdeviceAlive, qdeviceCastVote} = NODE_FLAGS;

test('a device is registered when its request comes back, once', t => {
	const node = oneNode(2, {device: DEVICE});
	node.form([1, 2]);
	node.take();
	deliver(node.vq, 1, {type: 'qdevice-register'});
	t.deepEqual(node.take(), []);
	registerDevice(node.vq);
	registerDevice(node.vq);
	t.deepEqual(node.take(), [['send', {type: 'qdevice-register'}]]);
	deliver(node.vq, 2, {type: 'qdevice-register'});
	t.deepEqual(node.take(), []);
	t.is(pollDevice(node.vq, RING, true), 'not-registered');
	deliver(node.vq, 1, {type: 'qdevice-register'});
	const {flags, expectedVotes} = node.vq.self;
	t.is(flags & qdeviceRegistered, qdeviceRegistered);
	t.deepEqual(node.take(), [
		['send', deviceInfo(1)],
		['send', info(1, {expectedVotes, flags})],
	]);
	deliver(node.vq, 1, {type: 'qdevice-register'});
	registerDevice(node.vq);
	t.deepEqual(node.take(), []);
});

test('a poll tells the ring where it changes something, and lives for the device’s timeout', t => {
	const node = withDevice(null);
	t.is(pollDevice(node.vq, {nodeid: 1, seq: 8}, true), 'stale-ring');
	t.is(pollDevice(node.vq, {nodeid: 2, seq: 4}, true), 'stale-ring');
	t.deepEqual(node.take(), []);
	t.is(pollDevice(node.vq, RING, true), 'accepted');
	const {flags, expectedVotes} = node.vq.self;
	t.is(flags & (qdeviceAlive | qdeviceCastVote), qdeviceAlive | qdeviceCastVote);
	t.deepEqual(node.take(), [
		['send', info(1, {expectedVotes, flags})],
		['arm', 'qdevice', 7000],
	]);
	pollDevice(node.vq, RING, true);
	t.deepEqual(node.take(), [['arm', 'qdevice', 7000]]);
	pollDevice(node.vq, RING, false);
	t.deepEqual(node.take()[0], ['send', info(1, {expectedVotes, flags: flags & ~qdeviceCastVote})]);
});

test('a device that falls silent is dead, and its vote gone', t => {
	const node = withDevice(true);
	const before = node.vq.self.flags;
	timerExpired(node.vq, 'qdevice');
	const flags = before & ~(qdeviceAlive | qdeviceCastVote);
	t.deepEqual(node.take(), [['send', info(1, {expectedVotes: node.vq.self.expectedVotes, flags})]]);
	timerExpired(node.vq, 'qdevice');
	t.deepEqual(node.take(), []);
	t.false(node.vq.deviceTimerArmed);
});

test('a device that was given up already has no vote to lose', t => {
	const node = withDevice(true);
	node.vq.self.flags &= ~qdeviceAlive;
	node.take();
	timerExpired(node.vq, 'qdevice');
	t.deepEqual(node.take(), []);
});

test('a new ring waits for a device that is alive, for its synchronisation’s timeout', t => {
	const node = withDevice(true);
	beginSync(node.vq, [1], {nodeid: 1, seq: 8});
	t.deepEqual(node.take(), [['arm', 'qdevice', 20_000]]);
	t.false(processSync(node.vq));
	t.false(processSync(node.vq));
	pollDevice(node.vq, {nodeid: 1, seq: 8}, true);
	t.true(processSync(node.vq));
	const dead = withDevice(null);
	beginSync(dead.vq, [1], {nodeid: 1, seq: 8});
	t.deepEqual(dead.take(), []);
	t.true(processSync(dead.vq));
	const silent = withDevice(true);
	beginSync(silent.vq, [1], {nodeid: 1, seq: 8});
	timerExpired(silent.vq, 'qdevice');
	t.true(processSync(silent.vq));
});

test('a device that ends in good order takes its vote with it', t => {
	const node = withDevice(true);
	const all = qdeviceRegistered | qdeviceAlive | qdeviceCastVote;
	const flags = node.vq.self.flags & ~all;
	const {expectedVotes} = node.vq.self;
	beginSync(node.vq, [1, 2], RING);
	node.take();
	unregisterDevice(node.vq);
	t.deepEqual(node.take(), [
		['cancel', 'qdevice'],
		['send', info(1, {expectedVotes, flags})],
	]);
	t.false(node.vq.deviceTimerArmed);
	t.false(node.vq.waitsForDevicePoll);
	unregisterDevice(node.vq);
	t.deepEqual(node.take(), []);
	const idle = withDevice(null);
	unregisterDevice(idle.vq);
	t.deepEqual(
		idle.take().map(([word]) => word),
		['send'],
	);
});

test('the device’s votes are the most that anybody gives, or the quorate sender’s', t => {
	const node = oneNode(3, {device: DEVICE});
	node.form([1, 2], {}, 4);
	node.vq.quorate = false;
	deliver(node.vq, 2, deviceInfo(3));
	t.is(node.vq.deviceVotes, 3);
	node.vq.quorate = false;
	deliver(node.vq, 2, deviceInfo(2));
	t.is(node.vq.deviceVotes, 3);
	deliver(node.vq, 2, info(2, {flags: quorate}));
	node.vq.quorate = true;
	deliver(node.vq, 2, deviceInfo(2));
	t.is(node.vq.deviceVotes, 3);
	node.vq.quorate = false;
	deliver(node.vq, 9, deviceInfo(2));
	t.is(node.vq.deviceVotes, 3);
	deliver(node.vq, 2, deviceInfo(2));
	t.is(node.vq.deviceVotes, 2);
});
