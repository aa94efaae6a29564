/** A step names only a drawback that it brings itself. */
import test from 'ava';
import {describeRepairHarm} from '../../../../src/app/advise/effects/harm.ts';
import {findNewHarm, keepHarmOf} from '../../../../src/app/advise/steps/own-harm.ts';
import type {RepairStep} from '../../../../src/app/advise/plan/repair-steps.ts';
import type {Proposal} from '../../../../src/judge/advice/_change.ts';
import {shippedText} from '../../../_support/networks.ts';
import {withoutAdvice} from '../../../_support/without-advice.ts';

const SOUND = withoutAdvice(shippedText('gallery/company'));
const ON_STORAGE = withoutAdvice(
	shippedText('gallery/company').replace(
		'{over: eth0}, {over: eth1}',
		'{over: bond0}, {over: eth1}',
	),
);

const idsOf = ({findings}: ReturnType<typeof findNewHarm>) => findings.map(({id}) => id);

test('a new risk is told with the change that brings it, and not with the last', t => {
	const harm = findNewHarm(SOUND, ON_STORAGE, []);
	t.true(idsOf(harm).includes('ring-and-storage'));
	const proposals = ['harmless', 'harmful', 'last'].map(id => ({id}) as Proposal);
	const [before, ...between] = [SOUND, SOUND, ON_STORAGE].map(judgement => ({judgement}));
	const step = {proposals, before, between, after: between.at(-1)} as unknown as RepairStep;
	t.deepEqual(
		proposals.map(one => idsOf(keepHarmOf(one, harm, {steps: [step], describedRows: []}))),
		[[], idsOf(harm), []],
	);
});

test('a new risk that no forecast shows is told with the last change, as one of all steps', t => {
	const harm = findNewHarm(SOUND, ON_STORAGE, []);
	const toldWith = (...ids: readonly string[]) => {
		const proposals = ids.map(id => ({id}) as Proposal);
		const sound = {judgement: SOUND};
		const between = ids.slice(1).map(() => sound);
		const step = {proposals, before: sound, between, after: sound} as unknown as RepairStep;
		return proposals.map(proposal =>
			describeRepairHarm(
				keepHarmOf(proposal, harm, {steps: [step], describedRows: []}),
				ON_STORAGE,
			),
		);
	};
	const [first, last] = toldWith('first', 'last');
	t.is(first, null);
	t.regex(last ?? '', /New risk of all needed steps together: /);
	t.regex(toldWith('only').join(), /New risk: /);
});

test('a risk is not new if its check said the same before', t => {
	const before = {...SOUND, checks: ON_STORAGE.checks};
	t.false(idsOf(findNewHarm(before, ON_STORAGE, [])).includes('ring-and-storage'));
});
