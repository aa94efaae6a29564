/** How a document is written, and new values in that style. */
import {Document, isCollection, isMap, isScalar, Scalar, visit} from 'yaml';

export type Style = {
	readonly isJson: boolean;
	/** One level of indentation. */
	readonly step: string;
	/** Whether the dashes of a list stand further right than its key. */
	readonly indentsLists: boolean;
	/** Whether a space follows `{`. */
	readonly padsBraces: boolean;
	readonly lineEnd: string;
};

export function styleOf(text: string, root: unknown): Style {
	return {
		isJson: isJson(text),
		step: stepOf(text, root) ?? '  ',
		// The pattern finds a `key:` whose next line has a dash at the same indentation.
		indentsLists: !/^( *)[^\s#-].*:(?: +#.*)?\r?\n\1- /m.test(text),
		padsBraces: /^[^#\n]*\{ \S/m.test(text) && !/^[^#\n]*\{[^\s}]/m.test(text),
		// CRLF wins if more than half of the line ends have it.
		lineEnd: 2 * text.split('\r\n').length > text.split('\n').length + 1 ? '\r\n' : '\n',
	};
}

/** Returns how much further the first section's entries are indented than its key. */
function stepOf(text: string, root: unknown): string | undefined {
	if (!isMap(root) || root.flow === true) return /\n([ \t]+)\S/.exec(text)?.[1];
	const section = root.items
		.map(({value}) => value)
		.find(node => isMap(node) && node.flow !== true);
	const [outer = '', inner] = [root, section].map(node =>
		isMap(node) ? indentAt(text, node.range?.[0] ?? 0) : undefined,
	);
	return inner === outer ? undefined : inner?.slice(outer.length);
}

export function isJson(text: string): boolean {
	try {
		JSON.parse(text);
		return true;
	} catch {
		return false;
	}
}

export const lineStartAt = (text: string, offset: number): number =>
	offset === 0 ? 0 : text.lastIndexOf('\n', offset - 1) + 1;

/** Returns the indentation of the line that an offset is in. */
export const indentAt = (text: string, offset: number): string =>
	/^[ \t]*/.exec(text.slice(lineStartAt(text, offset), offset + 100))?.[0] ?? '';

/** Where a value goes: into a block, or between brackets that stand on one line or on several. */
export type Spot = {
	readonly kind: 'block' | 'line' | 'lines';
	readonly indent: string;
	readonly style: Style;
};

const FLOW_CHARACTERS_MAX = 130;

const isShort = (value: unknown): boolean =>
	typeof value !== 'object' || JSON.stringify(value).length <= FLOW_CHARACTERS_MAX;

/** Returns whether a value can take the place of another that stands behind its key. */
export const isInline = (value: unknown, {kind}: Spot): boolean =>
	kind !== 'block' || isShort(value);

/** Writes a value for which `isInline` holds. */
export function inlineText(value: unknown, spot: Spot): string {
	const {kind, style} = spot;
	if (style.isJson) {
		return indented(JSON.stringify(value, null, kind === 'lines' ? style.step : undefined), spot);
	}
	// A comma needs quotes only between brackets.
	return kind === 'block'
		? yamlText([value], style, false).slice('-'.length).trimStart()
		: yamlText([value], style, true).slice(1, -1).trim();
}

/** Writes an entry of a mapping, or an item of a list if the key is `null`. */
export function entryText(key: string | null, value: unknown, spot: Spot): string {
	if (spot.kind === 'block') {
		return indented(yamlText(key === null ? [value] : {[key]: value}, spot.style, false), spot);
	}
	const text = inlineText(value, spot);
	return key === null ? text : `${inlineText(key, spot)}: ${text}`;
}

export const newLineAt = ({indent, style}: Spot): string => `${style.lineEnd}${indent}`;

const indented = (text: string, spot: Spot): string => text.replaceAll('\n', newLineAt(spot));

function yamlText(collection: object, style: Style, isFlow: boolean): string {
	const document = new Document(collection, {aliasDuplicateObjects: false});
	visit(document, (_key, node) => {
		if (isCollection(node)) node.flow = isFlow || (node !== document.contents && isShort(node));
		if (isScalar(node) && String(node.value).includes('\n')) node.type = Scalar.QUOTE_DOUBLE;
	});
	return document
		.toString({
			lineWidth: 0,
			doubleQuotedAsJSON: true,
			flowCollectionPadding: style.padsBraces,
			indent: style.step.length,
			indentSeq: style.indentsLists,
		})
		.trimEnd();
}
