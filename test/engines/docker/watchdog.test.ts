import test from 'ava';
import {deviceId} from '../../../src/core/ids.ts';
import type {Lab} from '../../../src/engines/docker/lab.ts';
import {followWatchdogs} from '../../../src/engines/docker/watchdog.ts';
import type {Happening} from '../../../src/engines/interface/history.types.ts';
import {networkOf} from '../../_support/networks.ts';
import {haGuest, smallCluster} from '../../_support/small-clusters.ts';

const network = networkOf(smallCluster({nodes: 3, rest: haGuest('n2')}));
const {effectiveTokenMs, consensusMs} = network.cluster?.totem ?? {};

const CUT_MS = 10_000;
const LOST_MS = CUT_MS + Number(effectiveTokenMs);
const APART_MS = LOST_MS + Number(consensusMs);

/** An event, and when the lab reads it from the daemon's log. */
type Logged = Happening & {atMs: number; arrivesMs: number};

function joins(name: string, members: number[], atMs: number): Logged[] {
	const node = deviceId(name);
	return [
		{
			kind: 'membership',
			node,
			ringId: {representative: 1, seq: atMs},
			members,
			atMs,
			arrivesMs: atMs,
		},
		{kind: 'quorum', node, quorate: members.length > 1, atMs, arrivesMs: atMs},
	];
}

const allJoin = (atMs: number) => ['n1', 'n2', 'n3'].flatMap(node => joins(node, [1, 2, 3], atMs));

const isAlone = (lateMs = 0) =>
	joins('n1', [1], APART_MS).map(event => ({...event, arrivesMs: APART_MS + lateMs}));

const losesToken = (name: string, arrivesMs = LOST_MS): Logged => ({
	kind: 'token-lost',
	node: deviceId(name),
	atMs: LOST_MS,
	arrivesMs,
});

/** The whole seconds from the cut to n1's reset. The lab looks four times a second, unless its host stalls. */
function secondsToReset(events: Logged[], isStalled?: (atMs: number) => boolean) {
	let nowMs = 0;
	const resetsMs: number[] = [];
	const inOrder = [...allJoin(0), ...events].toSorted((a, b) => a.arrivesMs - b.arrivesMs);
	const lab = {
		network,
		journal: {nowMs: () => nowMs, history: () => inOrder.filter(one => one.arrivesMs <= nowMs)},
		nodes: new Map([['n1', {wanted: new Set(['corosync'])}]]),
		active: () => [],
	};
	const look = followWatchdogs(lab as unknown as Lab, () => resetsMs.push(nowMs));
	for (; nowMs < 120_000 && resetsMs.length === 0; nowMs += 250) {
		if (isStalled?.(nowMs) !== true) look();
	}
	return resetsMs.map(atMs => Math.round((atMs - CUT_MS) / 1000))[0];
}

// watchdog-mux gives up after 61 whole seconds and ends a second later. The device then waits for 10 s.
const RESET_SECONDS = 72;

test('The minute to a reset counts from the last token, however late the logs arrive', t => {
	for (const lateMs of [0, 300, 5000]) {
		const events = [losesToken('n1'), ...isAlone(lateMs)];
		t.is(secondsToReset(events), RESET_SECONDS, `${lateMs} ms late`);
	}
});

test('It counts from there if only another member logs the loss, and if the host stalls meanwhile', t => {
	const events = [losesToken('n2'), ...isAlone()];
	t.is(secondsToReset(events), RESET_SECONDS);
	t.is(
		secondsToReset(events, atMs => atMs >= LOST_MS && atMs < APART_MS + 6000),
		RESET_SECONDS,
	);
});

test('A node that joins again after its watchdog has given up is still reset', t => {
	const apart = [losesToken('n1'), ...isAlone(300)];
	t.is(secondsToReset([...apart, ...allJoin(CUT_MS + 65_000)]), RESET_SECONDS);
	t.is(secondsToReset([...apart, ...allJoin(CUT_MS + 55_000)]), undefined);
});

test('A loss of the token that arrives after the next membership resets nobody', t => {
	t.is(secondsToReset([...allJoin(APART_MS), losesToken('n2', APART_MS + 500)]), undefined);
});
