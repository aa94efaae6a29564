/** A yes of `plan` is the simulator's yes, on drawn designs and states. `FIRST_SEED=5000` draws others. */
import test from 'ava';
import {KINDS, type Trial, trialOf} from '../operations/plan/_support/drawn-questions.ts';
import {DRAWS} from './_draws.ts';

const FIRST_SEED = Number(process.env['FIRST_SEED'] ?? 1);

for (const kind of KINDS) {
	test.serial(`the simulator contradicts no yes to a ${kind} plan`, async t => {
		const trials: Trial[] = [];
		for (let seed = FIRST_SEED; seed < FIRST_SEED + DRAWS; seed += 1) {
			t.timeout(600_000);
			trials.push(await trialOf(seed, kind));
		}
		const having = (outcome: Trial['outcome']) => trials.filter(one => one.outcome === outcome);
		t.log(
			`${having('confirmed').length} of ${DRAWS} confirmed, ${having('not-yes').length} not yes`,
		);
		t.deepEqual(having('contradicted'), []);
		t.true(having('confirmed').length > DRAWS / 5);
	});
}
