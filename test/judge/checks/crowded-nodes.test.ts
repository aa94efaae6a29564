/** Running guests take the HA manager's workers too, so a crowded node may never start its last ones. */
import test from 'ava';
import {check} from '../../../src/app/index.ts';
import {findById} from '../../../src/core/named-items.ts';
import {withoutAdvice} from '../../_support/without-advice.ts';
import {crowdedDesign} from '../../_support/crowded-design.ts';

const outcomeOf = (text: string) => findById(withoutAdvice(text).checks, 'ha-workers-suffice');

test('more than 72 HA guests on a node are a risk, unless it has more workers (long)', t => {
	t.like(outcomeOf(crowdedDesign(9, 144)), {status: 'pass', values: {guests: 72}});
	t.like(outcomeOf(crowdedDesign(9, 156)), {status: 'fail', gate: false, values: {guests: 78}});
	t.like(outcomeOf(crowdedDesign(9, 156, 5)), {status: 'pass'});
});

test('where guests starve, one finding says so and more workers repair it (long)', t => {
	const {findings, nextSteps} = check(crowdedDesign(8, 156)).result;
	t.like(
		findings.filter(({checks}) => checks.includes('ha-workers-suffice')),
		[{state: 'blocks'}],
	);
	t.like(nextSteps[0], {need: 'needed', change: 'more-workers', isFree: true});
});

test('a stopped HA guest takes the place of two running ones', t => {
	const withStopped = (count: number): string =>
		crowdedDesign(8, 12).replace('workers: 4', `$&, stoppedHaGuests: ${count}`);
	t.like(outcomeOf(withStopped(33)), {status: 'pass', values: {guests: 6}});
	t.like(outcomeOf(withStopped(34)), {status: 'fail'});
});
