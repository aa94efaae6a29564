/** Where a run ends, and that none of its slow or lost replies is dropped. */
import test from 'ava';
import {combinePingFigures} from '../../../src/operations/pings/figures.ts';
import {readPings} from '../../../src/operations/pings/output/read-pings.ts';

const figuresIn = (...lines: readonly string[]) => combinePingFigures(readPings(lines).runs);

const reply = (number: number, ms: number): string =>
	`64 bytes from 10.1.0.2: icmp_seq=${number} ttl=64 time=${ms} ms`;

test('fping and omping without a summary are counted from their replies', t => {
	t.like(
		figuresIn(
			'pve2 : [0], 64 bytes, 0.50 ms (0.50 avg, 0% loss)',
			'pve2 : [1], timed out (0.50 avg, 50% loss)',
			'pve2 : [2], 64 bytes, 9.50 ms (5.00 avg, 33% loss)',
		),
		{sent: 3, received: 2, maxMs: 9.5, slow: 1},
	);
	t.like(figuresIn('pve2 : unicast, seq=1, size=69 bytes, dist=0, time=7.000ms'), {maxMs: 7});
});

test('each word of `fping -C` is a reply or a loss', t => {
	t.like(figuresIn('pve2 : 0.50 - 120 0.70'), {sent: 4, received: 3, maxMs: 120, slow: 1});
});

test('a line of `fping -C` is read however long it is, to its last reply', t => {
	for (const count of [400, 200_000]) {
		const line = `pve2 : ${'0.31 '.repeat(count)}- 120`;
		t.like(figuresIn(line), {sent: count + 2, received: count + 1, maxMs: 120});
	}
});

test('a long line of replies that is not read is not passed over', t => {
	const lines = [
		`pve2 : ${'0.31 '.repeat(500)}0.`,
		`pve2 : ${'0.31 '.repeat(500)}pve3 : ${'9.31 '.repeat(500)}`,
		'pve2 : [0], 64 bytes, 0.50 ms (0.50 avg, 0% loss) '.repeat(50),
		'pve2 : unicast, seq=1, size=69 bytes, dist=0, time=7.000ms '.repeat(50),
		'16 bytes from fd00::2, icmp_seq=0 hlim=64 time=0.5 ms '.repeat(50),
		`${reply(1, 5)} `.repeat(50),
	];
	for (const line of lines) {
		const {runs, unread} = readPings([line]);
		t.deepEqual([runs.length, unread.length], [0, 1], line.slice(0, 60));
	}
	t.deepEqual(readPings(['Here are the pings. '.repeat(200)]), {runs: [], unread: []});
});

test('a zero of mtr stands for the longest time that it rounds to zero', t => {
	const halfStepMs = 0.1 / 2;
	t.like(
		figuresIn(
			'HOST: pve1 Loss% Snt Last Avg Best Wrst StDev',
			'1.|-- 10.1.0.2 0.0% 3 0.0 0.0 0.0 0.0 0.0',
		),
		{minMs: 0, meanMs: halfStepMs, maxMs: halfStepMs},
	);
});

test('a summary does not replace the one before it', t => {
	const summary = (received: number, ms: number) => [
		`10 packets transmitted, ${received} received, ${10 * (10 - received)}% packet loss`,
		`rtt min/avg/max/mdev = ${ms}/${ms}/${ms}/0.000 ms`,
	];
	t.like(figuresIn(...summary(6, 30), ...summary(10, 1)), {sent: 20, received: 16, maxMs: 30});
});

test('a single reply bounds the p99 by nothing', t => {
	t.like(figuresIn(reply(1, 5)), {p99AtLeastMs: null, p99AtMostMs: null});
});

test('among the replies of Windows, half a reply or half a count is not passed over', t => {
	const completeReply = 'Reply from 10.1.0.2: bytes=32 time=1ms TTL=64';
	const unreadWith = (line: string) =>
		readPings([completeReply, line, completeReply]).unread.length;
	t.deepEqual(
		[completeReply, 'time=900ms TTL=64', 'Lost = 3 (75% loss),'].map(unreadWith),
		[0, 1, 1],
	);
});
