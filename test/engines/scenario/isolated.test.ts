import test from 'ava';
import {prove} from '../../../src/app/prove/prove.ts';
import {startWorkers} from '../../../src/workers/worker-pool.ts';
import {simulatorFor} from '../../../src/judge/explore/run/simulator-jobs.ts';
import {scenarioJobsOf} from '../../../src/engines/scenario/isolated.ts';
import {planRuns} from '../../../src/engines/scenario/plan.ts';
import {findShippedScenario, loadDefaultSuite} from '../../../src/engines/scenario/suite.ts';
import {companyDesign} from '../../_support/company-design.ts';
import {networkOf} from '../../_support/networks.ts';

test('one thread and three give the same proof (long)', async t => {
	const options = {
		clock: () => 0,
		scenario: ['loss-ramp', 'node-crash', 'switch-down'].map(findShippedScenario),
	};
	const alone = await prove(companyDesign(3, 6), options);
	const pooled = await prove(companyDesign(3, 6), {
		...options,
		workers: setting => startWorkers(setting, 3),
	});
	t.is(JSON.stringify([pooled.result, pooled.runs]), JSON.stringify([alone.result, alone.runs]));
});

test('a scenario runs the same by itself and after others', async t => {
	const faultsOf = async (...names: string[]) => {
		const {runs} = await prove(companyDesign(3, 6), {scenario: names.map(findShippedScenario)});
		const events = runs.at(-1)?.events ?? [];
		return events
			.slice(events.findIndex(({kind}) => kind === 'fault'))
			.map(({seq, ...event}) => event);
	};
	const alone = await faultsOf('servers-apart');
	t.true(alone.length > 20);
	t.deepEqual(await faultsOf('loss-ramp', 'servers-apart'), alone);
});

test('the routes that earlier scenarios have found change no later one', async t => {
	const network = networkOf(companyDesign(3, 3));
	const scenarios = ['cable-cut', 'storage-cable-one-way', 'switch-down', 'one-pair-apart'].map(
		findShippedScenario,
	);
	const jobs = scenarioJobsOf(planRuns(scenarios, {network, seed: 1, each: 'one-of-each-kind'}), 1);
	t.true(jobs.length > 8);
	for (const job of jobs) {
		const afterOthers = await simulatorFor(network)(job);
		const alone = await simulatorFor(structuredClone(network))(job);
		t.is(JSON.stringify(afterOthers), JSON.stringify(alone), job.plan.id);
	}
});

const planned = (text: string): readonly string[] =>
	planRuns(loadDefaultSuite(), {network: networkOf(text), seed: 1, each: 'one-of-each-kind'}).map(
		({id}) => id,
	);

const crashed = (text: string): string =>
	planned(text)
		.flatMap(id => /^node-crash:(.*)/.exec(id)?.[1] ?? [])
		.join(' ');

test('more nodes and guests need no more scenarios', t => {
	t.deepEqual(planned(companyDesign(16, 300)), planned(companyDesign(8, 8)));
});

test('a node with a larger guest, more guests or another kind of guest is not hidden', t => {
	const design = companyDesign(9, 15);
	const changed = (from: string, to: string): string =>
		design.replace(new RegExp(`(vm8: .*)${from}`), `$1${to}`);
	t.is(crashed(design), 'node1 node2 node6');
	// node6 has two guests, node8 the larger one.
	t.is(crashed(changed('8GB', '12GB')), 'node1 node2 node6 node8');
	t.is(crashed(changed('ceph', 'local')), 'node1 node2 node6 node8');
	t.is(crashed(design.replaceAll('server: node5', 'server: node4')), 'node1 node4 node5 node6');
});
