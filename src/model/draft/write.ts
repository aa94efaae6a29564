/** Writes a design as a file for a person to edit. Comments say where a value comes from, and each question is placed where its answer belongs. */
import {Document, isCollection, isMap, isPair, isScalar, type Node, visit} from 'yaml';
import type {DocumentPath} from '../../core/places.ts';
import type {DesignSpec} from '../design/design.types.ts';
import type {Notes, Question} from './import-notes.ts';

/** A flat mapping or list is written on one line if its JSON is shorter than this. */
const LINE_WIDTH = 150;

export function writeDesign(spec: DesignSpec, notes: Notes, head: readonly string[]): string {
	const document = new Document(spec, {aliasDuplicateObjects: false});
	const pings = document.get('pings');
	visit(document, (_key, node, path) => {
		if (!isCollection(node)) return;
		// A section's own value has three ancestors (the document, its mapping and the pair), and stays a block.
		if (path.length > 3 && isFlat(node) && fitsOnLine(node)) node.flow = true;
		// A large cluster has hundreds of pings.
		if (isMap(node) && path.at(-1) === pings) node.flow = true;
	});
	for (const {path, text} of notes.comments.values()) {
		const node = document.getIn(path, true) as Node | undefined;
		if (node === undefined) continue;
		if (isCollection(node) && node.flow !== true) {
			addCommentBefore(document, path, text);
		} else {
			node.comment = ` ${oneLine(text)}`;
		}
	}
	notes.questions.forEach((question, index) => {
		addCommentBefore(
			document,
			nearestExistingPath(document, question.path),
			`Question ${String(index + 1)}: ${question.text}`,
		);
	});
	spaceParts(document);
	const body = document.toString({lineWidth: 0, flowCollectionPadding: false});
	return `${head.map(line => `# ${oneLine(line)}`.trimEnd()).join('\n')}\n${body}`;
}

export const byWeight = <Asked extends Question>(questions: readonly Asked[]): Asked[] =>
	questions.toSorted((a, b) => b.weight - a.weight);

/** An empty line before each part of the design. */
function spaceParts({contents}: Document): void {
	for (const {key, value} of isMap(contents) ? contents.items : []) {
		if (isScalar(key) && isCollection(value)) key.spaceBefore = true;
	}
}

/** A value with a line break never fits, and neither does an entry that begins with `kind` and `text`, as those of `unconfirmed` do. */
function fitsOnLine(node: Node): boolean {
	const text = JSON.stringify(node);
	return text.length < LINE_WIDTH && !/\\n|^\{"kind":"\w+","text"/.test(text);
}

const isFlat = (node: Node): boolean =>
	isCollection(node) &&
	node.items.every(item => {
		const value = isPair(item) ? item.value : item;
		if (isPair(item) && String(item.key) === 'vlans') return isFlat(value as Node);
		return isScalar(value) || (isCollection(value) && !isMap(value) && value.items.every(isScalar));
	});

/** Adds a comment line above the key at `path`, below any that it has. It does nothing if the path does not end at a key of a mapping. */
function addCommentBefore(document: Document, path: DocumentPath, text: string): void {
	const holder = path.length === 1 ? document.contents : document.getIn(path.slice(0, -1), true);
	if (!isMap(holder)) return;
	const pair = holder.items.find(({key}) => isScalar(key) && key.value === path.at(-1));
	if (pair !== undefined && isScalar(pair.key)) {
		pair.key.commentBefore = [pair.key.commentBefore, ` ${oneLine(text)}`]
			.filter(Boolean)
			.join('\n');
	}
}

/** Shortens a path until the document has it, because what a question is about may have been left out of the design. */
function nearestExistingPath(document: Document, path: DocumentPath): DocumentPath {
	return path.length <= 1 || document.hasIn(path)
		? path
		: nearestExistingPath(document, path.slice(0, -1));
}

const oneLine = (text: string): string => text.replace(/\s+/g, ' ');
