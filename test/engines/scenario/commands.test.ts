/** A scenario's services and commands, as far as they can be checked without a lab. */
import {readFileSync} from 'node:fs';
import test from 'ava';
import {openDesign} from '../../../src/app/design/design.ts';
import {prove} from '../../../src/app/prove/prove.ts';
import {RingproofError} from '../../../src/core/errors.ts';
import {parseScenario} from '../../../src/engines/scenario/load-scenario.ts';
import {planRuns} from '../../../src/engines/scenario/plan.ts';
import {plannedExpectationsOf} from '../../../src/engines/scenario/runner.ts';
import {scenarioText} from '../../_support/chaos.ts';

const design = openDesign(readFileSync('test/fixtures/designs/plain-servers.yaml', 'utf8'));

const textOf = (steps: readonly object[], place: object = {db: 'node1..2'}): string =>
	JSON.stringify({
		schemaVersion: 1,
		name: 'own',
		title: 'Own',
		purpose: 'Test.',
		compose: {place},
		steps,
	});

const plans = (steps: readonly object[], place?: object) =>
	planRuns([parseScenario(textOf(steps, place), 'tests/own.yaml')], {
		network: design.network,
		seed: 1,
	});

const LOAD = {run: 'load', in: 'db', background: true, id: 'load'};

test('keys that do not fit together, and unknown names, are refused at their place', t => {
	const codeOf = (step: object, place?: object): string | undefined => {
		const [problem] = t.throws(() => plans([step], place), {instanceOf: RingproofError}).problems;
		t.truthy(problem?.place);
		return problem?.code;
	};
	t.is(codeOf({expect: {output: 'x'}}), 'missing-key');
	t.is(codeOf({expect: {run: 'x'}}), 'missing-key');
	t.is(codeOf({...LOAD, output: 'x'}), 'conflicting-keys');
	t.is(codeOf({expect: {job: 'load'}}), 'unknown-name');
	t.is(codeOf({run: 'x', in: 'db@node3'}), 'unknown-name');
	t.is(codeOf({run: 'x', in: 'db'}, {db: 'node4'}), 'unknown-name');
	t.is(codeOf({fault: 'container-kill', target: 'node:node1'}), 'wrong-target');
	t.truthy(codeOf({run: 'x', in: 'db', outputMatches: '('}));
});

test('the words and the expected output of a command count as they are written', t => {
	for (const text of [
		'1.10',
		'007',
		'0x1F',
		'1e3',
		'+5',
		'.5',
		'12345678901234567890',
		'True',
		'null',
	]) {
		const command = `run: [echo, ${text}], in: db, output: ${text}`;
		const body = `compose: {place: {db: node1}}
steps: [{${command}}, {expect: {${command}}}]
expect: {${command}}
expectAfterRepair: {${command}}`;
		const [plan] = planRuns([parseScenario(scenarioText(body))], {
			network: design.network,
			seed: 1,
		});
		const claims = (plan === undefined ? [] : plannedExpectationsOf(plan)).flatMap(
			expectation => expectation.claims,
		);
		t.deepEqual(
			claims.map(claim => claim.kind === 'command' && [claim.words[1], claim.output]),
			Array.from({length: 4}, () => [text, text]),
		);
	}
});

test('a command in the background is looked at last, unless its end is expected', t => {
	const ways = (...steps: readonly object[]) =>
		plans(steps)
			.slice(0, 1)
			.flatMap(plannedExpectationsOf)
			.flatMap(({claims}) => claims.map(claim => ('way' in claim ? claim.way : '')));
	t.deepEqual(ways(LOAD), ['no-failure', 'no-failure']);
	t.deepEqual(ways(LOAD, {expect: {job: 'load', outputMatches: 'x'}}), [
		'job',
		'job',
		'no-failure',
		'no-failure',
	]);
	t.deepEqual(ways(LOAD, {expect: {job: 'load'}}), ['job', 'job']);
});

test('each container gets a run, with the compose file beside the scenario', t => {
	t.deepEqual(
		plans([{fault: 'container-freeze', target: 'each:container'}]).map(({id, compose}) => [
			id,
			compose?.file,
		]),
		[
			['own:db@node1', 'tests/compose.yaml'],
			['own:db@node2', 'tests/compose.yaml'],
		],
	);
});

test('the simulator cannot tell whether a service passes', async t => {
	const {result} = await prove(design, {scenario: textOf([{run: 'true', in: 'db'}])});
	t.is(result.outcome, 'could-not-tell');
});
