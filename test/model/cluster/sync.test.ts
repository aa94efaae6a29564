import test from 'ava';
import {
	createSync,
	deliverSync,
	startSync,
	SYNC_BYTES,
	syncTokenSent,
	type SyncService,
} from '../../../src/model/cluster/sync/sync.ts';

const RING = {representative: 1, seq: 8};
const OLD_RING = {representative: 1, seq: 4};
const MEMBERS = [1, 2];

/** A node with two services, the second of which is not ready at first. */
function oneSync() {
	const words: string[] = [];
	let ready = false;
	const service = (name: string): SyncService => ({
		init: (members, {seq}) => words.push(`init ${name} ${members.join('+')} ${seq}`),
		process: () => {
			words.push(`process ${name}`);
			return name !== 'late' || ready;
		},
		activate: () => words.push(`activate ${name}`),
	});
	const state = createSync([service('first'), service('late')], {
		send: ({kind, ring}) => words.push(`send ${kind} ${ring.seq}`),
		requestToken: () => words.push('token'),
		completed: () => words.push('completed'),
	});
	return {
		state,
		take: () => words.splice(0),
		getReady: () => {
			ready = true;
		},
		hear: (from: number, kind: 'sync-build' | 'sync-barrier', ring = RING) => {
			deliverSync(state, from, {kind, ring});
		},
	};
}

test('each guest is processed and activated in turn, when all have said so', t => {
	const bench = oneSync();
	startSync(bench.state, MEMBERS, RING);
	t.deepEqual(bench.take(), ['send sync-build 8', 'init first 1+2 8', 'init late 1+2 8']);
	t.is(bench.state.stage, 'build');
	bench.hear(1, 'sync-build');
	t.deepEqual(bench.take(), []);
	t.true(syncTokenSent(bench.state));
	t.deepEqual(bench.take(), []);
	bench.hear(2, 'sync-build');
	t.deepEqual(bench.take(), ['token']);
	t.true(syncTokenSent(bench.state));
	t.deepEqual(bench.take(), ['process first', 'send sync-barrier 8']);
	// Once its turn is over it is not processed again.
	t.true(syncTokenSent(bench.state));
	t.deepEqual(bench.take(), []);
	bench.hear(2, 'sync-barrier');
	t.deepEqual(bench.take(), []);
	bench.hear(1, 'sync-barrier');
	t.deepEqual(bench.take(), ['activate first', 'token']);
	t.false(syncTokenSent(bench.state));
	t.false(syncTokenSent(bench.state));
	t.deepEqual(bench.take(), ['process late', 'process late']);
	bench.getReady();
	t.true(syncTokenSent(bench.state));
	t.deepEqual(bench.take(), ['process late', 'send sync-barrier 8']);
	bench.hear(1, 'sync-barrier');
	bench.hear(2, 'sync-barrier');
	t.deepEqual(bench.take(), ['activate late', 'completed']);
	t.is(bench.state.stage, 'done');
});

test('a new ring starts from the first service, and words for the old one are void', t => {
	const bench = oneSync();
	bench.hear(1, 'sync-build');
	t.deepEqual(bench.take(), []);
	startSync(bench.state, MEMBERS, OLD_RING);
	bench.hear(1, 'sync-build', OLD_RING);
	bench.hear(2, 'sync-build', OLD_RING);
	syncTokenSent(bench.state);
	bench.hear(1, 'sync-barrier', OLD_RING);
	bench.hear(2, 'sync-barrier', OLD_RING);
	t.is(bench.state.turn, 1);
	bench.hear(1, 'sync-barrier', OLD_RING);
	startSync(bench.state, [1, 2, 3], RING);
	bench.take();
	t.is(bench.state.turn, 0);
	for (const member of [1, 2, 3]) {
		bench.hear(member, 'sync-build', OLD_RING);
	}
	bench.hear(2, 'sync-build');
	bench.hear(3, 'sync-build');
	t.deepEqual(bench.take(), []);
	bench.hear(1, 'sync-build');
	t.deepEqual(bench.take(), ['token']);
	t.true(syncTokenSent(bench.state));
	t.deepEqual(bench.take(), ['process first', 'send sync-barrier 8']);
});

test('before the first ring there is nothing to do', t => {
	const bench = oneSync();
	t.true(syncTokenSent(bench.state));
	bench.state.stage = 'process';
	t.true(syncTokenSent(bench.state));
	t.deepEqual(bench.take(), []);
	t.is(bench.state.stage, 'process');
});

test('messages have the lengths of corosync’s structures', t => {
	t.deepEqual(SYNC_BYTES, {'sync-build': 560, 'sync-barrier': 40});
});
