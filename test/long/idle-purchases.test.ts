/** Nothing is bought that changes nothing, and the needed steps are still enough in the simulator. Uneven clusters are where a rule buys too much. */
import {setImmediate} from 'node:timers/promises';
import test from 'ava';
import {prove} from '../../src/app/index.ts';
import {findIdlePurchases} from '../judge/advice/_support/idle-purchases.ts';
import {unevenDesign} from '../judge/advice/_support/uneven.ts';
import {DRAWS} from './_draws.ts';

let tried = 0;

for (let seed = 1; seed <= DRAWS; seed++) {
	test.serial(`no fewer parts do as well for uneven design ${seed}`, async t => {
		t.timeout(600_000);
		// AVA hears of the tests before this one only when the event loop turns.
		await setImmediate();
		const text = unevenDesign(seed);
		const found = findIdlePurchases(text);
		tried += found.tried;
		t.deepEqual(found.idle, []);
		// A proof takes longer than all those forecasts, so every third design gets one.
		const {afterNeededSteps} = seed % 3 === 0 ? (await prove(text)).result : {};
		if (afterNeededSteps !== undefined) {
			t.like(afterNeededSteps, {blocker: null, evidence: 'simulated'});
		}
	});
}

test.serial('the designs need purchases that can be taken out', t => {
	t.true(tried >= DRAWS);
});
