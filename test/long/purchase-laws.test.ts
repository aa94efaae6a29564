/** A needed step holds only what is needed, and the parts of any change are the difference of the two orders. */
import {readdirSync, readFileSync} from 'node:fs';
import {setImmediate} from 'node:timers/promises';
import test from 'ava';
import {range} from 'es-toolkit/math';
import {proposalsFor} from '../../src/app/design/changed-design.ts';
import {openDesign} from '../../src/app/design/design.ts';
import {findNeedlessParts, listOrderMismatches} from '../judge/advice/_support/needed-parts.ts';
import {planOf} from '../judge/advice/_support/offer-laws.ts';
import {designOf} from '../judge/advice/_support/remedies-work.ts';
import {unevenDesign} from '../judge/advice/_support/uneven.ts';
import {sampled} from '../rooms/halves.ts';
import {DRAWS} from './_draws.ts';

const written = readdirSync('test/fixtures/advice')
	.filter(name => name.endsWith('.yaml'))
	.map(name => ({name, text: readFileSync(`test/fixtures/advice/${name}`, 'utf8')}));

const drawn = range(1, 1 + DRAWS).flatMap(seed => [
	{name: `design ${6000 + seed}`, text: designOf(6000 + seed)},
	{name: `uneven design ${seed}`, text: unevenDesign(seed)},
]);

const counts = {takenOut: 0, purchases: 0};

for (const {name, text} of sampled([...written, ...drawn])) {
	test.serial(`the steps of ${name} buy what is needed, and what the order gains`, async t => {
		t.timeout(600_000);
		// AVA hears of the tests before this one only when the event loop turns.
		await setImmediate();
		const plan = planOf(text);
		const {tried, needless} = findNeedlessParts(plan);
		const changes = [...plan.final.proposals, ...proposalsFor(text, openDesign(text).network)];
		counts.takenOut += tried;
		counts.purchases += changes.filter(({parts}) => parts.length > 0).length;
		t.deepEqual(needless, []);
		t.deepEqual(changes.flatMap(listOrderMismatches), []);
	});
}

test.serial('the designs need purchases that can be taken out', t => {
	t.true(counts.takenOut > 0 && counts.purchases > 0);
});
