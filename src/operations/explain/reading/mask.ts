/**
 * Masks logs so that they can be shown to strangers: hosts, addresses and people get other names, the same ones everywhere, so that
 * the story can still be followed. No list of private things is complete, so every other word is replaced too unless it is known to be
 * public, and a line that no rule understood is not quoted at all.
 */
import type {Quote} from '../explanation.types.ts';
import type {MergedLog, Observation} from './observation.types.ts';
import {isPublicWord} from './public-words.ts';
import {type NamedLog, renameLoggedNodes} from './rename.ts';

export function maskLogs({merged, nodelist}: NamedLog): NamedLog {
	const names = new Map<string, string>(
		nodelist.members.map(({name, nodeid}) => [name, `node-${nodeid}`]),
	);
	const others = [
		...[...merged.bootSpans, ...merged.unplaced].map(({node}) => node),
		...[...merged.observations, ...merged.unplaced].flatMap(({names: named = []}) => named),
		...merged.peerNames.values(),
	];
	for (const name of others) {
		if (!names.has(name)) {
			names.set(name, `host-${names.size + 1}`);
		}
	}
	const hide = textMask(names);
	const nameOf = (name: string): string => names.get(name) ?? hide(name);
	return renameLoggedNodes(
		{merged: withoutUnknownLines(merged), nodelist},
		{
			nameOf,
			textOf: hide,
			quoteOf: ({file, line, text}) => ({
				file: hide(file.replace(/^.*[\\/]/, '')),
				line,
				text: text === NOT_QUOTED ? text : hide(text),
			}),
		},
	);
}

const NOT_QUOTED = '(not quoted)';

function withoutUnknownLines(merged: MergedLog): MergedLog {
	const withheld = (quote: Quote): Quote => ({...quote, text: NOT_QUOTED});
	const isUnknown = ({kind}: Observation): boolean => kind === 'unknown-error';
	// An unknown error's `what` is its program, a colon and its message.
	const shown = (line: Observation): Observation =>
		isUnknown(line)
			? {
					...line,
					what: `${line.what?.split(':', 1).join() ?? ''}: ${NOT_QUOTED}`,
					quote: withheld(line.quote),
				}
			: line;
	const understood = new Set(
		merged.observations.filter(line => !isUnknown(line)).map(({quote}) => quote.text),
	);
	return {
		...merged,
		observations: merged.observations.map(shown),
		unplaced: merged.unplaced.map(shown),
		programs: merged.programs.map(program => ({
			...program,
			firstError: program.firstError && withheld(program.firstError),
			unknownLines: program.unknownLines.map(withheld),
		})),
		bootSpans: merged.bootSpans.map(span =>
			understood.has(span.last.text) ? span : {...span, last: withheld(span.last)},
		),
	};
}

/** A URL, and the value of a key such as `password`. Either may hold a secret that is a number or an ordinary word. */
const WEB_ADDRESS = /\b[a-z][a-z\d+]{1,15}:\/\/\S+/gi;
const SECRET =
	/((?:pass(?:word|wd|phrase)?|pwd?|secret|key|ticket|credentials?|user(?:name)?)["']? ?[=:] ?|token=|--?pass\w* )(?:"[^"]*"|'[^']*'|\S+)/gi;

/** Letters and digits, with what joins them to a name such as `payroll-files` or `nas.example.org`. */
const NAME = /[\p{L}\p{M}\p{N}]+(?:[-_.][\p{L}\p{M}\p{N}]+)*/gu;

/** What is masked, each with its replacement from the ranges that are reserved for examples (RFC 5737, 3849, 7042, 2606). */
const PATTERNS: readonly (readonly [RegExp, (number: number) => string])[] = [
	[/\b[\w.+-]+@[\w-]+(?:\.[\w-]+)+\b/g, number => `person${number}@example.org`],
	[/\b(?:[0-9a-f]{2}:){5}[0-9a-f]{2}\b/gi, number => `00:00:5e:00:53:${hex(number)}`],
	[
		// Eight groups, or fewer with a gap: a NIC’s place on its bus has colons too.
		/(?<![\w:])(?=[0-9a-f:]*::|(?:[0-9a-f]{1,4}:){7})[0-9a-f:]{3,39}(?![\w:])/gi,
		number => `2001:db8::${hex(number)}`,
	],
	[/\b\d{1,3}(?:\.\d{1,3}){3}\b/g, number => `192.0.2.${number % 256}`],
];

const hex = (number: number): string => (number % 256).toString(16).padStart(2, '0');
/** `03:00:12` is a time of day and no address. */
const TIME = /^\d\d:\d\d:\d\d$/;

/** Stands for a replacement until all are made, so that none is masked again. It is a character for private use, which no line keeps. */
const HELD = /\uE000(\d+)\uE000/g;

/** Rules give their events fixed words too, which the explanation depends on. So only a word from the `line` is replaced. */
function textMask(names: ReadonlyMap<string, string>): (text: string, line?: string) => string {
	const standIns = new Map<string, string>();
	const counts = new Map<unknown, number>();
	const standInFor = (found: string, make: (number: number) => string): string => {
		if (!standIns.has(found)) {
			const number = (counts.get(make) ?? 0) + 1;
			counts.set(make, number);
			standIns.set(found, make(number));
		}
		return standIns.get(found) ?? '';
	};
	const maskHosts = hostMask(names);
	// The public beginning of a name stays, as in `bond-name-1`.
	const maskName = (name: string, line: string): string => {
		const first = [...name.matchAll(/[^-_.]+/g)].find(
			([word]) =>
				!isPublicWord(word.toLowerCase()) && line.toLowerCase().includes(word.toLowerCase()),
		);
		return first === undefined
			? name
			: name.slice(0, first.index) + standInFor(name.slice(first.index), otherName);
	};
	return (text, line = text) => {
		const held: string[] = [];
		const hold = (standIn: string): string => `\uE000${held.push(standIn) - 1}\uE000`;
		const withoutSecrets = text
			.replaceAll('\uE000', '')
			.replaceAll(WEB_ADDRESS, '…')
			.replaceAll(SECRET, '$1…');
		const withoutAddresses = PATTERNS.reduce(
			(rest, [pattern, make]) =>
				rest.replace(pattern, found => (TIME.test(found) ? found : hold(standInFor(found, make)))),
			withoutSecrets,
		);
		return maskHosts(withoutAddresses, hold)
			.replaceAll(NAME, name => maskName(name, line))
			.replaceAll(HELD, (_, index: string) => held[Number(index)] ?? '');
	};
}

const otherName = (number: number): string => `name-${number}`;

/** Replaces the names of hosts, with their domains, also inside a longer name such as that of a lock. */
function hostMask(names: ReadonlyMap<string, string>) {
	const keyOf = (name: string): string => name.toLowerCase().replace(/\W/g, '-');
	const standIns = new Map([...names].map(([name, mask]) => [keyOf(name), mask]));
	const longestFirst = [...names.keys()].toSorted((a, b) => b.length - a.length);
	const hostNames = new RegExp(
		`(?<![a-z\\d\uE000])(${longestFirst.map(name => name.replace(/\W/g, '[^a-z\\d]')).join('|')})(?:\\.(?!log|txt|gz)[a-z][\\w-]*)*(?![a-z\\d])`,
		'gi',
	);
	return (text: string, hold: (standIn: string) => string): string =>
		names.size === 0
			? text
			: text.replace(hostNames, (matched, name: string) => {
					const standIn = standIns.get(keyOf(name));
					return standIn === undefined ? matched : hold(standIn);
				});
}
