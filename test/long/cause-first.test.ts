/** Drawn designs get a flaw that a run shows and a check explains. One finding names it, on the screen and on page 1, and no answer denies it. */
import {setImmediate} from 'node:timers/promises';
import test from 'ava';
import {parse, stringify} from 'yaml';
import {prove} from '../../src/app/prove/prove.ts';
import type {DesignSpec} from '../../src/model/design/design.types.ts';
import {listOpenFindings} from '../../src/judge/scoring/findings/read.ts';
import {realisticDesign} from '../_support/realistic/design.ts';
import type {Shape} from '../_support/realistic/shape.ts';
import {withFlaw} from '../judge/advice/_support/flaws.ts';
import {contradictionsIn} from '../judge/scoring/_support/one-answer.ts';

import {DRAWS} from './_draws.ts';

const FIRST = Number(process.env['FIRST_DRAW'] ?? 101);

const drawn = (seed: number, shape: Partial<Shape>): string =>
	realisticDesign(seed, {nodes: 3, guests: 4, hasHa: true, storage: 'replicated', ...shape});

function withQdeviceElsewhere(text: string): string {
	const design = parse(text) as DesignSpec;
	for (const port of Object.values(design.servers['witness1']?.interfaces ?? {})) {
		if (typeof port.address === 'string') {
			port.address = port.address.replace(/^10\./, '11.');
		}
	}
	return stringify(design);
}

/** Each flaw under the check that knows it. */
const FLAWS = Object.entries<(seed: number) => string>({
	'switching-vs-watchdog': seed => drawn(seed, {fabric: 'mlag-vlans', lacpRate: 'slow'}),
	'qdevice-reachable': seed => withQdeviceElsewhere(drawn(seed, {nodes: 2, hasQdevice: true})),
	'token-vs-stalls': seed => withFlaw(drawn(seed, {lacpRate: 'fast'}), 'a short token'),
	'token-vs-watchdog': seed => withFlaw(drawn(seed, {lacpRate: 'fast'}), 'a long token'),
	'broadcast-loops': seed => withFlaw(drawn(seed, {fabric: 'sites'}), 'no spanning tree'),
});

// A proof takes much longer than a forecast, so half as many are drawn.
for (let seed = FIRST; seed < FIRST + DRAWS / 2; seed += 1) {
	const [cause, designOf] = FLAWS[seed % FLAWS.length] ?? [];
	test.serial(`design ${seed} has one finding for ${cause} and its symptoms`, async t => {
		t.timeout(600_000);
		await setImmediate();
		const proof = await prove(designOf?.(seed) ?? '');
		const {result} = proof;
		const own = listOpenFindings(result).filter(({checks}) => checks.includes(cause ?? ''));
		t.deepEqual(
			own.map(({id}) => id),
			[cause],
		);
		t.deepEqual(contradictionsIn(result), []);
	});
}
