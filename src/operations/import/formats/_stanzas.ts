/** The syntax of interfaces(5): stanzas of options. */
import type {Excerpt, Origin, SourcedText, Unread} from '../facts.types.ts';
import {unread} from './_keys.ts';
import {optionOfLine, wordsOf, writtenLines, type SourceLine} from './_lines.ts';

export type StanzaOption = SourcedText & {
	/** `bridge_ports` and `bridge-ports` are one. */
	readonly key: string;
	/** The line as written; empty for a setting that a hook makes. */
	readonly text: string;
};

/** All stanzas of one interface, of both families and with its aliases. */
export type Stanza = {
	readonly name: string;
	readonly from: Origin;
	/** The stanza's options. They include its `iface` lines, with the key `iface`. */
	readonly options: StanzaOption[];
};

export type Stanzas = {
	readonly stanzas: Map<string, Stanza>;
	/** How each interface is started: `auto` or `allow-hotplug`. */
	readonly started: ReadonlyMap<string, string>;
	readonly others: readonly Unread[];
};

export const HOOK = /^((pre|post)-)?(up|down)$/;

/** What people write behind a value. */
const REMARK = /\s*#.*|\s(\/\/|<[-=]|[-=]+>|←|\(|;).*/;

export function readStanzas(excerpt: Excerpt): Stanzas {
	const stanzas = new Map<string, Stanza>();
	const started = new Map<string, string>();
	const others: Unread[] = [];
	let current: Stanza | null = null;
	for (const line of joined(writtenLines(excerpt))) {
		const option = optionOf(line);
		const {key, value} = option;
		if (key === 'iface' && value !== '') {
			current = stanzaNamed(stanzas, value, line.from);
			current.options.push(option);
		} else if (/^(auto|allow-\S+)$/.test(key)) {
			for (const name of wordsOf(value)) started.set(name, key);
		} else if (/^(source(-directory)?|no-auto-down|no-scripts)$/.test(key)) {
			current = null;
		} else if (current === null || !/^([a-z][a-z0-9-]* .|bridge-|bond-)/.test(`${key} ${value}`)) {
			others.push(unread(optionOfLine(line)));
		} else {
			current.options.push(option);
		}
	}
	return {stanzas, started, others};
}

/** `vmbr0:1` and `lo:ceph` are further addresses of `vmbr0` and `lo`. */
export function stanzaNamed(stanzas: Map<string, Stanza>, label: string, from: Origin): Stanza {
	const name = label.replace(/[:\s].*/, '');
	const stanza = stanzas.get(name) ?? {name, from, options: []};
	stanzas.set(name, stanza);
	return stanza;
}

function optionOf({text, from}: SourceLine): StanzaOption {
	const [word = '', ...rest] = wordsOf(text);
	const key = word.replaceAll('_', '-');
	const value = rest.join(' ').replace(HOOK.test(key) ? /\s#.*/ : REMARK, '');
	return {key, value, from, text: `${word} ${value}`.trim()};
}

/** A backslash continues a line. */
function joined(lines: readonly SourceLine[]): readonly SourceLine[] {
	const joinedLines: SourceLine[] = [];
	for (const line of lines) {
		const last = joinedLines.at(-1);
		if (last?.text.endsWith('\\') === true && last.text.length < 2000) {
			joinedLines[joinedLines.length - 1] = {
				...last,
				text: `${last.text.slice(0, -1)} ${line.text}`,
			};
		} else {
			joinedLines.push(line);
		}
	}
	return joinedLines;
}

/** The values of these options, one a line; `null`: the stanza has none of them. */
export type TakeOption = (...keys: string[]) => string | null;

export const takeFrom =
	({options = []}: Partial<Stanza> = {}): TakeOption =>
	(...keys) => {
		const values = options.flatMap(({key, value}) => (keys.includes(key) ? value : []));
		return values.length === 0 ? null : values.join('\n');
	};

/** Returns `eno1` for `iface eno1 inet static`, and `eno1 inet6` for its IPv6 stanza. */
export const headOf = (line: string): string | undefined =>
	/^\s*iface\s+(\S+(?: inet6)?)/.exec(line)?.[1];

/** Where the file of another machine begins in a paste: an interface gets its ports or its gateway a second time. */
export function restarts(lines: readonly string[]): readonly number[] {
	const starts: number[] = [];
	const seen = new Map<string, number>();
	let [head, headIndex, repeatedFrom] = ['', 0, Infinity];
	const isSeen = (key: string): boolean => (seen.get(key) ?? -1) >= (starts.at(-1) ?? 0);
	for (const [index, line] of lines.entries()) {
		const name = headOf(line);
		if (name !== undefined) {
			if (isSeen(name)) repeatedFrom = Math.min(repeatedFrom, index);
			[head, headIndex] = [name, index];
			seen.set(name, index);
		}
		const option = /^\s*(gateway(?=\s+[\d.]+$)|(bridge|ovs|bond)[-_]ports|bond[-_]slaves)/.exec(
			line,
		)?.[1];
		if (option === undefined) continue;
		const key = `${head} ${option}`;
		if (isSeen(key) && seen.get(key) !== headIndex && repeatedFrom <= index) {
			starts.push(withAutoLine(lines, repeatedFrom));
			repeatedFrom = Infinity;
		}
		seen.set(key, headIndex);
	}
	return starts;
}

const withAutoLine = (lines: readonly string[], index: number): number =>
	/^\s*(auto|allow-)/.test(lines[index - 1] ?? '') ? index - 1 : index;
