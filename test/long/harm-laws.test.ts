/** Laws about harm and downtime, on drawn tests with default settings. `DRAWS=100` draws more, and `SEED` draws others. */
import {setImmediate} from 'node:timers/promises';
import test from 'ava';
import fc from 'fast-check';
import {loadNetwork} from '../../src/app/design/load-network.ts';
import type {ScenarioRun} from '../../src/engines/interface/run.types.ts';
import {runTimeline} from '../../src/engines/interface/timeline.ts';
import type {Network} from '../../src/model/network/network.types.ts';
import {readDisruptions} from '../../src/outcome/history/read.ts';
import type {Disruption} from '../../src/outcome/outcome.types.ts';
import {DRAWS} from './_draws.ts';
import {CHANGE, DESIGNS, type DrawnTest, drawnTests} from './drawn-tests/claims.ts';
import {plansOf, runLast} from './drawn-tests/run.ts';

const SEED = Number(process.env['SEED'] ?? 1);

/** Each stays in force beside the test's own faults. */
const HARMLESS = [
	{fault: 'impairment', target: 'cable:idle', extraDelay: '0.1ms'},
	{fault: 'cable-cut', target: 'cable:idle', mode: 'no-carrier'},
	{fault: 'switch-down', target: 'switch:unused'},
];

/** These mention next to nothing, so that their harm decides. */
const quietTests = fc
	.array(CHANGE, {minLength: 1, maxLength: 2})
	.map((steps): DrawnTest => ({steps: [...steps, {wait: '6min'}, {expect: {splitBrain: 'none'}}]}));

/** Faults that take guests from their users in every way, in short and long spells. */
const OUTAGE = fc.oneof(
	CHANGE,
	fc
		.tuple(
			fc.constantFrom('cable:office1', 'cable:second1'),
			fc.constantFrom(['1s', '1s'], ['3s', '10s'], ['20s', '5s']),
		)
		.map(([target, [down, up]]) => ({fault: 'cable-flap', target, down, up, for: '4min'})),
	fc.record({
		fault: fc.constant('switch-down'),
		target: fc.constantFrom('switch:office', 'switch:second'),
		for: fc.constantFrom('1s', '20s', '3min'),
	}),
);

const LIMITS_S = [0, 30, 120, 300, 600];

const limitedTests = fc.array(OUTAGE, {minLength: 1, maxLength: 2}).map((faults): DrawnTest => ({
	steps: [
		...faults.flatMap(fault => [fault, {wait: '5min'}]),
		...LIMITS_S.map(limit => ({expect: {downtimeMax: `${limit}s`}})),
	],
}));

/** Asks once a second whether a guest can be used, and counts the noes. A single one may have met an outage of less than 2 s. */
function probeUnusableSeconds(entries: readonly Disruption[], untilMs: number) {
	const noes = Array.from({length: Math.ceil(untilMs / 1000)}, (_, second) =>
		entries.some(({fromMs, toMs}) => fromMs <= 1000 * second && 1000 * second < (toMs ?? Infinity)),
	);
	const spells = noes
		.map(Number)
		.join('')
		.split('0')
		.filter(({length}) => length > 2);
	// A spell of n noes lasted for more than n - 1 seconds.
	return spells.reduce((total, {length}) => total + length - 1, 0);
}

const probeWorstGuest = (network: Network, run: ScenarioRun): number =>
	Math.max(
		...network.workload.services.map(({name}) =>
			probeUnusableSeconds(
				readDisruptions(network, run).filter(({ids}) => ids.includes(name)),
				runTimeline(network, run).repairMs,
			),
		),
	);

const sample = (network: Network, tests: fc.Arbitrary<DrawnTest>, seed: number) =>
	fc.sample(
		tests.filter(one => plansOf(network, [one]) !== null),
		{seed, numRuns: DRAWS},
	);

for (const [name, design] of Object.entries(DESIGNS)) {
	const network = loadNetwork(design, 'design.yaml');
	const outcomeOf = async (one: DrawnTest) => (await runLast(network, [one]))?.test?.outcome;

	test.serial(`a fault that disrupts nothing turns no red test green: ${name}`, async t => {
		const breaches: string[] = [];
		let redCount = 0;
		const drawn = sample(network, fc.oneof(quietTests, drawnTests), SEED + name.length);
		for (const [index, one] of drawn.entries()) {
			if ((await outcomeOf(one)) === 'failed') {
				redCount += 1;
				const edited = {...one, steps: [HARMLESS[index % HARMLESS.length] ?? {}, ...one.steps]};
				breaches.push(...((await outcomeOf(edited)) === 'passed' ? [JSON.stringify(edited)] : []));
			}
			await setImmediate();
		}
		t.log(`${redCount} of ${DRAWS} were red`);
		t.deepEqual(breaches, []);
	});

	test.serial(`\`downtimeMax\` passes only if a probe of each guest agrees: ${name}`, async t => {
		const breaches: string[] = [];
		let passCount = 0;
		for (const one of sample(network, limitedTests, SEED + name.length)) {
			const {run, test: judged} = (await runLast(network, [one])) ?? {};
			const passed = judged?.claims.filter(
				({key, status}) => key === 'downtimeMax' && status === 'pass',
			);
			passCount += passed?.length ?? 0;
			const worstS = run === undefined ? 0 : probeWorstGuest(network, run);
			breaches.push(
				...(passed ?? [])
					.filter(({limit}) => 1000 * worstS > (limit ?? 0))
					.map(({claim}) => `${claim} with ${worstS} s: ${JSON.stringify(one)}`),
			);
			await setImmediate();
		}
		t.log(`${passCount} of ${DRAWS * LIMITS_S.length} limits passed`);
		t.deepEqual(breaches, []);
	});
}
