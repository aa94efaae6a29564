/**
 * How fast the explorer forecasts all pairs of failures of a large design without bonds or bridges, on one core.
 *
 * Then the simulator: every pair of failures of each shipped design, once and in both orders, and random schedules, on all
 * cores.
 *
 * `npm run bench explore [-- --json] [-- --static | --once | --random]`
 */
import {readdirSync, readFileSync} from 'node:fs';
import {availableParallelism} from 'node:os';
import {basename} from 'node:path';
import {sum} from 'es-toolkit/math';
import {forecastAllFailureSets} from '../../src/judge/explore/exhaustive.ts';
import {startWorkers} from '../../src/workers/worker-pool.ts';
import {planSearch, type SearchOptions} from '../../src/judge/explore/run/search-plan.ts';
import {runSearch} from '../../src/judge/explore/run/search.ts';
import {SINGLE_SHARD} from '../../src/judge/explore/run/shard.ts';
import type {Task} from '../../src/judge/explore/run/tasks.ts';
import {compileStatic} from '../../src/outcome/forecast/model/model.ts';
import {loadNetwork} from '../../src/app/design/load-network.ts';
import {largeNetwork} from './_support/large-design.ts';
import {failuresOf} from '../../src/outcome/catalogue/failures.ts';

type Searched = {
	readonly design: string;
	readonly cases: number;
	readonly seconds: number;
	/** The processor's time over the number of cores: what the clock says where nobody else uses them. */
	readonly idealSeconds: number;
	readonly perMinute: number;
	/** The same by the processor's time. */
	readonly idealPerMinute: number;
};

const isOnce = process.argv.includes('--once');
const SMALL = ['reference-three-node', 'reference-two-node-qdevice'] as const;
const SHIPPED = readdirSync('topology')
	.filter(name => name.endsWith('.yaml'))
	.map(name => basename(name, '.yaml'))
	.sort();
const TARGET_PAIRS_SECONDS = 30;
const SCHEDULES = 200;

/** By the clock, on all cores, as a person waits for it. */
async function search(design: string, options: Omit<SearchOptions, 'seed'>): Promise<Searched> {
	const file = `topology/${design}.yaml`;
	const searched = loadNetwork(readFileSync(file, 'utf8'), file);
	const plan = planSearch(searched, {...options, seed: 1});
	if (plan === null) {
		throw new Error(`${design} has no cluster to explore.`);
	}
	const begin = process.cpuUsage();
	const beganMs = performance.now();
	await using pool = startWorkers({network: searched, seed: 1}, null);
	const answers = await runSearch({
		pool,
		tasks: isOnce ? plan.tasks.filter(isFirstOrder) : plan.tasks,
		shard: SINGLE_SHARD,
		known: new Map(),
		keep: () => Promise.resolve(),
		onProgress: () => undefined,
	});
	const seconds = (performance.now() - beganMs) / 1000;
	const {user, system} = process.cpuUsage(begin);
	const idealSeconds = (user + system) / 1e6 / availableParallelism();
	return {
		design,
		cases: answers.size,
		seconds: Number(seconds.toFixed(1)),
		idealSeconds: Number(idealSeconds.toFixed(1)),
		perMinute: Math.round((60 * answers.size) / seconds),
		idealPerMinute: Math.round((60 * answers.size) / idealSeconds),
	};
}

/** Of the two orders of a pair, the one in which the elements are listed. */
const isFirstOrder = (task: Task): boolean =>
	task.kind === 'schedule' || (task.elements[0] ?? 0) <= (task.elements[1] ?? Infinity);

const isStaticOnly = process.argv.includes('--static');
const isRandomOnly = process.argv.includes('--random');
const pairs: Searched[] = [];
const schedules: Searched[] = [];
for (const design of isStaticOnly || isRandomOnly ? [] : SHIPPED) {
	pairs.push(await search(design, {depth: 2, simulate: 'all', schedules: 0}));
}
for (const design of isStaticOnly || isOnce ? [] : SMALL) {
	schedules.push(await search(design, {depth: 1, simulate: 'none', schedules: SCHEDULES}));
}

const network = largeNetwork();
const elements = failuresOf(network);
const model = compileStatic(network, elements);
if (model === null) {
	throw new Error('The large design has no cluster to explore.');
}
const begin = process.cpuUsage();
const {tally} = forecastAllFailureSets(model, 2);
const {user, system} = process.cpuUsage(begin);
const cases = sum(tally.flatMap(counts => Object.values(counts)));
const result = {
	nodes: network.cluster?.members.length ?? 0,
	cables: network.cables.length,
	elements: elements.length,
	cases,
	perCoreSecond: Math.round((1e6 * cases) / (user + system)),
	cores: availableParallelism(),
	targetPairsSeconds: TARGET_PAIRS_SECONDS,
	pairs,
	schedules,
};

/** The target is for cores that nobody else uses: there the two columns of seconds are similar. */
function pairsHead(): string {
	return [
		`All pairs ${isOnce ? 'once' : 'in both orders'} on ${result.cores} cores, target ${TARGET_PAIRS_SECONDS} s:`,
		row(['design', 'cases', 's by the clock', 's of each core']),
	].join('\n');
}

function row([design = '', ...figures]: readonly string[]): string {
	return `  ${design.padEnd(38)}${figures.map(figure => figure.padStart(16)).join('')}`;
}

function text(): string {
	return [
		`${result.nodes} nodes, ${result.cables} cables, ${result.elements} elements: ${cases} cases of at most two failures`,
		`forecast: ${result.perCoreSecond} a second and core`,
		...(pairs.length === 0 ? [] : [pairsHead()]),
		...pairs.map(({design, cases: asked, seconds, idealSeconds}) =>
			row([design, String(asked), seconds.toFixed(1), idealSeconds.toFixed(1)]),
		),
		...schedules.map(
			({design, perMinute, idealPerMinute}) =>
				`${design}: ${perMinute} random schedules a minute by the clock, ${idealPerMinute} by the processor's time of ${result.cores} cores`,
		),
		'',
	].join('\n');
}

process.stdout.write(process.argv.includes('--json') ? `${JSON.stringify(result)}\n` : text());
