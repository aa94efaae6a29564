/** On drawn home labs, drawing the router adds nothing that blocks or that the owner has to decide. */
import test from 'ava';
import {prove} from '../../src/app/index.ts';
import type {Result} from '../../src/judge/scoring/result.types.ts';
import {drawHome, homeDesign, ROUTERS} from '../_support/home-design.ts';
import {DRAWS} from './_draws.ts';
import {withoutAdvice} from '../_support/without-advice.ts';

/** The simulator runs every fourth design, with one kind of router each. */
const SIMULATED_EVERY = 4;

const openOf = ({verdict, findings}: Result) => ({
	verdict,
	toDecide: findings.some(({state, failures}) => state === 'to-decide' && failures.length > 0),
});

for (let seed = 1; seed <= DRAWS; seed += 1) {
	test.serial(`home ${seed} is judged the same with and without its router`, async t => {
		const home = drawHome(seed);
		const without = openOf(withoutAdvice(homeDesign(home)));
		for (const router of ROUTERS) {
			t.deepEqual(openOf(withoutAdvice(homeDesign({...home, router}))), without, router);
		}
		if (seed % SIMULATED_EVERY === 0) {
			const router = ROUTERS[(seed / SIMULATED_EVERY) % ROUTERS.length] ?? null;
			const before = await prove(homeDesign(home));
			const after = await prove(homeDesign({...home, router}));
			t.deepEqual(openOf(after.result), openOf(before.result), `${router}, simulated`);
		}
	});
}
