import test from 'ava';
import {deviceId} from '../../../src/core/ids.ts';
import {followBeliefs, isQuorate} from '../../../src/engines/interface/beliefs.ts';
import type {Happening} from '../../../src/engines/interface/history.types.ts';
import {silentQuorum} from '../../../src/engines/interface/silent-quorum.ts';
import {watchStuckNodes} from '../../../src/engines/interface/stuck-nodes.ts';
import {networkOf} from '../../_support/networks.ts';
import {lanText} from '../simulator/_support/lan.ts';

const {cluster} = networkOf(lanText({nodeCount: 3}));
const [n1, n2, n3] = [deviceId('n1'), deviceId('n2'), deviceId('n3')];

const joined = (node: typeof n1, members: number[], seq = 8): readonly Happening[] => [
	{kind: 'membership', node, members, ringId: {representative: 1, seq}},
	{kind: 'quorum', node, quorate: true},
];

const FORMED = [n1, n2, n3].flatMap(node => joined(node, [1, 2, 3], 4));

/** What is recorded once all time has passed after these events. */
function recordedAfter(events: readonly Happening[]): readonly Happening[] {
	const recorded: Happening[] = [];
	const timers: (() => void)[] = [];
	const see = watchStuckNodes(cluster, {
		record: happening => void recorded.push(happening),
		after: (_delayMs, call) => void timers.push(call),
	});
	for (const event of [...FORMED, ...events]) see(event);
	for (const call of timers) call();
	return recorded;
}

test('of a ring that lost its token, the running members without a new membership are stuck', t => {
	const lost: Happening = {kind: 'token-lost', node: n1};
	const stuck = {kind: 'quorum', quorate: false, isStuck: true};
	t.deepEqual(recordedAfter([lost, ...joined(n1, [1, 2]), ...joined(n2, [1, 2])]), [
		{...stuck, node: n3},
	]);
	t.deepEqual(
		recordedAfter([lost, {kind: 'device', device: n3, state: 'killed'}, ...joined(n1, [1])]),
		[{...stuck, node: n2}],
	);
});

test('a lost token that is read after the others’ next membership makes nobody stuck', t => {
	const all = [1, 2, 3];
	const late: Happening = {kind: 'token-lost', node: n3};
	t.deepEqual(
		recordedAfter([...joined(n1, all), ...joined(n2, all), late, ...joined(n3, all)]),
		[],
	);
});

test('a stuck node has no quorum until its next membership, whatever corosync reports', t => {
	const {see} = followBeliefs([n1, n2, n3]);
	const reported = {...silentQuorum(n3), running: true, quorate: true, members: [1, 2, 3]};
	const hasQuorumAfter = (events: readonly Happening[]): boolean =>
		isQuorate(events.map(see).at(-1)?.get(n3));
	t.false(
		hasQuorumAfter([
			...FORMED,
			{kind: 'quorum', node: n3, quorate: false, isStuck: true},
			{kind: 'probe', result: {kind: 'quorum', nodes: [reported]}},
		]),
	);
	t.true(hasQuorumAfter(joined(n3, [1, 2, 3])));
});
