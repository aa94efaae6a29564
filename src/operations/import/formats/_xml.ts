/** The elements of an XML file with their attributes and lines. The CIB has no text, and entities of a DTD are not expanded. */
import sax from 'sax';
import type {Excerpt, Origin} from '../facts.types.ts';
import {originOf} from './_lines.ts';

export type Element = {
	readonly name: string;
	readonly attributes: ReadonlyMap<string, string>;
	readonly children: Element[];
	readonly from: Origin;
	isClosed: boolean;
};

/** The CIB nests about ten deep. */
const DEPTH_MAX = 64;

/** An element without a name that holds those of the file. A paste may have prose around it, or end early. */
export function readXml(excerpt: Excerpt): Element {
	const root = elementOf('', {}, originOf(excerpt));
	const open = [root];
	let line = 0;
	const parser = sax.parser(false, {lowercase: true, noscript: true});
	parser.onopentagstart = () => {
		line = parser.line;
	};
	parser.onopentag = ({name, attributes}) => {
		if (open.length > DEPTH_MAX) throw new RangeError('The elements are nested too deeply.');
		const element = elementOf(name, attributes as Record<string, string>, originOf(excerpt, line));
		open.at(-1)?.children.push(element);
		open.push(element);
	};
	parser.onclosetag = name => {
		const element = open.pop();
		// The parser also closes what was left open inside an element that ends.
		if (element !== undefined) element.isClosed = hasEndTag(text, parser, name);
	};
	parser.onerror = () => void parser.resume();
	const text = excerpt.lines.join('\n').replaceAll(/[“”″]/g, '"');
	try {
		parser.write(text);
	} catch (error) {
		if (!(error instanceof RangeError)) throw error;
	}
	return root;
}

const elementOf = (name: string, attributes: Record<string, string>, from: Origin): Element => ({
	name,
	attributes: new Map(Object.entries(attributes)),
	children: [],
	from,
	isClosed: false,
});

function hasEndTag(text: string, {startTagPosition, position}: sax.SAXParser, name: string) {
	const tag = text.slice(startTagPosition - 1, position);
	return tag.endsWith('/>') || tag.slice(2, -1).trim().toLowerCase() === name;
}

export const childrenOf = (parent: Element | undefined, name: string): readonly Element[] =>
	parent?.children.filter(child => child.name === name) ?? [];

/** Finds the elements with this name at any depth, in the order of the file. */
export const allBelow = (parent: Element | undefined, name: string): readonly Element[] =>
	parent?.children.flatMap(child => [
		...(child.name === name ? [child] : []),
		...allBelow(child, name),
	]) ?? [];

export const attributeOf = (element: Element | undefined, key: string): string =>
	element?.attributes.get(key) ?? '';
