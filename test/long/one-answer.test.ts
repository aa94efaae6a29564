/** Drawn designs give one answer, and their remedies work: by the forecast, and for every fifth also in the simulator. */
import {setImmediate} from 'node:timers/promises';
import test from 'ava';
import {range} from 'es-toolkit/math';
import {designOf, tryRemedies} from '../judge/advice/_support/remedies-work.ts';
import {contradictionsIn} from '../judge/scoring/_support/one-answer.ts';
import {sampled} from '../rooms/halves.ts';
import {DRAWS} from './_draws.ts';

/** `FIRST_DRAW=5001` draws other designs. */
const FIRST = Number(process.env['FIRST_DRAW'] ?? 101);

const SEEDS = sampled(range(FIRST, FIRST + DRAWS));

let repaired = 0;

for (const seed of SEEDS) {
	for (const engine of seed % 5 === 0
		? (['forecast', 'simulator'] as const)
		: (['forecast'] as const)) {
		test.serial(`design ${seed} has one answer and working remedies (${engine})`, async t => {
			t.timeout(600_000);
			// AVA hears of the tests before this one only when the event loop turns.
			await setImmediate();
			const {results, findings, faults} = await tryRemedies(designOf(seed), engine);
			repaired += findings.filter(({repair}) => repair !== undefined).length;
			t.deepEqual([...results.flatMap(contradictionsIn), ...faults], []);
		});
	}
}

test.serial('some of the findings had a repair', t => {
	t.true(repaired >= 0.4 * SEEDS.length);
});
