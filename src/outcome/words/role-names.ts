/** Names cables by what they are for, such as `a node’s Ceph cable`. Their own names mean little to whoever has not written the design. */
import {uniq} from 'es-toolkit/array';
import {asName, joined} from '../../core/text.ts';
import {failureKind, partInId} from '../../model/network/failure-ids.ts';
import {type Phrase, plainPhrase} from './failure-names.ts';
import type {Row} from '../row.schema.ts';

/** More nodes than this are counted. */
const NODES_MAX = 3;

/** Names failures of one kind by their roles, or several tunnels by their overlay. Returns `null` unless the roles tell them from the others in `all`. */
export function rolePhrase(rows: readonly [Row, ...Row[]], all: readonly Row[]): Phrase | null {
	const kind = failureKind(rows[0]);
	const [overlay = '', ...otherOverlays] = new Set(rows.map(row => partInId(row).name));
	if (kind === 'tunnel' && rows.length > 1 && otherOverlays.length === 0) {
		return plainPhrase(`one of ${rows.length} tunnels of ${asName(overlay)}`);
	}
	const uses = uniq(rows.flatMap(({role}) => role?.use ?? []));
	const nodes = uniq(rows.flatMap(({role}) => role?.node ?? []));
	if (rows.some(row => row.role === undefined || failureKind(row) !== kind)) {
		return null;
	}
	const others = all.filter(
		row =>
			failureKind(row) === kind &&
			uses.includes(row.role?.use ?? '') &&
			rows.every(({id}) => id !== row.id),
	);
	const thing = `${joined(uses, 'or')} ${kind}`;
	const hasOr = uses.length > 1;
	if (others.length === 0 && nodes.length > 1) {
		return {text: `a node’s ${thing}`, hasOr};
	}
	if (others.some(({role}) => nodes.includes(role?.node ?? ''))) {
		return null;
	}
	return nodes.length > NODES_MAX
		? {text: `the ${thing} of any of ${nodes.length} nodes`, hasOr}
		: {
				text: `the ${thing} of ${joined(nodes.map(asName), 'or')}`,
				hasOr: hasOr || nodes.length > 1,
			};
}
