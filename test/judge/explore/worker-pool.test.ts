import test from 'ava';
import {simulateIn} from '../../../src/app/advise/proofs/in-pool.ts';
import {proveNetwork} from '../../../src/judge/explore/run/prove-network.ts';
import {startWorkers} from '../../../src/workers/worker-pool.ts';
import type {PoolSetting} from '../../../src/judge/explore/run/jobs.types.ts';
import {lanDesign} from '../../_support/lan-design.ts';
import {networkOf} from '../../_support/networks.ts';

test('the jobs that wait fail with the reason when a thread has crashed', async t => {
	// A thread without a setting crashes as it starts.
	await using pool = startWorkers(null as unknown as PoolSetting, 1);
	const answers = await Promise.allSettled([1, 2, 3].map(() => pool.ask({kind: 'prove'})));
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
	await t.throwsAsync(pool.ask({kind: 'failures', elements: [-1]} as never));
	t.truthy((await pool.ask({kind: 'prove'})).verdict);
	const late = Promise.allSettled([1, 2].map(() => pool.ask({kind: 'prove'})));
	await pool[Symbol.asyncDispose]();
	t.like(await late, [{status: 'rejected'}, {status: 'rejected'}]);
});

test('networks that share the threads are each judged as they are alone (long)', async t => {
	const setting = {network: networkOf(lanDesign(3)), seed: 1};
	await using pool = startWorkers(setting, 2);
	const networks = [networkOf(lanDesign(2)), setting.network, networkOf(lanDesign(4))];
	const together = await Promise.all(networks.map(simulateIn(pool, setting)));
	for (const [index, network] of networks.entries()) {
		t.like(together[index], await proveNetwork(network, 1));
	}
});
