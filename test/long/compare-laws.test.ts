/** Accepting a risk changes its mark, and never which of two designs is the better one. */
import test from 'ava';
import {parse, stringify} from 'yaml';
import {rankDesigns} from '../_support/ranked.ts';
import {createPrng} from '../../src/core/prng.ts';
import type {ReportInput} from '../../src/report/report.types.ts';
import {shippedText} from '../_support/networks.ts';
import {forecast} from '../_support/pull-requests.ts';
import {realisticDesign} from '../_support/realistic/design.ts';
import {DRAWS} from './_draws.ts';

/** The design with about half of what its findings offer to accept, or with all of that. */
function accepting({designText, result}: ReportInput, seed: number): ReportInput {
	const prng = createPrng(seed, 'accepted risks');
	const offered = result.findings.flatMap(({acceptance}) =>
		(acceptance ?? '').split('`').filter(word => /^[a-z-]+:\S+$/.test(word)),
	);
	const ids = offered.filter(() => seed % 2 === 0 || prng.below(2) === 0);
	const design = parse(designText) as {requirements?: {accept?: object}};
	const accept = {
		...design.requirements?.accept,
		...Object.fromEntries(ids.map(id => [id, 'Known.'])),
	};
	return forecast(stringify({...design, requirements: {...design.requirements, accept}}));
}

const GALLERY = [
	'company',
	'company-san',
	'full-mesh-ceph',
	'three-mini-pcs',
	'two-nodes-and-a-pi',
];

test('accepting risks changes neither the better design nor what speaks for each', t => {
	t.timeout(600_000);
	const texts = [
		...GALLERY.map(name => shippedText(`gallery/${name}`)),
		...Array.from({length: DRAWS}, (_, seed) => realisticDesign(seed + 1)),
	];
	const designs = texts.map((text, seed) => {
		const plain = forecast(text);
		return {plain, lenient: accepting(plain, seed)};
	});
	const counts = ({result}: ReportInput) =>
		result.findings.filter(({state}) => state === 'accepted').length;
	t.true(designs.filter(({plain, lenient}) => counts(lenient) > counts(plain)).length >= 3);
	for (const [index, first] of designs.entries()) {
		t.is(rankDesigns([first.plain, first.lenient]).better, null);
		for (const second of designs.slice(index + 1, index + 5)) {
			const before = rankDesigns([first.plain, second.plain]);
			const names = `${first.plain.network.name} and ${second.plain.network.name}`;
			for (const pair of [
				[first.lenient, second.plain],
				[first.plain, second.lenient],
				[first.lenient, second.lenient],
			] as const) {
				const after = rankDesigns(pair);
				// A design that is not ready cannot be the better one, so accepting a flaw may end a tie.
				const becameReady = after.comparison.verdict.some(
					(verdict, side) =>
						verdict !== 'not-ready' && before.comparison.verdict[side] === 'not-ready',
				);
				t.true(after.better === before.better || (becameReady && before.better === null), names);
				const weights = [before, after].map(({advantages}) =>
					advantages.map(side => side.map(({weight}) => weight)),
				);
				t.deepEqual(weights[1], weights[0], names);
			}
		}
	}
});
