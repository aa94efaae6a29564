/** On drawn designs with drawn distances and rates, the latency answer is never milder than the figures of its result. */
import test from 'ava';
import {parse, stringify} from 'yaml';
import {openDesign} from '../../src/app/design/design.ts';
import {createPrng} from '../../src/core/prng.ts';
import {realisticDesign} from '../_support/realistic/design.ts';
import {withoutAdvice} from '../_support/without-advice.ts';
import {hiddenRoundTrips} from '../judge/scoring/_support/hidden-round-trips.ts';
import {withStricterLimit} from '../report/_support/figure-laws.ts';
import {DRAWS} from './_draws.ts';

type Drawn = {cables: Record<string, object>};

const CHANGES = [{rate: '1Gbit'}, {length: '40km'}, {length: '300km'}];

/** Makes three cables in eight slow or long, so that load, detours and spare links each decide some answers. */
function withSlowCables(seed: number): string {
	const prng = createPrng(seed, 'slow cables');
	const design = parse(realisticDesign(seed)) as Drawn;
	for (const cable of Object.values(design.cables)) {
		Object.assign(cable, CHANGES[prng.below(8)]);
	}
	return stringify(design);
}

for (let seed = 1; seed <= 3 * DRAWS; seed++) {
	test.serial(`the latency answer of design ${seed} hides no round trip`, t => {
		const designs = [realisticDesign(seed), withSlowCables(seed)].map(text => openDesign(text));
		const results = [...designs, ...designs.map(withStricterLimit)].map(withoutAdvice);
		t.deepEqual(results.flatMap(hiddenRoundTrips), []);
		// A mandatory limit is held against every load after every failure, so it shows what a yes may have left out.
		for (const [index, {answers}] of results.slice(0, designs.length).entries()) {
			const strictMs = results[designs.length + index]?.answers.latency?.loaded?.highMs ?? 0;
			t.true(answers.latency?.mark !== 'pass' || strictMs < 2, `${strictMs} ms`);
		}
	});
}
