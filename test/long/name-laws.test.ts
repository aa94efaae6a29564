/** No name or title decides anything. `_support/renamed.ts` says which names keep their order or their meaning, because real software reads them. */
import test from 'ava';
import {range} from 'es-toolkit/math';
import {proposalsFor} from '../../src/app/design/changed-design.ts';
import {init} from '../../src/app/init/init.ts';
import type {Result} from '../../src/judge/scoring/result.types.ts';
import {specOf} from '../../src/model/design/load-design.ts';
import {GALLERY} from '../../src/model/draft/gallery.ts';
import {networkOf, shippedText} from '../_support/networks.ts';
import {realisticDesign} from '../_support/realistic/design.ts';
import {renameParts} from '../_support/renamed.ts';
import {proveWithoutAdvice, withoutAdvice} from '../_support/without-advice.ts';
import {sampled} from '../rooms/halves.ts';
import {DRAWS} from './_draws.ts';

/** The drawn designs have neither sites nor providers nor tunnels. */
const OTHERS = [
	() =>
		init({
			where: 'rented',
			hoster: ['hetzner', 'hetzner', 'ovh'],
			places: ['fsn1', 'fsn1', 'lim1'],
			vpn: 'tinc',
		}).text,
	() =>
		init({nodes: 4, where: 'sites', places: ['5km'], storage: 'san', power: 'one', firewall: 'one'})
			.text,
	...GALLERY.map(name => () => shippedText(`gallery/${name}`)),
];

const conclusionsOf = (
	{verdict, score, checks, consequences}: Result,
	rename = (id: string) => id,
) => ({
	verdict,
	score,
	checks: checks.map(({id, status}) => `${id} ${status}`),
	failures: consequences
		.map(row => `${rename(row.id)} ${row.class} ${row.status} ${row.cause ?? ''}`)
		.sort(),
});

/** The kinds of repair that are proposed, each with what it buys. */
const repairsOf = (text: string): readonly string[] =>
	proposalsFor(text, networkOf(text))
		.map(({id, parts}) =>
			[id.split(':')[0], ...parts.map(({kind, count}) => `${count} ${kind}`).sort()].join(' '),
		)
		.sort();

for (const draw of sampled(range(2 * DRAWS))) {
	const seed = 1661 + draw;
	test.serial(`new names and titles change nothing in design ${seed}`, async t => {
		t.timeout(600_000);
		const other = draw % 2 === 1 ? OTHERS[((draw - 1) / 2) % OTHERS.length] : undefined;
		const spec = specOf(other?.() ?? realisticDesign(seed));
		const {renamed, rename} = renameParts(spec, seed);
		const [before, after] = [JSON.stringify(spec), JSON.stringify(renamed)];
		t.deepEqual(conclusionsOf(withoutAdvice(after)), conclusionsOf(withoutAdvice(before), rename));
		t.deepEqual(repairsOf(after), repairsOf(before));
		if (draw % 15 === 1) {
			const [old, fresh] = [await proveWithoutAdvice(before), await proveWithoutAdvice(after)];
			t.deepEqual(conclusionsOf(fresh.result), conclusionsOf(old.result, rename));
		}
	});
}
