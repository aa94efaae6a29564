/** Helpers for writing a repair's edit, and for listing names in its title. */
import {uniq} from 'es-toolkit/array';
import {asName, folded, joined, oneOrMany} from '../../core/text.ts';
import {nameRanges} from '../../core/name-ranges.ts';
import type {DesignSpec} from '../../model/design/design.types.ts';
import type {AnyRepair, Repair} from './_change.ts';
import {applySetting} from '../../model/edit/spec.ts';
import {joinSentences} from '../checks/_sentences.ts';

/** The edit that sets one key of the design, or removes it if the value is `undefined`. */
export const changeKey =
	(path: readonly (string | number)[], value: unknown): Repair['change'] =>
	draft =>
		applySetting(draft, {path, value});

export const titleOf = (
	{title}: Pick<AnyRepair, 'title'>,
	after: DesignSpec,
	before: DesignSpec,
): string => (typeof title === 'string' ? title : title(after, before));

const NAMED_MAX = 8;

/** Lists names briefly, as in `node1 to node16`, `“lan” and “core”` or `vm1, web2, db3 and 9 more`. */
export function formatNamesBriefly(names: readonly string[]): string {
	const all = uniq(names);
	const ranges = nameRanges(all);
	return joined((ranges.length <= NAMED_MAX ? ranges : folded(all)).map(asName));
}

/** Adds the words and the edit of a second repair. */
export const followedBy = (
	first: AnyRepair,
	second: Pick<AnyRepair, 'title' | 'change'>,
): AnyRepair => ({
	...first,
	title: (after, before) =>
		joinSentences(titleOf(first, after, before), titleOf(second, after, before)),
	change(draft) {
		first.change(draft);
		second.change(draft);
	},
});

/** Such as `node1`, or `each of node1 to node3`. */
export const eachOf = (names: readonly string[]): string =>
	oneOrMany(names, '', 'each of ') + formatNamesBriefly(names);

/** What many repairs cost. */
export const ONE_COROSYNC_LINE = 'One line in corosync.conf.';
