/** What a check or a cell waits for is a field, so that no decision depends on its wording. */
import {readdirSync, readFileSync} from 'node:fs';
import test from 'ava';
import {askForRun} from '../../../src/judge/checks/_outcome.ts';
import {CONFIRM} from '../../../src/judge/checks/_words.ts';
import {meshDesign} from '../../_support/mesh-design.ts';
import {withoutAdvice} from '../../_support/without-advice.ts';
import {waitsForFence} from '../../../src/outcome/quorum.ts';

test('a check awaits exactly what its remedy asks for', t => {
	const asked = new Map([
		[askForRun({file: 'design.yaml'}), 'run'],
		[CONFIRM, 'confirmation'],
		[
			'Run `ringproof prove design.yaml --engine simulator`: the live lab has no HA manager.',
			'simulator',
		],
		['First fix what keeps the cluster from forming.', 'repair'],
	]);
	const lan = meshDesign(3, null);
	const guessed = `${lan}unconfirmed: [{kind: guessed, text: Is there one switch?}]`;
	const neverForms = lan.replace('10.1.0.$n', '10.1.$n.1');
	const shipped = readdirSync('topology/gallery')
		.filter(file => file.endsWith('.yaml'))
		.map(file => readFileSync(`topology/gallery/${file}`, 'utf8'));
	const checks = [guessed, neverForms, ...shipped].flatMap(text => withoutAdvice(text).checks);
	t.deepEqual(
		checks.filter(({awaits, remedy}) => awaits !== asked.get(remedy ?? '')),
		[],
	);
	t.is(new Set(checks.map(({awaits}) => awaits)).size, 5);
});

test('a split that waits for a fence is marked', t => {
	const stack = `stack: {preset: rhel-ha, corosync: {quorum: {two_node: true}}, fencing: {agent: fence_ipmilan, at: lan}}
services: {db: {server: node1, highlyAvailable: true}}`;
	const result = withoutAdvice(meshDesign(2, null).replace(/^stack:.*/m, stack));
	t.true(result.consequences.some(row => row.id === 'switch:lan' && waitsForFence(row)));
});
