/** Where a proof's screen says “Then it is ready”, the design with its needed steps is proven ready. */
import {readdirSync, readFileSync} from 'node:fs';
import {setImmediate} from 'node:timers/promises';
import test from 'ava';
import {planAroundSplit} from '../../src/app/advise/after-split.ts';
import {searchFrom} from '../../src/app/advise/search.ts';
import {withProposals} from '../../src/app/design/changed-design.ts';
import {init, openDesign, prove} from '../../src/app/index.ts';
import {judge} from '../../src/judge/scoring/judge.ts';
import type {Result} from '../../src/judge/scoring/result.types.ts';
import {specOf} from '../../src/model/design/load-design.ts';
import {shownSteps} from '../../src/report/summary/steps.ts';
import {proveWithoutAdvice} from '../_support/without-advice.ts';

const shipped = ['topology', 'topology/gallery'].flatMap(folder =>
	readdirSync(folder)
		.filter(name => name.endsWith('.yaml'))
		.map(name => ({name, textOf: () => readFileSync(`${folder}/${name}`, 'utf8')})),
);

const HA = {purpose: 'company-ha', storage: 'zfs'} as const;

const drafts = (['wireguard', 'tinc', 'openvpn'] as const).flatMap(vpn =>
	(
		[
			{where: 'rented', nodes: 2},
			{where: 'rented', nodes: 2, ...HA},
			{where: 'rented', nodes: 3},
			{where: 'rented', nodes: 3, ...HA, storage: 'ceph'},
			{where: 'sites', nodes: 2, places: ['20km']},
			{where: 'sites', nodes: 3, places: ['20km'], ...HA},
		] as const
	).map(answers => ({
		name: `the draft for ${vpn} ${Object.values(answers).join(' ')}`,
		textOf: () => init({...answers, vpn}).text,
	})),
);

/** Returns the design's text with the steps that this result calls needed. */
function withNeededSteps(text: string, result: Result): string | undefined {
	const design = openDesign(text);
	const {network} = design;
	const forecast = judge({network, runs: []});
	const base = {design: {spec: specOf(text), network}, proposals: [], judgement: forecast};
	const {proposals} = planAroundSplit(result, searchFrom(base)).unblocked;
	const listed = result.nextSteps.filter(({need}) => need === 'needed').map(({change}) => change);
	return String(listed) === String(proposals.map(({id}) => id))
		? withProposals(design, proposals)?.text
		: undefined;
}

const promises = new Set<string>();

for (const {name, textOf} of [...shipped, ...drafts]) {
	test.serial(`the screen of ${name} promises no more than its needed steps achieve`, async t => {
		t.timeout(600_000);
		// AVA hears of the tests before this one only when the event loop turns.
		await setImmediate();
		const text = textOf();
		const {result} = await prove(text);
		const {needed, outcome} = shownSteps(result);
		if (!outcome.some(sentence => sentence.startsWith('Then it is ready'))) {
			const isExplained = needed.length + outcome.length > 0;
			t.true(result.verdict !== 'not-ready' || isExplained);
			return;
		}
		promises.add(name);
		const repaired = await proveWithoutAdvice(withNeededSteps(text, result) ?? '');
		t.regex(repaired.result.verdict, /^ready/, repaired.result.reasons[0]);
	});
}

test.serial('the promise is made for shipped designs and for drafts', t => {
	for (const designs of [shipped, drafts]) {
		t.true(designs.filter(({name}) => promises.has(name)).length >= 6);
	}
});
