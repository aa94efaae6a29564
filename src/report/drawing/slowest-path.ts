/** The slowest idle path, and what each of its parts adds to a round trip. */
import {formatRoundTrips} from '../../core/quantity-text.ts';
import {capital} from '../../core/text.ts';
import type {Latency} from '../../judge/scoring/latency.schema.ts';
import {type Markup, markup} from '../markup.ts';
import {otherPairsClause, pairRange} from '../../judge/scoring/slowest-pair.ts';
import {drawBars} from './latency-bars.ts';

type Part = Latency['parts'][number];

const BASIS_WORDS: Readonly<Record<Part['basis'], string>> = {
	pinged: 'pinged',
	stated: 'stated',
	published: 'estimated',
	unknown: 'unknown',
	lab: 'in the lab',
	simulated: 'simulated',
};

export function slowestPathTitle(latency: Latency): string {
	const {lowMs, highMs} = pairRange(latency);
	return `The slowest path, ${latency.from} – ${latency.to}: ${formatRoundTrips(lowMs, highMs)} when idle${otherPairsClause(latency)}`;
}

/** Returns a part's name, its range, and where that comes from. */
export const partCells = ({
	title,
	basis,
	lowMs,
	highMs,
}: Part): readonly [string, string, string] => [
	capital(title),
	lowMs === 0 && highMs === null ? 'no upper limit' : formatRoundTrips(lowMs, highMs),
	BASIS_WORDS[basis],
];

export function slowestPathDrawing(latency: Latency): Markup {
	const bars = latency.parts.map(part => {
		const [label, range, basis] = partCells(part);
		return {...part, label, text: `${range} (${basis})`};
	});
	return markup`<div class="slowest-path"><p><strong>${slowestPathTitle(latency)}</strong></p>${drawBars(bars)}</div>`;
}
