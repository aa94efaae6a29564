/** Tries settings such as `stack.corosync.totem.token=5s` on a design's text, without touching its file. */
import * as z from 'zod';
import {ifRefused, type RingproofError, usage} from '../../core/errors.ts';
import {suggest} from '../../core/nearest.ts';
import {matchesAny} from '../../core/patterns.ts';
import {RANGE} from '../../core/ranges.ts';
import {valueAt} from '../../core/shape-problems.ts';
import {readYaml} from '../../core/yaml.ts';
import type {DesignSpec} from '../../model/design/design.types.ts';
import {specOf} from '../../model/design/load-design.ts';
import {designSchema} from '../../model/design/schema/design.ts';
import {declaredAt} from '../../model/design/schema/key-effects.ts';
import {editDesignData} from '../../model/edit/edit-design.ts';
import {namesInRangeKey} from '../../model/edit/fold.ts';
import {settlePrices} from '../../model/edit/prices.ts';
import {copyOf} from '../../model/edit/spec.ts';
import {type Design, openDesign} from './design.ts';

/** @throws RingproofError for a setting that cannot be read (64), or with the mistakes of the design that it makes (65) */
export function withSettings(design: Design, settings: readonly string[]): Design {
	const {file} = design;
	let before: DesignSpec;
	const changed = editDesignData(design.text, spec => {
		before = copyOf(spec);
		for (const written of settings) {
			const [, path = '', value = ''] = /^([^=]*)=(.*)$/s.exec(written) ?? [];
			const [setting, text] = [`--set ${written}`, value.trim()];
			const visit: Visit = (holder, key, above) =>
				put(holder, key, valueFor([...above, key], text, setting));
			const keys = splitPath(text === '' ? '' : path, setting);
			visitAt(spec, keys, {setting, visit, isRemoval: text === 'null', above: []});
		}
	});
	// The lines of a mistake are those of the changed text.
	const {network} = openDesign(changed, `${file} with --set`);
	const text = editDesignData(changed, spec => settlePrices(before, spec));
	const priced = text === changed ? network : openDesign(text, file).network;
	return openDesign({file, text, network: priced, settings});
}

/** A key of a design by its whole path, with its value if the design states one. */
type Stated = {readonly path: readonly string[]; readonly value: unknown};

/**
 * Lists the keys that a setting's path stands for. `setting` is how messages quote it.
 * @throws RingproofError (64) for a path that cannot be read, or that names a part which the design lacks
 */
export function readSetting({text}: Design, path: string, setting: string): readonly Stated[] {
	const stated: Stated[] = [];
	const visit: Visit = (holder, key, above) =>
		stated.push({path: [...above, key], value: valueAt(holder, [key])});
	visitAt(copyOf(specOf(text)), splitPath(path, setting), {setting, visit, above: []});
	return stated;
}

const FORM =
	'Write PATH=VALUE, with the value as in the design, such as `cables.uplink1.rate=25Gbit`. `null` removes a key.';

const refused = (setting: string, why: string, remedy = FORM): RingproofError =>
	usage('wrong-setting', `\`${setting}\`: ${why}.`, remedy);

function splitPath(written: string, setting: string): readonly string[] {
	// The two dots of a range do not part keys.
	const path = written
		.trim()
		.replaceAll(/\[(\d+)]/g, '.$1')
		.split(/(?<!\.)\.(?!\.)/);
	if (path.includes('')) {
		throw refused(setting, 'a key or the value is missing');
	}
	requireFewKeys(path, setting);
	return path;
}

const keysIn = (written: string): readonly string[] =>
	RANGE.test(written) ? namesInRangeKey(written) : [written];

/** One setting can reach 32 interfaces of every server that a design may have. */
export const SETTING_KEYS_MAX = 4096;

function requireFewKeys(path: readonly string[], setting: string): void {
	if (path.reduce((count, key) => count * keysIn(key).length, 1) > SETTING_KEYS_MAX) {
		const why = `its ranges stand for more than ${SETTING_KEYS_MAX} values`;
		throw refused(setting, why, 'Shorten them.');
	}
}

/** `above` is the path of the holder. */
type Visit = (holder: object, key: string, above: readonly string[]) => void;

type Change = {
	readonly setting: string;
	readonly visit: Visit;
	readonly isRemoval?: boolean;
	readonly above: readonly string[];
};

/** A `*` at the end stands for any rest of a name. One that matches nothing stays, and is refused as any wrong name is. */
function keysOf(holder: object, written: string): readonly string[] {
	const matching = Object.keys(holder).filter(key => matchesAny([written], key));
	return matching.length > 0 ? matching : keysIn(written);
}

function visitAt(holder: object, path: readonly string[], change: Change): void {
	// A name may have dots of its own, as the interface `bond0.10` does.
	const isKey = (_: string, index: number): boolean =>
		Object.hasOwn(holder, path.slice(0, index + 1).join('.'));
	const length = Math.max(0, path.findLastIndex(isKey)) + 1;
	const [written, rest] = [path.slice(0, length).join('.'), path.slice(length)];
	for (const key of keysOf(holder, written)) {
		// A mistyped name would otherwise add a part, and change nothing about the one that was meant.
		if (
			Array.isArray(holder) ||
			change.isRemoval === true ||
			key.endsWith('*') ||
			(rest.length > 0 && holdsNames(holderName(change)))
		) {
			requireKey(holder, key, change);
		}
		if (rest.length > 0) {
			visitAt(openKey(holder, key, change), rest, {...change, above: [...change.above, key]});
		} else {
			change.visit(holder, key, change.above);
		}
	}
}

const holderName = ({above}: Change): string => above.at(-1) ?? 'the design';

const QUOTED = /^(?:"(?:[^"\\]|\\.)*"|'(?:[^']|'')*')$/s;

/** A key that takes a text gets it as it was typed. YAML would end it at a `#`, and take an `&word` for an anchor. */
function valueFor(path: readonly string[], text: string, setting: string): unknown {
	if (text !== 'null' && !QUOTED.test(text) && takesText(path, text)) return text;
	try {
		// The reader's objects have no prototype, which the writer needs.
		return structuredClone(valueAt(readYaml(`- ${text}`, 'value').value, [0]));
	} catch (error) {
		ifRefused(null)(error);
		throw refused(setting, 'the value cannot be read');
	}
}

/** Whether the key takes this as a text. One that also takes a number, a list or a mapping leaves those to YAML. */
function takesText(path: readonly string[], text: string): boolean {
	const isText = (schema: z.core.$ZodType): boolean => schema instanceof z.ZodString;
	const takes = declaredAt(designSchema, path, schema =>
		schema instanceof z.ZodUnion && schema.options.some(isText)
			? !/^(?:[[{]|[\d.]+$)/.test(text)
			: isText(schema) || undefined,
	);
	return takes === true;
}

function requireKey(holder: object, key: string, change: Change): void {
	const keys = Object.keys(holder);
	if (!keys.includes(key)) {
		const why = `${holderName(change)} has no \`${key}\``;
		throw refused(change.setting, why, suggest(key, keys, 'It has'));
	}
}

/** Returns what is under a key, and adds an empty mapping if nothing is. */
function openKey(holder: object, key: string, {setting}: Change): object {
	const inner = valueAt(holder, [key]) ?? {};
	if (typeof inner !== 'object') {
		throw refused(
			setting,
			`\`${key}\` has a single value, and no keys`,
			`Set \`${key}\` as a whole.`,
		);
	}
	put(holder, key, inner);
	return inner;
}

function put(holder: object, key: string, value: unknown): void {
	if (value !== null) {
		// An assignment to `__proto__` would set no key.
		Object.defineProperty(holder, key, {
			value,
			enumerable: true,
			writable: true,
			configurable: true,
		});
	} else if (Array.isArray(holder)) {
		holder.splice(Number(key), 1);
	} else {
		Reflect.deleteProperty(holder, key);
	}
}

/** Whether the keys under this one are the names of parts. */
function holdsNames(key: string): boolean {
	const schema = valueAt(designSchema.shape, [key]);
	return (
		key === 'interfaces' ||
		(schema instanceof z.ZodOptional ? schema.unwrap() : schema) instanceof z.ZodRecord
	);
}
