/** One name for several failures of a kind, as tables and findings use it. */
import {asName, joined} from '../../core/text.ts';
import {groupBy} from '../../core/group-by.ts';
import {nameRanges} from '../../core/name-ranges.ts';
import {
	daemonInId,
	failureKind,
	nameInId,
	partInId,
	coveringFailureId,
} from '../../model/network/failure-ids.ts';
import {severityIn} from '../rows.ts';
import {TOPICS} from '../states.ts';
import type {Row} from '../row.schema.ts';

type Named = Pick<Row, 'id' | 'title' | 'part'>;

/** The words for some parts. `hasOr` says that they are alternatives themselves, such as `pve1 or pve2`. */
export type Phrase = {readonly text: string; readonly hasOr: boolean};

export const plainPhrase = (text: string): Phrase => ({text, hasOr: false});

/** Joins phrases with `or`, and sets them apart with commas where one has an `or` of its own. */
export function alternatives(phrases: readonly Phrase[]): Phrase {
	const texts = phrases.map(({text}) => text);
	const isNested = phrases.some(({hasOr}) => hasOr);
	return {
		text: isNested ? texts.join(', or ') : joined(texts, 'or'),
		hasOr: isNested || phrases.length > 1,
	};
}

export const anyOfNames = (names: readonly string[]): Phrase =>
	alternatives(names.map(plainPhrase));

/** A longer list of names is replaced by a count. */
const NAMES_MAX = 3;

const KIND_NAMES: Readonly<Record<string, string>> = {
	'shared-risk': 'shared risk',
	'overlay-server': 'tunnel server',
	'cold-start': 'cold start',
};

/** These words say too little to stand for a part without its name. */
export const VAGUE_KINDS: ReadonlySet<string> = new Set([
	'server',
	'shared-risk',
	'array',
	'daemon',
	'cold-start',
	'together',
]);

/** Returns the everyday word for the failed part, such as `node` or `power feed`, or else the kind of failure. */
export const partName = (row: Named): string => row.part ?? failureKind(row);

export function kindName(kind: string, count: number): string {
	const name = KIND_NAMES[kind] ?? kind;
	return count === 1 ? name : `${name}${name.endsWith('ch') ? 'es' : 's'}`;
}

/** Names failures of one kind among `all`: `node pve1 or pve2`, `any of the 16 nodes`, `corosync on any of 5 nodes`. */
export const failuresText = (
	rows: readonly [Named, ...Named[]],
	all: readonly Named[],
	example = rows[0],
): string => nameFailures(rows, all, example).text;

/** Names failures as `failuresText` does, but for the middle of a sentence, where they may be one of several alternatives. */
export function failuresPhrase(rows: readonly [Named, ...Named[]], all: readonly Named[]): Phrase {
	const {text, hasOr} = nameFailures(rows, all, rows[0]);
	return {text: inSentence(text), hasOr};
}

function nameFailures(
	rows: readonly [Named, ...Named[]],
	all: readonly Named[],
	example: Named,
): Phrase {
	const [first] = rows;
	if (rows.length === 1) {
		return plainPhrase(withoutRepeatedKind(first));
	}
	const kindOf = commonName(rows);
	const kind = kindOf(first);
	const {prefix, names} = namesOf(rows);
	const isEveryOfKind = all.filter(row => kindOf(row) === kind).length === rows.length;
	// Shared risks may have longer names, because nobody knows what “either of the 2 shared risks” are. Three names that are all of a kind get a count.
	const lengthMax = kind === 'shared-risk' ? 80 : 40;
	if (names.length <= NAMES_MAX - Number(isEveryOfKind) && names.join('').length <= lengthMax) {
		return {text: withKind(prefix, names), hasOr: true};
	}
	const any = rows.length === 2 ? 'either' : 'any';
	if (prefix !== '' && (kind === 'daemon' || kind === 'cold-start')) {
		return plainPhrase(`${prefix}${any}${kind === 'daemon' ? '' : ' one'} of ${rows.length} nodes`);
	}
	const things = kindName(kind, rows.length);
	if (isEveryOfKind) {
		return plainPhrase(`${any} of the ${rows.length} ${things}`);
	}
	const hint = rangeOrExample(names, rows.indexOf(example));
	return plainPhrase(`${any} of ${rows.length} ${things} (${hint})`);
}

function rangeOrExample(names: readonly string[], example: number): string {
	const ranges = nameRanges(names);
	return ranges.length === 1 ? ranges.join('') : `such as ${names[example] ?? ''}`;
}

/** Drops a daemon's failure if its server's failure is listed too, and costs no less in any respect. */
export function withoutRedundantDaemons(rows: readonly Row[]): readonly Row[] {
	const byId = new Map(rows.map(row => [row.id, row]));
	const addsNothing = (row: Row, server: Row | undefined): boolean =>
		server !== undefined &&
		TOPICS.every(topic => severityIn(row, topic) <= severityIn(server, topic));
	return rows.filter(
		row => failureKind(row) !== 'daemon' || !addsNothing(row, byId.get(coveringFailureId(row.id))),
	);
}

/** Names failures of several kinds: `switch1 or any of the 3 nodes`. */
export function partsPhrase(rows: readonly Row[], all: readonly Named[]): Phrase {
	const kinds = [...groupBy(withoutRedundantDaemons(rows), partName).values()];
	return alternatives(
		kinds.map(group =>
			failureKind(group[0]) === 'cold-start'
				? nameMissingNodes(group.map(nameInId))
				: failuresPhrase(group, all),
		),
	);
}

export const partsText = (rows: readonly Row[], all: readonly Named[]): string =>
	partsPhrase(rows, all).text;

function nameMissingNodes(nodes: readonly string[]): Phrase {
	const {text, hasOr} =
		nodes.length <= NAMES_MAX ? anyOfNames(nodes) : plainPhrase(`any one of ${nodes.length} nodes`);
	return {text: `${text} in a cold start`, hasOr};
}

/** Chooses how to name the rows: by their part if all have the same, or else by kind. Nodes and firewalls together are called servers. */
const commonName = (rows: readonly Named[]) =>
	new Set(rows.map(partName)).size === 1 ? partName : failureKind;

function withKind(prefix: string, names: readonly string[]): string {
	const saysKind = (name: string): boolean => name.includes(prefix.trim());
	return names.some(saysKind)
		? joined(
				names.map(name => (saysKind(name) ? '' : prefix) + asName(name)),
				'or',
			)
		: prefix + joined(names.map(asName), 'or');
}

/** Returns a failure's title, or its name alone where that contains its kind: `switch1` for `switch switch1`. */
export function withoutRepeatedKind(row: Named): string {
	const {prefix, name} = labelOf(row);
	if (prefix !== '' && name.includes(prefix.trim())) {
		return asName(name);
	}
	const {name: idName} = partInId(row);
	const hasOwnersTitle =
		failureKind(row) === 'shared-risk' && ![idName, `power feed ${idName}`].includes(row.title);
	return !hasOwnersTitle && ` ${row.title}`.endsWith(` ${idName}`)
		? row.title.slice(0, -idName.length) + asName(idName)
		: row.title;
}

/** Lowers the first word of a title that an owner wrote like a sentence, such as `The UPS in the cellar`. */
export const inSentence = (title: string): string =>
	title.replace(/^(The|An?|One|Both|All) /, word => word.toLowerCase());

/** Returns the words that these failures have in common, and each one's own name. Without such words, the names are the titles. */
function namesOf(rows: readonly Named[]): {
	readonly prefix: string;
	readonly names: readonly string[];
} {
	const labels = rows.map(labelOf);
	const [prefix = '', ...others] = new Set(labels.map(label => label.prefix));
	return others.length === 0 && prefix !== ''
		? {prefix, names: labels.map(({name}) => name)}
		: {prefix: '', names: rows.map(withoutRepeatedKind)};
}

/** The kinds whose id ends in nothing but the name of the part. */
const PLAIN_KINDS: ReadonlySet<string> = new Set(['server', 'switch', 'cable', 'uplink', 'site']);

/** Splits a failure's id into a prefix and a name, such as `corosync on ` and `pve1`. A stored row has no other data on its part. */
function labelOf(row: Named): {readonly prefix: string; readonly name: string} {
	const kind = failureKind(row);
	const {name, detail} = partInId(row);
	if (kind === 'daemon') {
		return {prefix: `${daemonInId(row)} on `, name};
	}
	if (kind === 'cold-start' && name !== '*') {
		return {prefix: 'cold start without ', name};
	}
	if (kind === 'multicast') {
		return {prefix: 'multicast at ', name};
	}
	return PLAIN_KINDS.has(kind) && detail === undefined
		? {prefix: `${row.part === 'array' ? kind : partName(row)} `, name}
		: splitTitle(row);
}

/** A shared risk's title may end in a quoted name, as in `the whole storage array “san”`. */
function splitTitle(row: Named): {readonly prefix: string; readonly name: string} {
	const match = failureKind(row) === 'shared-risk' ? /^([^“]+ )(“[^“]+”)$/.exec(row.title) : null;
	return {prefix: match?.[1] ?? '', name: match?.[2] ?? row.title};
}
