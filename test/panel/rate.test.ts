import test from 'ava';
import {cable, frames, replay} from './_support/replay.ts';

const LENGTH = 1000;
/** 1000 bytes take one millisecond. */
const RATE = 8_000_000;

test('a frame takes as long as its bits need, one after the other', async t => {
	const {delivered} = await replay([
		...cable({rateBps: RATE, oneWayDelayUs: 300}),
		...frames(5, {everyUs: 0, lengthBytes: LENGTH}),
	]);
	t.deepEqual(
		delivered.map(frame => frame.atNs),
		[1, 2, 3, 4, 5].map(transmissions => transmissions * 1_000_000 + 300_000),
	);
});

test('frames slower than the rate do not wait for each other', async t => {
	const {delivered} = await replay([
		...cable({rateBps: RATE}),
		...frames(3, {everyUs: 5000, lengthBytes: LENGTH}),
	]);
	t.deepEqual(
		delivered.map(frame => frame.atNs),
		[0, 5, 10].map(sentMs => (sentMs + 1) * 1_000_000),
	);
});

test('what does not fit into the queue is dropped, and the queue drains at the rate', async t => {
	const settings = {rateBps: RATE, queueBytes: 4 * LENGTH};
	const {delivered, dropped} = await replay([
		...cable(settings),
		// One on the wire and three behind it make four thousand bytes that are not out yet.
		{command: 'frames', cable: 'c', direction: 'aToB', count: 10, lengthBytes: LENGTH},
		{command: 'advance', byUs: 2000},
		{command: 'frames', cable: 'c', direction: 'aToB', count: 10, lengthBytes: LENGTH},
		{command: 'advance', byUs: 100_000},
	]);
	t.deepEqual(
		delivered.map(frame => frame.frame),
		[0, 1, 2, 3, 10, 11],
	);
	t.true(dropped.every(frame => frame.reason === 'queue'));
	t.is(dropped.length, 14);
});

test('without a queue a frame passes only when the wire is idle', async t => {
	const {delivered} = await replay([
		...cable({rateBps: RATE, queueBytes: 0}),
		...frames(8, {everyUs: 500, lengthBytes: LENGTH}),
	]);
	t.deepEqual(
		delivered.map(frame => frame.frame),
		[0, 2, 4, 6],
	);
});

test('what waits when the rate changes goes on at the new rate for those behind it', async t => {
	const {delivered} = await replay([
		...cable({rateBps: RATE}),
		{command: 'frames', cable: 'c', direction: 'aToB', count: 4, lengthBytes: LENGTH},
		{command: 'set', cable: 'c', settings: {rateBps: RATE * 2}},
		...frames(1, {lengthBytes: LENGTH}),
	]);
	// Four frames keep their release times, 1 to 4 ms. Their 4000 bytes take 2 ms at the new rate and the fifth frame
	// half a millisecond more, but it does not overtake the fourth.
	t.deepEqual(
		delivered.map(frame => frame.atNs),
		[1, 2, 3, 4, 4].map(ms => ms * 1_000_000),
	);
});

/** An IPv4 datagram in a frame of 100 bytes, which takes 0.1 ms. */
function udpFrame(port: number): string {
	const ethernet = '0200000000020200000000010800';
	const ip = '4500005600000000401100000a0000010a000002';
	return `${ethernet}${ip}c000${port.toString(16).padStart(4, '0')}`.padEnd(200, '0');
}

for (const [port, prioritisesCorosync, expectedUs] of [
	// The rest of the frame on the wire, then its own.
	[5405, true, 1000 + 100],
	[5499, true, 1000 + 100],
	// All four frames, then its own.
	[5413, true, 4000 + 100],
	[5405, false, 4000 + 100],
] as const) {
	const queue = prioritisesCorosync ? 'with' : 'without';
	test(`${queue} a priority queue, a datagram to port ${port} leaves after ${expectedUs} µs`, async t => {
		const {delivered} = await replay([
			...cable({rateBps: RATE, prioritisesCorosync}),
			{command: 'frames', cable: 'c', direction: 'aToB', count: 4, lengthBytes: LENGTH},
			{command: 'advance', byUs: 400},
			{command: 'frames', cable: 'c', direction: 'aToB', bytes: udpFrame(port)},
			{command: 'advance', byUs: 100_000},
		]);
		t.is(delivered.find(({frame}) => frame === 4)?.atNs, expectedUs * 1000);
	});
}

/** Three frames wait on the cable `c`. One more is sent on the cable `vlan`, and this returns the millisecond of its arrival. */
async function behindSharedQueue(
	rateBps: number,
	more: {reversed?: boolean; removed?: boolean} = {},
) {
	const {reversed = false, removed = false} = more;
	const {delivered} = await replay([
		...cable({rateBps: RATE}),
		{command: 'add', cable: 'vlan'},
		{command: 'set', cable: 'vlan', settings: {rateBps}},
		{command: 'share-queues', cable: 'vlan', owner: 'c', reversed},
		{command: 'frames', cable: 'c', direction: 'aToB', count: 3, lengthBytes: LENGTH},
		...(removed ? [{command: 'remove', cable: 'c'}] : []),
		...frames(1, {cable: 'vlan', lengthBytes: LENGTH}),
	]);
	return delivered.filter(frame => frame.cable === 'vlan').map(({atNs}) => atNs / 1e6);
}

test('a cable that shares a queue waits behind the frames of its owner', async t => {
	t.deepEqual(await behindSharedQueue(RATE), [3 + 1]);
	t.deepEqual(
		await behindSharedQueue(RATE / 2),
		[3 + 1 + 2],
		'a lower rate of its own applies too',
	);
	t.deepEqual(await behindSharedQueue(RATE, {reversed: true}), [1]);
	t.deepEqual(await behindSharedQueue(RATE, {removed: true}), [1]);
});
