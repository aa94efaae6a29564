/** Gives ten years to every duration that the schema of a scenario has. A new key fails here until it is listed. */
import {writeFile} from 'node:fs/promises';
import {join} from 'node:path';
import test from 'ava';
import * as z from 'zod';
import {EXIT} from '../../../src/core/errors.ts';
import {isMapping} from '../../../src/core/ranges.ts';
import {parseScenario} from '../../../src/engines/scenario/load-scenario.ts';
import {completeScenarioSchema} from '../../../src/engines/scenario/schema.ts';
import {ringproofHere} from '../../_support/cli.ts';
import {ownFolder} from '../../_support/folder.ts';
import {SMALLEST_DESIGN} from '../../_support/networks.ts';

const RAMP = 'ramp: impairment, target: "ring:0", parameter: delay, values: [1ms]';

/** The steps in which each key takes time. `$` stands for the key with its value. */
const TAKES_TIME: Readonly<Record<string, readonly string[]>> = {
	at: ['{wait: 1s, $}'],
	after: ['{wait: 1s, $}'],
	wait: ['{$}'],
	limit: ['{wait: formed, $}'],
	for: [
		'{fault: node-kill, target: any-one-node, $}',
		'{fault: node-kill, target: any-one-node, id: a, $}, {wait: settled}, {heal: a}',
	],
	downFor: [
		'{fault: node-restart, target: any-one-node, $}',
		'{fault: daemon-restart, daemon: corosync, target: any-one-node, $}',
		'{fault: switch-restart, target: "switch:sw1", $}',
	],
	down: ['{fault: cable-flap, target: any-one-cable, $}'],
	up: ['{fault: cable-flap, target: any-one-cable, $}'],
	hold: [`{${RAMP}, $}`],
	interval: ['{probe: rtt, $}', `{${RAMP}, probe: {kind: rtt, $}}`],
	within: ['{expect: {quorate: members, $}}', '{run: "true", in: web, $}'],
};

/** A cable's delays have a lower limit of their own. */
const DELAYS = ['delay', 'extraDelay', 'jitter'];

/** These are compared with what happened, and nothing waits for them. */
const BOUNDS = [
	'dataLostMax',
	'downtimeMax',
	'roundTripMax',
	'stallMax',
	'stopMax',
	'withoutQuorumMax',
];

/** This ends once the membership changes, so only a run shows how long it takes. */
const ENDS_EARLY = ['confirm'];

function durationKeysIn(schema: unknown, key = ''): readonly string[] {
	if (Array.isArray(schema)) return schema.flatMap(inner => durationKeysIn(inner, key));
	if (!isMapping(schema)) return [];
	const {title, properties, ...rest} = schema;
	return [
		...(title === 'duration' ? [key] : []),
		...Object.entries(properties ?? {}).flatMap(([name, inner]) => durationKeysIn(inner, name)),
		...durationKeysIn(Object.values(rest), key),
	];
}

test('every duration of the schema is listed', t => {
	const keys = durationKeysIn(z.toJSONSchema(completeScenarioSchema, {io: 'input'}));
	t.deepEqual(
		[...new Set(keys)].sort(),
		[...Object.keys(TAKES_TIME), ...DELAYS, ...BOUNDS, ...ENDS_EARLY].sort(),
	);
});

test('each duration that takes time counts against the limit', t => {
	for (const [key, forms] of Object.entries(TAKES_TIME)) {
		for (const steps of forms) {
			const read = (value: string) => () =>
				parseScenario(`schemaVersion: 2\nsteps: [${steps.replace('$', `${key}: ${value}`)}]\n`);
			t.notThrows(read('1s'), steps);
			t.throws(read('10years'), {message: /error\[scenario-too-long\]/}, `${key} in ${steps}`);
		}
	}
});

test('a time after the repair ends the run only if it has to wait for it', async t => {
	const folder = await ownFolder(t);
	const [design, file] = [join(folder, 'design.yaml'), join(folder, 'test.yaml')];
	await writeFile(design, SMALLEST_DESIGN);
	for (const [quorate, exitCode] of [
		['members', EXIT.ready],
		['none', EXIT.inconclusive],
	] as const) {
		const expected = `expectAfterRepair: {quorate: ${quorate}, within: 10years}`;
		await writeFile(file, `schemaVersion: 2\nsteps: [{wait: 1s}]\n${expected}\n`);
		const args = ['--engine', 'simulator', '--scenario', file, '--out', join(folder, 'runs')];
		const ran = await ringproofHere(['prove', design, ...args]);
		t.is(ran.exitCode, exitCode, ran.stderr);
		t.is(ran.stderr.includes('scenario-too-long'), exitCode === EXIT.inconclusive);
	}
});

/** With all nodes off, no membership changes and the simulator passes a month at once. */
const ALL_OFF = '{fault: node-kill, target: "all:node"}, {wait: 1min},';

test('a ramp’s `confirm` ends the run only if the clock reaches the limit (long)', async t => {
	const folder = await ownFolder(t);
	const [design, file] = [join(folder, 'design.yaml'), join(folder, 'test.yaml')];
	await writeFile(design, SMALLEST_DESIGN);
	for (const [before, confirm, exitCode] of [
		['', '10years', EXIT.ready],
		[ALL_OFF, '350h', EXIT.ready],
		[ALL_OFF, '370h', EXIT.inconclusive],
	] as const) {
		const ramp = `{ramp: impairment, target: "ring:0", parameter: loss, values: [90%, 95%], hold: 1min, confirm: ${confirm}}`;
		await writeFile(
			file,
			`schemaVersion: 2\nsteps: [${before}${ramp}]\nexpectAfterRepair: {quorate: members}\n`,
		);
		const args = ['--engine', 'simulator', '--scenario', file, '--out', join(folder, 'runs')];
		const ran = await ringproofHere(['prove', design, ...args]);
		t.is(ran.exitCode, exitCode, ran.stderr + ran.stdout);
		t.is(ran.stderr.includes('scenario-too-long'), exitCode === EXIT.inconclusive);
	}
});
