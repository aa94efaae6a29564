/** A report leaves out what it has said already, and keeps each claim to the run that it is about. */
import test from 'ava';
import {check, report} from '../../src/app/index.ts';
import {describeWorstRun} from '../../src/judge/checks/_words.ts';
import {shownSteps} from '../../src/report/summary/steps.ts';
import {AWKWARD_DESIGNS} from './_support/claims/designs.ts';

const TWO_SITES = AWKWARD_DESIGNS['two sites that each reset the other'] ?? '';

test('a question that several findings wait for is asked once', t => {
	const question = 'Is this the real cabling? Nobody has looked.';
	const unconfirmed = [{kind: 'guessed', text: question, checks: ['*'], failures: ['*']}];
	const {result} = check(JSON.stringify({...JSON.parse(TWO_SITES), unconfirmed}));
	t.true(result.findings.filter(({text}) => text.startsWith(question)).length > 1);
	t.is(JSON.stringify(shownSteps(result)).split(question).length, 2);
});

test('a finding whose repair is among the steps refers to them', async t => {
	const run = check(AWKWARD_DESIGNS['free memory on the node without a replica'] ?? '');
	const [, findings = ''] =
		/## What each failure costs(.*)## Latency/s.exec(await report(run, 'markdown')) ?? [];
	t.regex(findings, /See step 1 \(needed\)/);
	t.false(findings.includes(run.result.nextSteps[0]?.text ?? ''));
});

test('a sentence names the guests of one run, and counts the other runs', t => {
	const [north, south] = [{title: 'North'}, {title: 'South'}];
	const cases = [
		{run: north, guest: 'a'},
		{run: south, guest: 'b'},
		{run: south, guest: 'c'},
	];
	t.regex(
		describeWorstRun(cases, (worst, name) => `${worst.map(({guest}) => guest).join()} in ${name}.`),
		/^b,c in the test “South”\. 1 other test /,
	);
});
