/**
 * Masks logs so that they can be shown to strangers: hosts, addresses and people get other names, the same ones everywhere, so that
 * the story can still be followed.
 */
import {type NamedLog, renameLoggedNodes} from './rename.ts';

export function maskLogs({merged, nodelist}: NamedLog): NamedLog {
	const names = new Map<string, string>(
		nodelist.members.map(({name, nodeid}) => [name, `node-${nodeid}`]),
	);
	const others = [
		...[...merged.bootSpans, ...merged.unplaced].map(({node}) => node),
		...merged.observations.flatMap(({names: named = []}) => named),
	];
	for (const name of others) {
		if (!names.has(name)) {
			names.set(name, `host-${names.size + 1}`);
		}
	}
	const hide = textMask(names);
	const nameOf = (name: string): string => names.get(name) ?? hide(name);
	return renameLoggedNodes(
		{merged, nodelist},
		{
			nameOf,
			textOf: hide,
			quoteOf: ({file, line, text}) => ({
				file: hide(file.replace(/^.*[\\/]/, '')),
				line,
				text: hide(text),
			}),
		},
	);
}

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

function textMask(names: ReadonlyMap<string, string>): (text: string) => string {
	const known = new Map<string, string>();
	const keyOf = (name: string): string => name.toLowerCase().replace(/\W/g, '-');
	const standIns = new Map([...names].map(([name, mask]) => [keyOf(name), mask]));
	const longestFirst = [...names.keys()].toSorted((a, b) => b.length - a.length);
	const hostNames = new RegExp(
		`(?<![a-z\\d])(${longestFirst.map(name => name.replace(/\W/g, '[^a-z\\d]')).join('|')})(?:\\.(?!log|txt|gz)[a-z][\\w-]*)*(?![a-z\\d])`,
		'gi',
	);
	return text =>
		PATTERNS.reduce(
			(rest, [pattern, standIn]) =>
				rest.replace(pattern, found => {
					if (TIME.test(found)) {
						return found;
					}
					const mask = known.get(found) ?? standIn(known.size + 1);
					known.set(found, mask);
					return mask;
				}),
			names.size === 0
				? text
				: text.replace(hostNames, (matched, name: string) => standIns.get(keyOf(name)) ?? matched),
		);
}
