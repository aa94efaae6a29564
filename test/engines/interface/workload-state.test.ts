import test from 'ava';
import type {DeviceId} from '../../../src/core/ids.ts';
import type {Happening} from '../../../src/engines/interface/history.types.ts';
import {followWorkload} from '../../../src/engines/interface/workload-state.ts';

const [a, b, c] = ['a', 'b', 'c'] as DeviceId[] as [DeviceId, DeviceId, DeviceId];

const says = (node: DeviceId, members: readonly DeviceId[]): Happening => ({
	kind: 'storage',
	node,
	store: 'ceph',
	state: members.length > 1 ? 'available' : 'blocked',
	members,
});

const monitor = (node: DeviceId, state: 'killed' | 'started'): Happening => ({
	kind: 'daemon',
	node,
	daemon: 'ceph-mon',
	state,
});

test('where only the own monitor is dead, Ceph is as the others say it is', t => {
	const {see} = followWorkload();
	[a, b, c].forEach(node => see(says(node, [a, b, c])));
	see(monitor(a, 'killed'));
	const afterFirst = see(says(a, []));
	t.is(afterFirst.stores.get('ceph')?.get(a)?.state, 'available');

	see(monitor(b, 'killed'));
	const two = see(says(c, []));
	t.is(two.stores.get('ceph')?.get(a)?.state, 'blocked', 'one of three is no quorum');

	see(monitor(a, 'started'));
	see(says(a, [a, c]));
	const back = see(says(c, [a, c]));
	t.is(back.stores.get('ceph')?.get(b)?.state, 'available');
});

test('a monitor that runs and is alone speaks for its machine', t => {
	const {see} = followWorkload();
	[a, b, c].forEach(node => see(says(node, [a, b, c])));
	const apart = see(says(a, []));
	t.is(apart.stores.get('ceph')?.get(a)?.state, 'blocked');
	t.is(apart.stores.get('ceph')?.get(b)?.state, 'available');
});
