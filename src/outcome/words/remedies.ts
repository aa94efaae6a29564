/** The text of a remedy, and how to accept a risk instead. `src/judge/advice` has the repairs. */
import {uniq} from 'es-toolkit/array';
import {joined} from '../../core/text.ts';
import type {Network} from '../../model/network/network.types.ts';
import {coveringFailureId, listAcceptableFailureIds} from '../../model/network/failure-ids.ts';
import type {Row} from '../row.schema.ts';
import {damagesData} from '../severity.ts';

export type Remedy = {
	/** Sentences, the most urgent first. */
	readonly repairs: readonly string[];
	/** How to accept the risk, or `null` if it is allowed already or cannot be accepted. */
	readonly acceptance: string | null;
};

const REPAIRS_SHOWN_MAX = 3;

/** Joins the remedy's sentences, or returns `null` if it has none. */
export function remedyText({repairs, acceptance}: Remedy): string | null {
	const shown = uniq(repairs).slice(0, REPAIRS_SHOWN_MAX);
	return [...shown, ...(acceptance === null ? [] : [acceptance])].join(' ') || null;
}

const IDS_SHOWN_MAX = 5;

/** The entries of `requirements.accept` that would cover these rows. Nobody can accept damaged data. */
export function acceptableIds(network: Network, rows: readonly Row[]): readonly string[] {
	const ids = rows
		.filter(row => !damagesData(row))
		// An entry for a server would accept its loss too, which is more than a start without it.
		.filter(row => row.class !== 'cold-start')
		.map(({id}) => coveringFailureId(id));
	const known = new Set(listAcceptableFailureIds(network));
	return uniq(ids).filter(id => known.has(id));
}

/** Says how to accept these failures by name. Accepting their class would also accept every other server or switch. */
export function describeHowToAccept(network: Network, rows: readonly Row[]): string | null {
	if (rows.length === 0 || rows.some(damagesData)) {
		return null;
	}
	if (rows.every(row => row.class === 'cold-start')) {
		return 'To accept it, set `requirements.survive: {cold-start: accept}`.';
	}
	const ids = acceptableIds(network, rows);
	const names = ids.map(id => `\`${id}\``);
	// A loss of multicast, for example, has no entry.
	const share = rows.every(({id}) => ids.includes(coveringFailureId(id))) ? '' : 'part of ';
	if (names.length > IDS_SHOWN_MAX) {
		return `To accept ${share}them, give each of the ${names.length} failures a reason under \`requirements.accept\`, such as ${names[0] ?? ''}.`;
	}
	return names.length === 0
		? null
		: `To accept ${share}it, give ${joined(names)} a reason under \`requirements.accept\`.`;
}
