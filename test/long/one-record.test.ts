/** Each failure is told once: every count, name, time and cause in any format is that of its record. */
import {setImmediate} from 'node:timers/promises';
import test from 'ava';
import {check, prove} from '../../src/app/index.ts';
import {editDesignData} from '../../src/model/edit/edit-design.ts';
import {mixedDesign} from '../report/_support/mixed-design.ts';
import {findDepartures, listRecords} from '../report/_support/record-laws.ts';
import {DRAWS} from './_draws.ts';

/** `FIRST_DRAW=5001` draws other designs. */
const FIRST = Number(process.env['FIRST_DRAW'] ?? 1301);

for (let seed = FIRST; seed < FIRST + DRAWS; seed += 1) {
	test.serial(`every format quotes the records of design ${seed}`, async t => {
		t.timeout(600_000);
		// AVA hears of the tests before this one only when the event loop turns.
		await setImmediate();
		const design = mixedDesign(seed);
		const proof = seed % 3 === 0 ? await prove(design) : check(design);
		t.deepEqual(await findDepartures(proof), []);
	});
}

test.serial('accepting a failure changes its mark, and not its record', t => {
	for (let seed = FIRST; seed < FIRST + DRAWS; seed += 3) {
		const design = mixedDesign(seed);
		const {result} = check(design);
		const accept = Object.fromEntries(
			result.consequences.flatMap(({id}) => (/^(server|switch):/.test(id) ? [[id, 'known']] : [])),
		);
		const accepting = editDesignData(design, spec => {
			spec.requirements = {...spec.requirements, accept};
		});
		t.deepEqual(listRecords(check(accepting).result), listRecords(result), String(seed));
	}
});
