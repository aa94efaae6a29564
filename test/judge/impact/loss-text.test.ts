import test from 'ava';
import {prove} from '../../../src/app/prove/prove.ts';
import {findShippedScenario} from '../../../src/engines/scenario/suite.ts';
import type {Result} from '../../../src/judge/scoring/result.types.ts';
import {companyDesign} from '../../_support/company-design.ts';
import {withoutAdvice} from '../../_support/without-advice.ts';
import {worstIn} from '../../_support/topics.ts';
import {networkOf} from '../../_support/networks.ts';
import {describeHarm} from '../../../src/outcome/words/harm.ts';

const guestTexts = (design: string, {consequences}: Result): readonly string[] =>
	consequences
		.filter(({part}) => part === 'node')
		.map(row => describeHarm(networkOf(design), worstIn(row, 'guests')) ?? '');

test('a forecast gives the shortest time for a restart, and only a run gives the longest', async t => {
	const design = companyDesign(3, 9);
	const forecast = guestTexts(design, withoutAdvice(design));
	const run = guestTexts(
		design,
		(await prove(design, {scenario: [findShippedScenario('node-crash')]})).result,
	);
	t.deepEqual(
		[forecast, run].map(texts => texts.map(text => /or more|within/.exec(text)?.[0])),
		[
			['or more', 'or more', 'or more'],
			['within', 'within', 'within'],
		],
	);
});
