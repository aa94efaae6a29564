/**
 * Changes the text of a YAML or JSON document so that it holds another value. Only the text of what differs is replaced: the
 * library's own writer would indent, quote and break every line in its way.
 */
import {
	type Alias,
	type Document,
	isAlias,
	isCollection,
	isMap,
	isNode,
	isPair,
	isScalar,
	isSeq,
	type Pair,
	parseDocument,
	stringify,
	type YAMLMap,
} from 'yaml';
import {groupBy} from '../../../core/group-by.ts';
import {isMapping, type Mapping} from '../../../core/ranges.ts';
import {stableJson} from '../../../core/stable-json.ts';
import {isEqual} from '../fold.ts';
import {
	type YamlEntry,
	joinEntries,
	type CollectionLayout,
	layoutOf,
	type NewEntry,
	spanOf,
} from './entries.ts';
import {fits, inWrittenOrder, isMerge, yamlKeyOf, placedKeys} from './keys.ts';
import {entryText, inlineText, isInline, type Spot, styleOf} from './style.ts';

type Source = {readonly text: string; readonly document: Document; readonly value: unknown};

export function parseYamlSource(text: string): Source {
	const document: Document = parseDocument(text, {merge: true, keepSourceTokens: true});
	return {text, document, value: document.toJS({maxAliasCount: -1})};
}

type Writer = Source & {
	/** What each anchor above the current node stands for in the new text. */
	readonly anchors: Map<string, unknown>;
};

/** What a node holds, what it is to hold, and where it stands. */
type Change = {readonly old: unknown; readonly value: unknown; readonly spot: Spot};

/** Returns the source's text, changed so that it holds `value`. The document and the value must both be mappings. */
export function rewritten(source: Source, value: Mapping): string {
	const {text, document} = source;
	const writer = {...source, anchors: new Map()};
	const spot = {kind: 'block', indent: '', style: styleOf(text, document.contents)} as const;
	const {start, end} = spanOf(text, document.contents);
	const changed = patched(writer, document.contents, {old: source.value, value, spot});
	const result = text.slice(0, start) + (changed ?? '') + text.slice(end);
	// YAML has rare forms, such as `? key`, that cannot be patched. The data then matter more than the layout.
	return result === text || holds(result, value)
		? result
		: stringify(value, {aliasDuplicateObjects: false});
}

function holds(text: string, value: Mapping): boolean {
	const document = parseDocument(text, {merge: true});
	try {
		return (
			document.errors.length === 0 &&
			stableJson(document.toJS({maxAliasCount: -1})) === stableJson(value)
		);
	} catch {
		// An alias has lost its anchor.
		return false;
	}
}

/** Returns the new text for a node's span, or `null` if the value cannot stand there. */
function patched(writer: Writer, node: unknown, change: Change): string | null {
	const {start, end} = spanOf(writer.text, node);
	const written = writer.text.slice(start, end);
	const isSame = isEqual(change.old, change.value) && (isScalar(node) || !/[&*]/.test(written));
	const text = isSame ? written : changedText(writer, node, change);
	if (text !== null && isNode(node) && !isAlias(node) && node.anchor !== undefined) {
		writer.anchors.set(node.anchor, change.value);
	}
	return text;
}

function changedText(writer: Writer, node: unknown, change: Change): string | null {
	const {value, spot} = change;
	const kept = isAlias(node)
		? aliasText(writer, node, change)
		: collectionText(writer, node, change);
	const {start, end} = spanOf(writer.text, node);
	const isBlock = isCollection(node)
		? node.flow !== true
		: /^[|>]/.test(writer.text.slice(start, end));
	return (
		kept ?? (isBlock || start === end || !isInline(value, spot) ? null : inlineText(value, spot))
	);
}

/** An alias stays if its anchor still holds the value. If only some keys differ, it becomes a merge. */
function aliasText({anchors}: Writer, {source}: Alias, {value, spot}: Change): string | null {
	const anchored = anchors.get(source);
	if (isEqual(anchored, value)) return `*${source}`;
	if (!isMapping(anchored) || !isMapping(value) || !fits(anchored, value)) return null;
	const overridden = Object.keys(value).filter(key => !isEqual(anchored[key], value[key]));
	const entries = overridden.map(key => entryText(key, value[key], {...spot, kind: 'line'}));
	return overridden.length < Object.keys(value).length
		? `{${[`<<: *${source}`, ...entries].join(', ')}}`
		: null;
}

/** Returns `null` unless the node and the value are collections of one kind, and both have entries. */
function collectionText(writer: Writer, node: unknown, {old, value, spot}: Change): string | null {
	if (!isCollection(node) || node.items.length === 0 || Object.keys(value ?? {}).length === 0)
		return null;
	const layout = layoutOf(writer.text, node, spot.style);
	if (isSeq(node) && Array.isArray(value)) {
		return joinEntries(layout, listEntries(writer, layout, [old as unknown[], value]));
	}
	return isMap(node) && isMapping(value)
		? joinEntries(layout, mappingEntries(writer, layout, [old as Mapping, value]))
		: null;
}

function mappingEntries(
	writer: Writer,
	layout: CollectionLayout,
	[old, value]: readonly [Mapping, Mapping],
): readonly NewEntry[] {
	const {entries: written, spot} = layout;
	const merges = keptMerges(writer, layout, value);
	// Anchors count from where they stand, so the entries are patched in the order of the new text.
	const entries = inWrittenOrder(placedKeys(written, value, merges?.value ?? null), written).map(
		({key, before, splitFrom}) => {
			// Each part of a range keeps its comments, so that they outlast the removal of any one.
			const model = before ?? (hasCommentsToCopy(writer, splitFrom) ? splitFrom : undefined);
			const change = {old: model && old[yamlKeyOf(model)], value: value[key], spot};
			return {before, body: bodyOf(writer, {key, before: model}, change), tail: model?.tail ?? ''};
		},
	);
	return inWrittenOrder([...(merges?.entries ?? []), ...entries], written);
}

/** An anchor must not be written twice. */
function hasCommentsToCopy({text}: Writer, entry: YamlEntry | undefined): boolean {
	const written = entry === undefined ? '' : text.slice(entry.start, entry.end) + entry.tail;
	return /\s#/.test(written) && !/(?:^|\s)&\w/.test(written);
}

/** Returns the merges and what they stand for in the new text, or `null` if there is none or they no longer fit. */
function keptMerges(writer: Writer, {entries: written, spot}: CollectionLayout, value: Mapping) {
	const {text, document, anchors} = writer;
	const merges = written
		.filter(isMerge)
		.map(before => ({before, node: (before.item as Pair).value}));
	const heldBy = (node: unknown): unknown =>
		isAlias(node)
			? anchors.get(node.source)
			: (node as YAMLMap).toJS(document, {maxAliasCount: -1});
	const sources = merges.flatMap(({node}) => (isSeq(node) ? node.items : [node])).map(heldBy);
	const merged = Object.assign({}, ...sources.toReversed()) as Mapping;
	if (merges.length === 0 || !sources.every(isMapping) || !fits(merged, value)) return null;
	const entries = merges.map(({before, node}) => {
		const {start, end} = spanOf(text, node);
		// A mapping that is written out behind `<<` may have anchors and aliases of its own.
		const patchedText = isMap(node)
			? patched(writer, node, {old: heldBy(node), value: heldBy(node), spot})
			: null;
		return {
			before,
			body: text.slice(before.start, start) + (patchedText ?? text.slice(start, end)),
		};
	});
	return {value: merged, entries};
}

type List = readonly unknown[];

/** Items that stay keep their comments. A changed one is patched where it stands. */
function listEntries(
	writer: Writer,
	{entries, spot}: CollectionLayout,
	[old, value]: readonly [List, List],
): readonly NewEntry[] {
	const byContent = groupBy(old.keys(), index => JSON.stringify(old[index]));
	const same = value.map(item => byContent.get(JSON.stringify(item))?.shift());
	const taken = new Set(same);
	return value.map((item, index) => {
		const at = same[index] ?? (taken.has(index) ? -1 : index);
		const before = entries[at];
		return {before, body: bodyOf(writer, {key: null, before}, {old: old[at], value: item, spot})};
	});
}

/** The key is `null` in a list. */
type Place = {readonly key: string | null; readonly before: YamlEntry | undefined};

/** Returns an entry's new text: `before` with its key and value patched, or else a newly written entry. */
function bodyOf(writer: Writer, {key, before}: Place, change: Change): string {
	const fresh = (): string => entryText(key, change.value, change.spot);
	if (before === undefined || isMergePair(before)) return fresh();
	const {text} = writer;
	const node = isPair(before.item) ? before.item.value : before.item;
	const {start, end} = spanOf(text, node);
	const inner = patched(writer, node, change);
	if (inner === null) {
		const [comment = ''] = /[ \t]+#[^\r\n]*/.exec(text.slice(before.start, start)) ?? [];
		return fresh().replace(/(?=\r?\n)|$/, () => comment);
	}
	const written =
		start === end ? text.slice(before.start, before.end) : text.slice(before.start, start) + inner;
	if (key === null || yamlKeyOf(before) === key) return written;
	const keyLength = spanOf(text, (before.item as Pair).key).end - before.start;
	return inlineText(key, {...change.spot, kind: 'line'}) + written.slice(keyLength);
}

const isMergePair = (entry: YamlEntry): boolean => isPair(entry.item) && isMerge(entry);
