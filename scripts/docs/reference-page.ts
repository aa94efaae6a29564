/** What the generated references share: tables of a mapping's keys, made of the JSON Schema that editors get. */
import type * as z from 'zod';

export type Schema = z.core.JSONSchema.JSONSchema;

/** Keys of one form and meaning, which share a row. */
export type KeyRow = {
	readonly keys: readonly string[];
	readonly property: Schema;
	readonly cells: readonly string[];
};

/** The keys of one mapping: form and meaning, those that must be there in bold. Ends with a line feed. */
export function keyTable(schema: Schema): string {
	return table(
		['key', 'form', 'meaning'],
		keyRows(schema).map(({cells}) => cells),
	);
}

/** `prefix`: what stands before each key, such as `bfd.`. */
export function keyRows({properties = {}, required = []}: Schema, prefix = ''): readonly KeyRow[] {
	const alike = groupedBy(Object.keys(properties), key => JSON.stringify(properties[key]));
	return [...alike.values()].map(keys => {
		const property = asSchema(properties[keys[0] ?? ''] ?? {});
		const names = keys.map(key =>
			required.includes(key) ? `**\`${prefix}${key}\`**` : `\`${prefix}${key}\``,
		);
		return {
			keys,
			property,
			cells: [names.join(', '), formOf(property), meaningOf(property)],
		};
	});
}

/** An editor shows this beside each key of the form `interface or overlay`. A page says it once. */
export const ONE_NAME_OR_EACH = 'One name for all servers, or one for each.';

const meaningOf = ({description = ''}: Schema): string =>
	description.replace(` ${ONE_NAME_OR_EACH}`, '');

/** A shorter meaning is quicker to read than a link to it. */
const REPEATED_WORDS_MIN = 12;

const KEY_ROW = /^\| (?<key>.+?) \| (?<form>.*?) \| (?<meaning>.+) \|$/;

/** A long meaning stands once on a page. Each later row that has it links to that section. */
export function withoutRepeats(page: string): string {
	const firstHeadings = new Map<string, string>();
	let heading = '';
	const lines = page.split('\n').map(line => {
		heading = /^#+ (.+)/.exec(line)?.[1] ?? heading;
		const {key, form, meaning} = KEY_ROW.exec(line)?.groups ?? {};
		if (meaning === undefined || meaning.split(' ').length < REPEATED_WORDS_MIN) return line;
		const first = firstHeadings.get(meaning) ?? heading;
		firstHeadings.set(meaning, first);
		return first === heading ? line : `| ${key} | ${form} | As in ${linkTo(first)}. |`;
	});
	return lines.join('\n');
}

/** A link to a heading of the same page. */
export function linkTo(heading: string): string {
	const fragment = heading
		.toLowerCase()
		.replaceAll(/[^\w -]/g, '')
		.replaceAll(' ', '-');
	return `[${heading}](#${fragment})`;
}

/** Groups and their items in the order in which they come. */
export function groupedBy<Item>(
	items: Iterable<Item>,
	keyOf: (item: Item) => string,
): ReadonlyMap<string, readonly Item[]> {
	const groups = new Map<string, Item[]>();
	for (const item of items) {
		const key = keyOf(item);
		groups.set(key, [...(groups.get(key) ?? []), item]);
	}
	return groups;
}

/** A heading and a table beneath it. */
export function section(
	title: string,
	heads: readonly string[],
	rows: readonly (readonly string[])[],
): string {
	return `## ${title}\n\n${table(heads, rows)}`;
}

export function table(heads: readonly string[], rows: readonly (readonly string[])[]): string {
	const line = (cells: readonly string[]): string => `| ${cells.map(cell).join(' | ')} |`;
	return `${[line(heads), line(heads.map(() => '---')), ...rows.map(line)].join('\n')}\n`;
}

function cell(text: string): string {
	return text.replaceAll('|', '\\|').replaceAll('\n', ' ');
}

/** JSON Schema allows `true` for anything; the documents' schemas never say so. */
export function asSchema(schema: boolean | Schema): Schema {
	return typeof schema === 'boolean' ? {} : schema;
}

/** How figures are written, once for the whole page: "duration `1.2ms`, share `0.5%`". */
export function quantitiesIn(root: Schema): string {
	const forms = new Map<string, string>();
	JSON.stringify(root, (_, value: unknown) => {
		const {title, examples} = (value ?? {}) as Schema;
		const [example] = Array.isArray(examples) ? examples : [];
		if (title !== undefined && typeof example === 'string' && /^\d/.test(example)) {
			forms.set(title, example);
		}
		return value;
	});
	return [...forms].map(([title, example]) => `${title} \`${example}\``).join(', ');
}

function formOf(schema: Schema): string {
	if (schema.enum !== undefined) {
		return schema.title ?? schema.enum.map(word => `\`${String(word)}\``).join(', ');
	}
	if (schema.const !== undefined) {
		return `\`${String(schema.const)}\``;
	}
	const kinds = schema.anyOf ?? schema.oneOf;
	if (kinds !== undefined) {
		return schema.title ?? choiceForm(kinds.map(asSchema));
	}
	if (schema.type === 'array') {
		const form = formOf(asSchema((schema.items ?? {}) as boolean | Schema));
		return form === '' ? 'list' : `list of ${form}`;
	}
	return schema.type === 'object' ? mappingForm(schema) : scalarForm(schema);
}

/** corosync's other words for a boolean, such as `yes` and `on`, are told once for the whole page. */
function choiceForm(kinds: readonly Schema[]): string {
	const booleans = kinds.filter(({type}) => type === 'boolean');
	return [...new Set((booleans.length > 0 ? booleans : kinds).map(formOf))].join(' or ');
}

/** Fixed keys have a table of their own. */
function mappingForm({additionalProperties: values}: Schema): string {
	if (typeof values !== 'object') {
		return '';
	}
	const form = formOf(values);
	return form === '' ? 'by name' : `by name: ${form}`;
}

function scalarForm({title, type, minimum, maximum}: Schema): string {
	if (title !== undefined) {
		return title;
	}
	if (type === 'integer') {
		return maximum === undefined || maximum > 1e9
			? 'whole number'
			: `${String(minimum)} to ${String(maximum)}`;
	}
	return type === 'string' ? 'text' : String(type ?? 'any value');
}
