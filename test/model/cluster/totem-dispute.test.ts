/** Two sides that take each other's friends for failed and neither give in nor give up. */
import test from 'ava';
import {nextDeadlineMs, TIMER} from '../../../src/model/cluster/totem/state.ts';
import {expireTotem, receiveTotem} from '../../../src/model/cluster/totem/totem.ts';
import {gathering, join, NOW_MS} from './_support/forming-totem.ts';
import {TIMERS, type OneTotem} from './_support/one-totem.ts';

/** A stranger who has lost 1, while this member has lost 3: neither takes over the other's loss. */
const STRANGER = join(4, {proc: [1, 2, 3, 4], failed: [1]});

/** The stranger repeats itself every 10 ms, and this member's timers run; returns how many JOINs this member sent. */
function disputeFor(totem: OneTotem, fromMs: number, durationMs: number): number {
	const before = totem.output.multicast.length;
	for (let nowMs = fromMs; nowMs < fromMs + durationMs; nowMs += 10) {
		if (nextDeadlineMs(totem.state) <= nowMs) {
			expireTotem(totem.state, totem.at(nowMs));
		}
		receiveTotem(totem.state, STRANGER, totem.at(nowMs));
	}
	return totem.output.multicast.length - before;
}

test('a dispute goes on at the pace of the join timer, not at that of its answers', t => {
	const totem = gathering(2);
	disputeFor(totem, NOW_MS, 500);
	const sent = disputeFor(totem, NOW_MS + 500, 1000);
	t.is(sent, 1000 / TIMERS.joinMs);
	t.deepEqual(totem.state.consensus, [2]);
	t.true((totem.state.deadlinesMs[TIMER.consensus] ?? 0) > NOW_MS + 1400);
});

test('who disputes for long goes on without the others', t => {
	const totem = gathering(2);
	disputeFor(totem, NOW_MS, 60 * TIMERS.consensusMs);
	t.true(totem.state.failed.includes(4));
});
