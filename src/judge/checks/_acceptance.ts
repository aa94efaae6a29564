/** The entries under `requirements` that accept a flaw instead of repairing it, and the sentence that offers them. */
import type {EntriesToAccept} from './_acceptance.schema.ts';
import type {Network} from '../../model/network/network.types.ts';
import type {Row} from '../../outcome/row.schema.ts';
import {coveringFailureId, listAcceptableFailureIds} from '../../model/network/failure-ids.ts';
import {damagesData} from '../../outcome/severity.ts';
import {isSubset, partition, uniq} from 'es-toolkit/array';
import {joined} from '../../core/text.ts';

/** Accepts these failures by name, since their class would accept every other server or switch too. Nobody can accept damaged data. */
export function entriesForFailures(
	network: Network,
	rows: readonly Row[],
): EntriesToAccept | undefined {
	// An entry for a server would accept its loss too, which is more than a start without it.
	const [coldStarts, others] = partition(rows, row => row.class === 'cold-start');
	const accept = uniq(others.map(({id}) => coveringFailureId(id)));
	// A loss of multicast, for example, has no entry.
	if (
		rows.length === 0 ||
		rows.some(damagesData) ||
		!isSubset(listAcceptableFailureIds(network), accept)
	) {
		return undefined;
	}
	return {
		...(accept.length > 0 && {accept}),
		...(coldStarts.length > 0 && {survive: {'cold-start': 'accept'}}),
	};
}

/** The least limit of two significant digits above a round trip: 2.7 for 2.63 ms, and 13 for 12 ms. */
export function limitAboveMs(rttMs: number): number {
	const step = 10 ** (Math.floor(Math.log10(Math.max(1, rttMs))) - 1);
	return Number(((Math.floor(rttMs / step + 1e-9) + 1) * step).toPrecision(2));
}

const KEYS_NAMED_MAX = 5;

function describeEntries({
	accept = [],
	survive = {},
	lines = [],
	profile,
}: EntriesToAccept): string {
	const keys = accept.map(key => `\`${key}\``);
	const reasons =
		keys.length > KEYS_NAMED_MAX
			? `give each of ${keys.length} entries a reason under \`requirements.accept\`, such as ${keys[0] ?? ''}`
			: `give ${joined(keys)} a reason under \`requirements.accept\``;
	const ways = [
		...(keys.length === 0 ? [] : [reasons]),
		...Object.entries(survive).map(
			([kind, level]) => `set \`requirements.survive: {${kind}: ${level}}\``,
		),
		...lines.map(line => `add \`"${line}"\` to \`requirements.lines\``),
		...(profile === undefined ? [] : [`write \`profile: ${profile}\` under \`requirements\``]),
	];
	return `To accept it, ${ways.join(', and ')}.`;
}

/** The fields by which an outcome or a finding offers some entries. */
export const offer = (toAccept: EntriesToAccept | undefined) =>
	toAccept && {toAccept, acceptance: describeEntries(toAccept)};
