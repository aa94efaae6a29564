/** The claims that most reports make are true, on designs that invite a wrong one and on drawn designs. */
import {setImmediate} from 'node:timers/promises';
import test from 'ava';
import {prove} from '../../src/app/index.ts';
import {shippedText} from '../_support/networks.ts';
import {realisticDesign} from '../_support/realistic/design.ts';
import {LAWS_BY_DESIGN} from '../report/_support/claims/by-design.ts';
import {LAWS_BY_HISTORY} from '../report/_support/claims/by-history.ts';
import {LAWS_BY_TRIAL} from '../report/_support/claims/by-trial.ts';
import {AWKWARD_DESIGNS} from '../report/_support/claims/designs.ts';
import {LAWS_OF_ANSWERS} from '../report/_support/claims/of-answers.ts';
import {LAWS_OF_ROWS} from '../report/_support/claims/of-rows.ts';
import {LAWS_OF_SUMMARIES} from '../report/_support/claims/of-summaries.ts';
import {writeReport} from '../report/_support/claims/reported.ts';
import {DRAWS} from './_draws.ts';

const LAWS = {
	...LAWS_BY_HISTORY,
	...LAWS_BY_DESIGN,
	...LAWS_BY_TRIAL,
	...LAWS_OF_ROWS,
	...LAWS_OF_ANSWERS,
};

// Each design takes up to two proofs, so this draws a fifth as many as the other tests.
const drawn = Array.from({length: Math.ceil(DRAWS / 5)}, (_, index) => 701 + index).map(
	seed => [`design ${seed}`, realisticDesign(seed)] as const,
);

// Only sound designs get a plain yes, or a line with nothing but a pause.
const shipped = ['gallery/drbd-pair', 'gallery/san-two-controllers', 'tap-overlay'].map(
	name => [name, shippedText(name)] as const,
);

const applied = new Set<string>();

for (const [name, design] of [...Object.entries(AWKWARD_DESIGNS), ...shipped, ...drawn]) {
	test.serial(`no law refutes the report on ${name}`, async t => {
		t.timeout(600_000);
		// AVA hears of the tests before this one only when the event loop turns.
		await setImmediate();
		const reported = await writeReport(await prove(design));
		const refuted: string[] = [];
		for (const [title, law] of Object.entries({...LAWS, ...LAWS_OF_SUMMARIES})) {
			for (const {words, isTrue} of await law(reported)) {
				applied.add(title);
				refuted.push(...(isTrue ? [] : [`${title}: ${words}`]));
			}
		}
		t.deepEqual(refuted, []);
	});
}

// A law finds its claim by its words, so it would pass for ever once they change. true-summaries.test.ts holds that for the laws of summaries.
test.serial('each law found its claim in some report', t => {
	t.deepEqual(
		Object.keys(LAWS).filter(title => !applied.has(title)),
		[],
	);
});
