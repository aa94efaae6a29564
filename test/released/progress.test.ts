/** The progress callbacks that worked with a release still get the events that they rely on. */
import {readFileSync} from 'node:fs';
import test from 'ava';
import {prove} from '../../src/app/index.ts';
import type {Progress} from '../../src/app/progress.types.ts';
import {withWaitingInSteps} from '../../src/app/waiting-in-steps.ts';

const DESIGN = readFileSync('topology/openvpn-two-node.yaml', 'utf8');

const TEST = `schemaVersion: 2
name: crash
steps: [{fault: node-crash, target: 'node:serveur2'}, {expect: {membershipsMax: 9}}]
`;

const stepsOf = (events: readonly Progress[]): string =>
	events
		.map(({kind}) => ({begin: '(', waiting: '.', end: ')', plan: '', share: '', note: ''})[kind])
		.join('');

for (const [what, options, text] of [
	['the needed steps', {}, /^testing the needed steps: /],
	['further seeds', {scenario: TEST}, / with seed /],
] as const) {
	test(`a proof waits for ${what} inside a step, and has as many steps as it planned`, async t => {
		const events: Progress[] = [];
		const {runs} = await prove(DESIGN, {...options, onProgress: event => events.push(event)});
		t.deepEqual(events[0], {kind: 'plan', scenarios: runs.length});
		t.regex(stepsOf(events), new RegExp(`^(\\(\\.*\\)){${runs.length}}$`));
		t.true(events.some(event => event.kind === 'waiting' && text.test(event.text)));
	});
}

test('any other wait between steps gets a step, which ends even if the work fails', async t => {
	const events: Progress[] = [];
	const waiting = {kind: 'waiting', text: 'a lab'} as const;
	const sent = [
		waiting,
		waiting,
		{kind: 'begin', title: 'lab'},
		{kind: 'end', status: 'completed', reason: null},
		waiting,
	] as const;
	const failing = withWaitingInSteps(
		event => events.push(event),
		tell => {
			for (const event of sent) tell(event);
			return Promise.reject(new Error('broken'));
		},
	);
	await t.throwsAsync(failing, {message: 'broken'});
	t.is(stepsOf(events), '(..)()(.)');
});
