/**
 * Cuts the text of a mapping or list into its entries, and joins entries to such a text again.
 *
 *   ⏎ # The first cable.⏎ ␣␣   c1: {ends: [a, b]}   ␣# red
 *   └──────── lead ────────┘   └───── body ─────┘   └ tail ┘
 */
import {isCollection, isNode, isPair, type Pair, type YAMLMap, type YAMLSeq} from 'yaml';
import {indentAt, lineStartAt, newLineAt, type Spot, type Style} from './style.ts';

type Collection = YAMLMap | YAMLSeq;

type Span = {readonly start: number; readonly end: number};

export type YamlEntry = Span & {
	readonly item: unknown;
	readonly lead: string;
	/** Without the comma. */
	readonly tail: string;
};

export type CollectionLayout = Span & {
	readonly text: string;
	readonly spot: Spot;
	readonly entries: readonly YamlEntry[];
	/** What follows the last entry's tail, up to the end of the collection. */
	readonly closing: string;
	readonly hasLastComma: boolean;
};

/** An entry of the new text. `before` is the one whose place, lead and tail it takes. One without may bring a `tail`. */
export type NewEntry = {
	readonly before: YamlEntry | undefined;
	readonly body: string;
	readonly tail?: string;
};

const newTailOf = (entry: NewEntry | undefined): string => entry?.before?.tail ?? entry?.tail ?? '';

/** Returns where a node's own text is, without its anchor. A block ends with its last line, whose comment belongs to its last entry. */
export function spanOf(text: string, node: unknown): Span {
	if (isCollection(node) && node.flow !== true) {
		const last = endOf(text, node.items.at(-1));
		const lineEnd = /[^\r\n]*/y;
		lineEnd.lastIndex = last;
		return {start: startsOf(node)[0] ?? 0, end: last + (lineEnd.exec(text)?.[0].length ?? 0)};
	}
	const [start = 0, end = 0] = (isNode(node) ? node.range : null) ?? [];
	return {start, end: start + text.slice(start, end).trimEnd().length};
}

const colonOf = ({srcToken}: Pair): number | undefined =>
	srcToken?.sep?.find(({type}) => type === 'map-value-ind')?.offset;

function endOf(text: string, item: unknown): number {
	if (!isPair(item)) return spanOf(text, item).end;
	const {start, end} = spanOf(text, item.value);
	return end > start ? end : (colonOf(item) ?? spanOf(text, item.key).end - 1) + 1;
}

/** An entry begins with its dash or its anchor, if it has one. */
function startsOf(collection: Collection): readonly number[] {
	const source = collection.srcToken;
	const tokens = source !== undefined && 'items' in source ? source.items : [];
	return tokens.flatMap(({start, key, value}) => {
		const first = start.find(({type}) => ['seq-item-ind', 'anchor', 'tag'].includes(type));
		return (first ?? key ?? value)?.offset ?? [];
	});
}

/** The comma that ends an entry, which is in no comment. */
const COMMA = /^((?:\s|#[^\n]*\n)*),/;

export function layoutOf(text: string, collection: Collection, style: Style): CollectionLayout {
	const {start, end} = spanOf(text, collection);
	const bracket = collection.flow === true ? 1 : 0;
	const starts = startsOf(collection);
	const [first = start] = starts;
	const opening = text.slice(start + bracket, first);
	const spot: Spot =
		bracket === 0
			? {kind: 'block', indent: ' '.repeat(first - lineStartAt(text, first)), style}
			: {kind: opening.includes('\n') ? 'lines' : 'line', indent: indentAt(text, first), style};
	const entries: YamlEntry[] = [];
	let [lead, hasLastComma] = [opening, false];
	for (const [index, item] of collection.items.entries()) {
		const span = {start: starts[index] ?? start, end: endOf(text, item)};
		const written = text.slice(span.end, starts[index + 1] ?? end - bracket);
		const gap = written.replace(COMMA, '$1');
		const tail = tailOf(gap, spot);
		entries.push({...span, item, lead, tail});
		[lead, hasLastComma] = [gap.slice(tail.length), gap !== written];
	}
	return {text, start, end, spot, entries, closing: lead, hasLastComma};
}

/** A tail is the rest of an entry's line, and the comments below it that are indented further. */
function tailOf(gap: string, {kind, indent}: Spot): string {
	// In a block, the last entry's gap lacks the line end that the pattern looks for.
	const tail = new RegExp(
		String.raw`^[^\r\n]*(?=\r?\n)(?:(?:\r?\n[ \t]*)*\r?\n${indent}[ \t]+#[^\r\n]*)*`,
	);
	return tail.exec(kind === 'block' ? `${gap}\n` : gap)?.[0] ?? '';
}

/** Returns the collection's text with these entries. The comment lines of an entry that is gone stay, above the next one. */
export function joinEntries(layout: CollectionLayout, entries: readonly NewEntry[]): string {
	const {text, start, end, spot, entries: old} = layout;
	if (entries.length === old.length && entries.every(({before}, index) => before === old[index])) {
		const gaps = [start, ...old.map(entry => entry.end)].map((from, index) =>
			text.slice(from, old[index]?.start ?? end),
		);
		return gaps.map((gap, index) => gap + (entries[index]?.body ?? '')).join('');
	}
	const orphans = orphanedComments(old, entries);
	const leadAt = (index: number, lead: string): string =>
		belowComments(lead, newTailOf(entries[index - 1]), spot);
	const pieces = entries.map(({before, body}, index) => {
		const isLast = index === entries.length - 1;
		const comma = spot.kind !== 'block' && (!isLast || layout.hasLastComma) ? ',' : '';
		const lead = ((before && orphans.get(before)) ?? '') + leadOf(layout, entries, index);
		return leadAt(index, lead) + body + comma + newTailOf(entries[index]);
	});
	const closing = (orphans.get(undefined) ?? '') + layout.closing;
	return spot.kind === 'block'
		? pieces.join('').trimStart() + closing
		: [text[start], ...pieces, leadAt(entries.length, closing), text[end - 1]].join('');
}

/** Nothing can follow a comment on its line, so this ends a lead with a new line where it has to. */
function belowComments(lead: string, tail: string, spot: Spot): string {
	const needsLine = (tail + lead).includes('#') && !/\n[ \t]*$/.test(lead);
	return needsLine ? lead + newLineAt(spot) + (spot.kind === 'line' ? spot.style.step : '') : lead;
}

/** An entry keeps its lead, except that the first lead stays first. A new entry is set off like its neighbour. */
function leadOf(
	{spot, entries: old}: CollectionLayout,
	entries: readonly NewEntry[],
	index: number,
): string {
	const [first] = old;
	const laterLead = (entry: YamlEntry | undefined): string | undefined =>
		entry === first ? undefined : entry?.lead;
	const previousLead = laterLead(entries[index]?.before);
	if (index === 0) return previousLead?.includes('#') === true ? previousLead : (first?.lead ?? '');
	const neighbours = [...entries.slice(index).map(({before}) => before), old.at(-1)];
	return (
		previousLead ??
		spacedLike(
			neighbours.map(laterLead).find(lead => lead !== undefined),
			spot,
		)
	);
}

function spacedLike(lead: string | undefined, spot: Spot): string {
	if (spot.kind === 'line') return /\r?\n[ \t]*$/.exec(lead ?? '')?.[0] ?? ' ';
	const hasEmptyLine = /^\r?\n[ \t]*\r?\n/.test(lead ?? '');
	return (hasEmptyLine ? spot.style.lineEnd : '') + newLineAt(spot);
}

/** Returns the comment lines of removed entries, by the next entry that stays. Those after the last one are under `undefined`. */
function orphanedComments(
	old: readonly YamlEntry[],
	entries: readonly NewEntry[],
): ReadonlyMap<YamlEntry | undefined, string> {
	const kept = new Set(entries.map(({before}) => before));
	const orphans = new Map<YamlEntry | undefined, string>();
	let lines = '';
	for (const entry of old) {
		if (kept.has(entry)) {
			orphans.set(entry, lines);
			lines = '';
		} else {
			// The first lead stays where it is.
			const around = [entry === old[0] ? '' : entry.lead, entry.tail];
			lines += around.flatMap(text => text.match(/\r?\n[ \t]*#[^\r\n]*/g) ?? []).join('');
		}
	}
	return orphans.set(undefined, lines);
}
