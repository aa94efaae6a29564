import test from 'ava';
import {startWorkers} from '../../../src/workers/worker-pool.ts';
import type {PoolSetting} from '../../../src/judge/explore/run/jobs.types.ts';
import {lanDesign} from '../../_support/lan-design.ts';
import {networkOf} from '../../_support/networks.ts';

test('the jobs that wait fail with the reason when a thread has crashed', async t => {
	const network = networkOf(lanDesign(3));
	// A thread without a setting crashes as it starts.
	await using pool = startWorkers(null as unknown as PoolSetting, 1);
	const answers = await Promise.allSettled([1, 2, 3].map(() => pool.ask({kind: 'prove', network})));
	t.deepEqual(
		answers.map(
			answer => answer.status === 'rejected' && String(answer.reason).includes('network'),
		),
		[true, true, true],
	);
});

test('a job that throws fails alone, and ending the pool fails those that still run or wait', async t => {
	const network = networkOf(lanDesign(3));
	const pool = startWorkers({network, seed: 1}, 1);
	await t.throwsAsync(pool.ask({kind: 'prove', network: null as never}));
	t.truthy((await pool.ask({kind: 'prove', network})).verdict);
	const late = Promise.allSettled([1, 2].map(() => pool.ask({kind: 'prove', network})));
	await pool[Symbol.asyncDispose]();
	t.like(await late, [{status: 'rejected'}, {status: 'rejected'}]);
});
