import test from 'ava';
import {startWorkers} from '../../../src/judge/explore/run/worker-pool.ts';
import type {PoolSetting} from '../../../src/judge/explore/run/worker-pool.types.ts';
import {lanDesign} from '../../_support/lan-design.ts';
import {networkOf} from '../../_support/networks.ts';

test('the jobs that wait fail when the last thread has crashed', async t => {
	const network = networkOf(lanDesign(3));
	// A thread without a setting crashes as it starts.
	await using pool = startWorkers(null as unknown as PoolSetting, 1);
	const answers = await Promise.allSettled([1, 2, 3].map(() => pool.ask({kind: 'prove', network})));
	t.deepEqual(
		answers.map(({status}) => status),
		['rejected', 'rejected', 'rejected'],
	);
});
