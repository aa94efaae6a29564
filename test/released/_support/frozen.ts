/** The rule for the published types: from one release to the next, a declaration only gains exports or optional members. */
import {readFileSync, writeFileSync} from 'node:fs';
import {gunzipSync, gzipSync} from 'node:zlib';
import {type Declarations, STRING} from './declarations.ts';

/** A declaration, or a member of an object type: its words and signs, and the members between each pair of braces. */
type Phrase = readonly (string | Braces)[];
type Braces = {readonly members: readonly Phrase[]};

/** They list the known ids, which a program sees as plain strings. `programs/0.8.0.ts` holds them to that. */
const PLAIN_STRINGS = new Set(['CHECK_IDS', 'FindingId']);

const TOKEN = new RegExp(String.raw`${STRING.source}|[\w$]+|\S`, 'g');

/** A member with a question mark, or a key of a schema that is optional both as it is written and as it is read. */
const OPTIONAL_MEMBER =
	/^(?:readonly )?(?:[\w$]+|".*?") (?:\? |: (?:z \. |import \( "zod" \) \. )Zod(?:Exact)?Optional <)/;

const pinOf = (commit: string): string => `test/fixtures/released/declarations-${commit}.json.gz`;

export function pinDeclarations(commit: string, declarations: Declarations): void {
	writeFileSync(pinOf(commit), gzipSync(JSON.stringify([...declarations])));
}

export function pinnedDeclarations(commit: string): Declarations {
	const text = gunzipSync(readFileSync(pinOf(commit))).toString();
	return new Map(JSON.parse(text) as [string, string][]);
}

/** Says what each released declaration has lost, changed or gained against the rule. */
export function breaches(released: Declarations, today: Declarations): readonly string[] {
	return [...released]
		.filter(([name, text]) => !PLAIN_STRINGS.has(name) && text !== today.get(name))
		.flatMap(([name, text]) => {
			const now = today.get(name);
			if (now === undefined) return [`${name} is gone`];
			if (!name.startsWith('exports of ')) return breachesOfName(name, text, now);
			const kept = new Set(now.split('\n'));
			const gone = text.split('\n').filter(one => !kept.has(one));
			return gone.map(one => `${name}: ${one} is gone`);
		});
}

/** Several files may declare one name. Each of those declarations needs a successor, and the nearest one is reported. */
function breachesOfName(name: string, released: string, today: string): readonly string[] {
	const declarationsIn = (text: string) =>
		text.split(/\n(?=(?:abstract|type|interface|const|class) )/).map(one => parse(one));
	const candidates = declarationsIn(today);
	return declarationsIn(released).flatMap(old =>
		fewest(candidates.map(now => changesOf(name, old, now))),
	);
}

function changesOf(path: string, old: Phrase, now: Phrase): readonly string[] {
	if (outlineOf(old) !== outlineOf(now)) return [`${path} ${firstDifference(old, now)}`];
	const bracesNow = bracesIn(now);
	return bracesIn(old).flatMap(({members}, index) =>
		changesOfMembers(path, members, bracesNow[index]?.members ?? []),
	);
}

function changesOfMembers(
	path: string,
	old: readonly Phrase[],
	now: readonly Phrase[],
): readonly string[] {
	const withKey = (members: readonly Phrase[], key: string) =>
		members.filter(member => keyOf(member) === key);
	// The overloads of a method share a key, and are compared as one phrase, because their order counts.
	return [...new Set([...old, ...now].map(member => keyOf(member)))].flatMap(key => {
		const [before, after] = [withKey(old, key).flat(), withKey(now, key).flat()];
		if (after.length === 0) return [`${path}.${key} is gone`];
		if (before.length > 0) return changesOf(`${path}.${key}`, before, after);
		return OPTIONAL_MEMBER.test(outlineOf(after)) ? [] : [`${path}.${key} is new and not optional`];
	});
}

function parse(text: string): Phrase {
	const tokens = (text.match(TOKEN) ?? []).map(token => token.replace(/^'(.*)'$/, '"$1"'));
	let next = 0;
	const phraseUntil = (ends: readonly string[]): Phrase => {
		const phrase: (string | Braces)[] = [];
		for (let token = tokens[next]; token !== undefined; token = tokens[next]) {
			if (ends.includes(token)) break;
			next++;
			phrase.push(token === '{' ? braces() : token);
		}
		return phrase;
	};
	const braces = (): Braces => {
		const members: Phrase[] = [];
		do members.push(phraseUntil([';', '}']));
		while (tokens[next++] === ';');
		return {members: members.filter(member => member.length > 0)};
	};
	return phraseUntil([]);
}

const wordsOf = (phrase: Phrase): readonly string[] =>
	phrase.map(part => (typeof part === 'string' ? part : '{…}'));

const outlineOf = (phrase: Phrase): string => wordsOf(phrase).join(' ');

const bracesIn = (phrase: Phrase): readonly Braces[] =>
	phrase.filter(part => typeof part !== 'string');

function keyOf(member: Phrase): string {
	const [first = '', second = ':'] = wordsOf(member);
	return first === 'readonly' && !/^[:?(]$/.test(second) ? second : first;
}

const fewest = (lists: readonly (readonly string[])[]): readonly string[] =>
	lists.toSorted((a, b) => a.length - b.length)[0] ?? [];

function firstDifference(old: Phrase, now: Phrase): string {
	const [before, after] = [wordsOf(old), wordsOf(now)];
	const differing = before.findIndex((word, index) => word !== after[index]);
	const start = Math.max(0, (differing === -1 ? before.length : differing) - 4);
	const excerptOf = (words: readonly string[]) => words.slice(start, start + 14).join(' ');
	return `had \`${excerptOf(before)}\`, and has \`${excerptOf(after)}\``;
}
