/** The names of ports decide only which cards are guessed. A guessed card costs what a stated one does, and its remedy works. */
import {setImmediate} from 'node:timers/promises';
import test from 'ava';
import {realisticDesign} from '../_support/realistic/design.ts';
import {withoutAdvice} from '../_support/without-advice.ts';
import {listCardBreaches, renamePorts} from '../judge/impact/_support/card-laws.ts';
import {DRAWS} from './_draws.ts';

/** The new names of eth0 to eth3. */
const NAMINGS = [
	['ens1f0', 'ens1f1', 'ens2f0', 'ens2f1'],
	['enp65s0f0np0', 'enp65s0f1np1', 'enp65s0f2np2', 'enp65s0f3np3'],
	['ens2f1', 'ens1f0', 'ens2f0', 'eno1'],
];

for (let seed = 1501; seed < 1501 + DRAWS; seed += 1) {
	test.serial(`renaming the ports of design ${seed} changes no verdict, score or row`, async t => {
		t.timeout(600_000);
		const text = realisticDesign(seed);
		const {verdict, score, consequences} = withoutAdvice(text);
		for (const naming of NAMINGS) {
			await setImmediate();
			const names = new Map(naming.map((name, index) => [`eth${index}`, name]));
			const renamed = renamePorts(text, names);
			const result = withoutAdvice(renamed);
			t.not(renamed, text);
			t.deepEqual([result.verdict, result.score], [verdict, score]);
			t.deepEqual(
				JSON.parse(JSON.stringify(result.consequences)),
				JSON.parse(renamePorts(JSON.stringify(consequences), names)),
			);
			t.deepEqual(listCardBreaches(renamed), []);
		}
	});
}
