/** No edit that repairs nothing turns a red test green. `DRAWS=350` draws over 1,000 tests, and `SEED` draws others. */
import {setImmediate} from 'node:timers/promises';
import test from 'ava';
import fc from 'fast-check';
import {loadNetwork} from '../../src/app/design/load-network.ts';
import {commandKeys} from '../../src/engines/scenario/commands/command.schema.ts';
import {expectSchema} from '../../src/engines/scenario/expect.schema.ts';
import type {Network} from '../../src/model/network/network.types.ts';
import {DRAWS} from './_draws.ts';
import {CLAIMS, DESIGNS, type DrawnTest, drawnTests} from './drawn-tests/claims.ts';
import type {Step} from './drawn-tests/draw.ts';
import {type Folder, plansOf, runLast} from './drawn-tests/run.ts';

const SEED = Number(process.env['SEED'] ?? 1);

/** These laws are about the expectations alone. */
const lenient = (folder: Folder): Folder => folder.map(one => ({...one, failOnHarm: false}));

const outcomeOf = async (network: Network, folder: Folder) =>
	(await runLast(network, lenient(folder)))?.test?.outcome;

const TRUE = {expect: {splitBrain: 'none'}};
const BLIP = {fault: 'impairment', target: 'cable:idle', extraDelay: '0.001ms'};

const withFirst = (one: DrawnTest, step: Step): Folder => [{...one, steps: [step, ...one.steps]}];

const withEach = (one: DrawnTest, edit: (step: Step) => Step): Folder => [
	{...one, steps: one.steps.map(edit)},
];

/** That something is down need not keep holding, so a deadline or the end of a cut may well catch it. */
const isPassing = (expect: object): boolean =>
	/"quorate":"none"|stopped|cut-off|lost/.test(JSON.stringify(expect));

const hurried = (step: Step): Step => {
	const expect = step['expect'] as Step | undefined;
	return expect === undefined || isPassing(expect) ? step : {expect: {...expect, within: '1s'}};
};

/** Each law returns its edits of a test. */
const LAWS: Record<string, (one: DrawnTest) => readonly Folder[]> = {
	'a shorter deadline': one => [withEach(one, hurried)],
	'a harmless fault': one => [
		withFirst(one, {...BLIP, for: '2s'}),
		...(isPassing(one)
			? []
			: [withFirst(one, {fault: 'cable-cut', target: 'cable:idle', for: '2s'})]),
	],
	'a true expectation': one => [withFirst(one, TRUE)],
	'an earlier test': one => [
		[{steps: [BLIP, TRUE]}, one],
		[{steps: [BLIP, TRUE]}, ...withFirst(one, {...BLIP, for: '2s'})],
	],
	'more delay': one =>
		JSON.stringify(one).includes('roundTripMax')
			? ['200ms', '600ms', '2s'].map(extraDelay =>
					withEach(one, step => ('extraDelay' in step ? {...step, extraDelay} : step)),
				)
			: [],
};

/** The end of a test waits for the cluster by itself. So the laws start from the test that says so, and the first edit takes that back. */
function editsOf(one: DrawnTest): {readonly red: DrawnTest; readonly edits: [string, Folder][]} {
	const edits = Object.entries(LAWS).flatMap(([law, edit]) =>
		edit(one).map((folder): [string, Folder] => [law, folder]),
	);
	return one.expectAfterRepair === undefined
		? {red: one, edits}
		: {
				red: {...one, steps: [...one.steps, {wait: 'settled'}]},
				edits: [['no last wait', [one]], ...edits],
			};
}

/** Returns the breaches of the laws, or `null` if the test is not red. */
async function breachesOf(network: Network, one: DrawnTest): Promise<readonly string[] | null> {
	const {red, edits} = editsOf(one);
	if ((await outcomeOf(network, [red])) !== 'failed') {
		return null;
	}
	const breaches: string[] = [];
	for (const [law, folder] of edits) {
		const text = JSON.stringify(folder);
		if (text !== JSON.stringify([red]) && (await outcomeOf(network, folder)) === 'passed') {
			breaches.push(`${law}: ${text.replaceAll('"', '')}`);
		}
		await setImmediate();
	}
	return breaches;
}

const after = (steps: readonly Step[], expect: Step): DrawnTest => ({steps: [...steps, {expect}]});
const on = (target: string, fault: string, more: Step = {}): Step => ({fault, target, ...more});
const SLOW = {extraDelay: '9ms'};

/** Red tests that are near a fault which the judge once had, or which was planted in it. */
const AIMED: Record<keyof typeof DESIGNS, readonly DrawnTest[]> = {
	'Ceph and a virtual IP': [
		after([on('n1', 'partition')], {services: {web: 'n1'}}),
		after([{wait: '1s'}, on('n1', 'partition')], {services: {web: 'n1'}}),
		after([on('n1', 'node-maintenance')], {services: {web: 'n1'}}),
		after([on('n1', 'node-kill')], {services: {web: 'stopped'}}),
		after([on('all:switch', 'switch-down', {for: '5s'})], {quorate: 'members'}),
		{steps: [{stopCluster: 'n2..3'}], expectAfterRepair: {reset: 'none'}},
		{
			each: 'in-turn',
			steps: [
				on('each:node', 'partition', {for: '2min'}),
				{expect: {reset: 'none', within: '15s'}},
				{wait: 'settled'},
				{expect: {quorate: 'members'}},
			],
		},
	],
	'a QDevice and too little memory': [
		after([on('arbiter', 'node-kill')], {links: 'connected'}),
		after([on('arbiter', 'node-kill', {for: '5min'})], {links: 'connected'}),
		after([on('n1', 'node-maintenance')], {services: 'running'}),
	],
	'a tunnel beside a cable': [
		after([on('cable:second1', 'impairment', SLOW)], {roundTripMax: '2ms'}),
		after([on('cable:lan1', 'impairment', SLOW)], {roundTripMax: '2ms'}),
	],
};

for (const [name, aimed] of Object.entries(AIMED)) {
	const network = loadNetwork(DESIGNS[name as keyof typeof DESIGNS], 'design.yaml');

	test.serial(`aimed tests stay red: ${name}`, async t => {
		for (const one of aimed) {
			t.deepEqual(await breachesOf(network, one), [], JSON.stringify(one));
		}
	});

	test.serial(`drawn tests stay red: ${name}`, async t => {
		const fitting = drawnTests.filter(one => plansOf(network, [one]) !== null);
		const reds: (readonly string[])[] = [];
		for (const one of fc.sample(fitting, {seed: SEED + name.length, numRuns: DRAWS})) {
			const breaches = await breachesOf(network, one);
			reds.push(...(breaches === null ? [] : [breaches]));
		}
		t.log(`${reds.length} of ${DRAWS} were red`);
		t.deepEqual(reds.flat(), []);
	});
}

test('every key of `expect` is drawn, except those of commands', t => {
	const others = new Set([...Object.keys(commandKeys), 'job', 'within', 'since']);
	t.deepEqual(
		Object.keys(CLAIMS).sort(),
		Object.keys(expectSchema.shape)
			.filter(key => !others.has(key))
			.sort(),
	);
});
