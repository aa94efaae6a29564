/** Files of `option value…` lines, and those of `[Section]` with `Key = Value`, as daemons and systemd have them. */
import type {Excerpt, Option} from '../facts.types.ts';
import {originOf, writtenLines} from './_lines.ts';

type IniSection = {
	readonly name: string;
	readonly from: Option['from'];
	/** Keys in small letters; the same one may come several times. */
	readonly options: readonly Option[];
};

type OpenSection = IniSection & {readonly options: Option[]};

/** Lines before the first section belong to one without a name. */
export function iniSections(excerpt: Excerpt): readonly [IniSection, ...IniSection[]] {
	const sections: [OpenSection, ...OpenSection[]] = [
		{name: '', from: originOf(excerpt), options: []},
	];
	for (const {text, from} of writtenLines(excerpt)) {
		const name = /^\[([^\]]+)\]/.exec(text)?.[1];
		// A key in base64 ends with `=`, and is no option.
		const [, key, value] = /^([\w. -]+?)\s*=\s*([^\s=].*)$/.exec(text.replace(/\s+#.*/, '')) ?? [];
		if (name !== undefined) {
			sections.push({name, from, options: []});
		} else if (key !== undefined && value !== undefined) {
			sections.at(-1)?.options.push({key: key.toLowerCase(), value: value.trim(), from});
		}
	}
	return sections;
}

export const iniOptions = (excerpt: Excerpt): readonly Option[] =>
	iniSections(excerpt).flatMap(({options}) => options);

export const optionValuesOf = (
	options: readonly Option[],
	...keys: readonly string[]
): readonly string[] =>
	keys.flatMap(key => options.filter(option => option.key === key)).map(({value}) => value);

/** The words of an option's first value. */
export const wordsAt = (options: readonly Option[], key: string): readonly string[] =>
	firstOf(options, key)?.split(/\s+/) ?? [];

export const firstOf = (options: readonly Option[], key: string): string | null =>
	optionValuesOf(options, key)[0] ?? null;

/** A whole number above 0, as MTUs, ports and times are. */
export function countOf(text: string | number | null | undefined): number | null {
	const value = Number(text);
	return Number.isInteger(value) && value > 0 ? value : null;
}

/** `node1:51820`, `[2001:db8::1]:51820` → host and port. */
export function endpointOf(text: string | null): {
	readonly endpoint: string | null;
	readonly port: number | null;
} {
	const [, six, four, port] = /^(?:\[([^\]]+)\]|([^:]+)):(\d+)$/.exec(text ?? '') ?? [];
	return {endpoint: six ?? four ?? text, port: countOf(port)};
}

export const baseName = (path: string): string => path.slice(path.lastIndexOf('/') + 1);

/** Returns the path of the folder that holds a file. */
export const folderOf = (path: string): string => path.slice(0, Math.max(0, path.lastIndexOf('/')));

/** Parses JSON, and returns `undefined` for any other text. */
export function jsonIn(text: string | null | undefined): unknown {
	try {
		return JSON.parse(text ?? '');
	} catch {
		return undefined;
	}
}

export const optionMap = (options: readonly Option[]): Map<string, string> =>
	new Map(options.map(({key, value}) => [key, value]));
