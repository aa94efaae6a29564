/** A step removes its harm for every guest that had it, and renaming a node's NICs changes no offer. */
import {setImmediate} from 'node:timers/promises';
import test from 'ava';
import {range} from 'es-toolkit/math';
import {
	describeOffers,
	listHarmKept,
	planOf,
	withRenamedNics,
} from '../judge/advice/_support/offer-laws.ts';
import {designOf} from '../judge/advice/_support/remedies-work.ts';
import {unevenDesign} from '../judge/advice/_support/uneven.ts';
import {sampled} from '../rooms/halves.ts';
import {DRAWS} from './_draws.ts';

const SEEDS = sampled(range(1, 1 + DRAWS));

let purchases = 0;

for (const seed of SEEDS) {
	for (const [name, draw] of [
		['design', designOf],
		['uneven design', unevenDesign],
	] as const) {
		test.serial(
			`the offers for ${name} ${seed} remove their harm, whatever its NICs are called`,
			async t => {
				t.timeout(600_000);
				// AVA hears of the tests before this one only when the event loop turns.
				await setImmediate();
				const text = draw(seed);
				const [plan, renamed] = [planOf(text), planOf(withRenamedNics(text, seed))];
				purchases += plan.unblocked.proposals.filter(({parts}) => parts.length > 0).length;
				t.deepEqual([plan, renamed].flatMap(listHarmKept), []);
				t.deepEqual(describeOffers(renamed), describeOffers(plan));
			},
		);
	}
}

test.serial('the designs need purchases', t => {
	t.true(purchases >= SEEDS.length / 2);
});
