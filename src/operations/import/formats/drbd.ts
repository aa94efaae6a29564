/** drbd.conf(5), `*.res` and `drbdadm dump`: who holds a copy, and the options that decide what a failure costs. */
import type {DrbdSection, Excerpt, Format, Origin, Sourced} from '../facts.types.ts';
import {writtenLines} from './_lines.ts';

/** The others concern disks, rates and secrets. */
const OPTIONS =
	/^(protocol|quorum|on-no-quorum|allow-two-primaries|ping-int|ping-timeout|connect-int|fencing|fence-peer)$/;

export const drbdConf: Format = {
	name: 'drbd.conf',
	command: /^(drbdadm dump( all)?|cat \S*(\.res|drbd\.conf|global_common\.conf))$/,
	isLike: (lines, path) =>
		path.endsWith('global_common.conf') ||
		lines.some((line, index) => /^\s*resource\s+\S+\s*\{/.test(line + (lines[index + 1] ?? ''))),
	read: excerpt => {
		const sections = new Map<string, Open>();
		for (const {path, words, from} of statementsOf(excerpt)) {
			const [[kind, name = null] = []] = path;
			if (kind === 'resource' || kind === 'common') {
				const key = `${kind} ${name ?? ''}`;
				const section = sections.get(key) ?? {
					value: {name, options: new Map(), addresses: new Map(), connections: [], diskless: []},
					from,
				};
				sections.set(key, section);
				add(section.value, words, path.find(([word]) => word === 'on')?.[1]);
			}
		}
		return {facts: {drbd: [...sections.values()]}};
	},
};

type Open = Sourced<
	Pick<DrbdSection, 'name'> & {
		readonly options: Map<string, string>;
		readonly addresses: Map<string, string>;
		readonly connections: Map<string, string | null>[];
		readonly diskless: string[];
	}
>;

/** An address is written within `on HOST`, or as `host HOST address …` in a connection, which has two such lines. */
function add(section: Open['value'], words: readonly string[], on: string | undefined): void {
	const [key = '', value = 'yes'] = words;
	if (OPTIONS.test(key)) {
		section.options.set(key, value);
	} else if (key === 'host') {
		const last = section.connections.at(-1);
		if (last?.size === 1) last.set(value, addressIn(words));
		else section.connections.push(new Map([[value, addressIn(words)]]));
	} else if (on !== undefined && key === 'address') {
		section.addresses.set(on, addressIn(words) ?? '');
	} else if (on !== undefined && words.join(' ') === 'disk none') {
		section.diskless.push(on);
	}
}

const addressIn = (words: readonly string[]): string | null =>
	words.includes('address') ? (words.at(-1) ?? '').replaceAll(/^\[|\]?:\d+$/g, '') : null;

type Statement = {
	/** The heads of the sections around it, the outermost first. */
	readonly path: readonly (readonly string[])[];
	readonly words: readonly string[];
	readonly from: Origin;
};

/** DRBD's own sections nest four deep. */
const DEPTH_MAX = 8;

function statementsOf(excerpt: Excerpt): readonly Statement[] {
	const statements: Statement[] = [];
	const path: (readonly string[])[] = [];
	let words: string[] = [];
	for (const {text, from} of writtenLines(excerpt)) {
		for (const [token] of text.matchAll(/"[^"]*"|#.*|[{};]|[^\s{};#]+/g)) {
			if (!/^[{};]$/.test(token)) {
				if (!token.startsWith('#')) words.push(token.replaceAll('"', ''));
				continue;
			}
			// Of a head, the last two words: a paste may have prose before it.
			if (token === '{') path.push(words.at(-1) === 'common' ? ['common'] : words.slice(-2));
			if (token === '}') path.pop();
			if (token === ';') statements.push({path: path.slice(0, DEPTH_MAX), words, from});
			words = [];
		}
	}
	return statements;
}
