/** Turns a composed YAML document into plain values, recording the place of every key and value. */
import {
	isAlias,
	isMap,
	isNode,
	isScalar,
	isSeq,
	visit,
	type Alias,
	type Document,
	type Node,
	type Pair,
	type Scalar,
	type YAMLMap,
} from 'yaml';
import type {Place, Problem} from './errors.ts';
import {noteOn} from './doubtful-values.ts';
import {memoize} from './memoize.ts';
import {createPlaces, formatPath, type DocumentPath, type PlaceOf} from './places.ts';
import {dotProblem} from './thousands-dots.ts';
import {shortened} from './visible.ts';

export type YamlLimits = {
	readonly characters: number;
	/** The deepest nesting of collections. */
	readonly depth: number;
	readonly aliases: number;
	/** The most scalars and collections, with each alias counted in full. */
	readonly values: number;
};

/** Says where a value is text whatever it looks like, so that `1.10` and `007` keep their digits. */
export type IsText = (path: DocumentPath) => boolean;

type Options = {
	readonly limits: YamlLimits;
	readonly isText?: IsText | undefined;
	readonly placeAt: (offset: number) => Place;
};

/** The state of a walk over the document. All branches share the counters. */
type Walk = Options & {
	readonly document: Document.Parsed;
	readonly places: ReturnType<typeof createPlaces>;
	readonly problems: Problem[];
	readonly notes: Map<number, string>;
	readonly reported: Set<Node>;
	readonly count: {aliases: number; values: number};
};

export type PlainValue = {
	readonly value: unknown;
	readonly placeOf: PlaceOf;
	readonly problems: readonly Problem[];
	/** How a doubtful value was read, by its line. */
	readonly notes: ReadonlyMap<number, string>;
};

/** Converts a document without throwing. A value that cannot be converted is reported and becomes `null`. */
export function plainValue(document: Document.Parsed, options: Options): PlainValue {
	const walk: Walk = {
		...options,
		document,
		places: createPlaces(),
		problems: [],
		notes: new Map(),
		reported: new Set(),
		count: {aliases: 0, values: 0},
	};
	if (
		document.contents === null ||
		(isScalar(document.contents) && document.contents.value === null)
	) {
		walk.problems.push({
			code: 'empty-document',
			message: 'The file holds nothing.',
			place: options.placeAt(0),
		});
	}
	const value = convert(document.contents, [], walk);
	return {value, placeOf: walk.places.placeOf, problems: walk.problems, notes: walk.notes};
}

/** Finds the nearest anchor above each alias in one pass. The library would search the whole document for each. */
const aliasTargets = memoize((document: Document.Parsed): ReadonlyMap<Alias, Node | undefined> => {
	const anchors = new Map<string, Node>();
	const targets = new Map<Alias, Node | undefined>();
	visit(document, (_, node) => {
		if (isAlias(node)) targets.set(node, anchors.get(node.source));
		else if (isNode(node) && node.anchor !== undefined) anchors.set(node.anchor, node);
	});
	return targets;
});

function convert(node: Node | null, path: DocumentPath, walk: Walk): unknown {
	if (node === null || !withinLimits(node, path, walk)) {
		return null;
	}
	if (isAlias(node)) {
		const target = aliasTargets(walk.document).get(node);
		// Errors point at the alias itself. Those about values inside it point at the anchor.
		const value = convert(target ?? null, path, walk);
		walk.places.record(path, 'value', placeOfNode(node, walk));
		return value;
	}
	walk.places.record(path, 'value', placeOfNode(node, walk));
	if (isMap(node)) {
		return convertMap(node, path, walk);
	}
	if (isSeq(node)) {
		return node.items.map((item, index) => convert(item as Node | null, [...path, index], walk));
	}
	return isScalar(node) ? convertScalar(node, path, walk) : null;
}

function convertScalar(node: Scalar, path: DocumentPath, walk: Walk): unknown {
	if (node.type === 'PLAIN' && node.source !== '' && walk.isText?.(path) === true)
		return node.source;
	const problem = dotProblem(path, node.source ?? '');
	if (problem !== undefined) reportOnce(problem, node, walk);
	const note = noteOn(path, node);
	if (note !== undefined) walk.notes.set(placeOfNode(node, walk).line, note);
	return node.value;
}

/** A mistake below an anchor is met again at each alias. */
function reportOnce(problem: Problem, node: Node, walk: Walk): void {
	if (walk.reported.has(node)) return;
	walk.reported.add(node);
	walk.problems.push({...problem, place: placeOfNode(node, walk)});
}

function convertMap(map: YAMLMap, path: DocumentPath, walk: Walk): unknown {
	const pairs = map.items as Pair<Node, Node | null>[];
	const result = mergedValues(pairs.filter(isMerge), path, walk);
	walk.places.record(path, 'value', placeOfNode(map, walk));
	const ownKeys = new Set<string>();
	for (const pair of pairs.filter(candidate => !isMerge(candidate))) {
		const key = keyText(pair, path, walk);
		if (key !== undefined && ownKeys.has(key)) {
			walk.problems.push({
				code: 'duplicate-key',
				message: `\`${shortened(key)}\` appears twice in ${formatPath(path)}.`,
				remedy:
					isMap(pair.value) || isSeq(pair.value)
						? 'Merge the two: move what is under this key to the first one, and delete this key.'
						: 'Keep one of the two.',
				place: placeOfNode(pair.key, walk),
			});
		} else if (key !== undefined) {
			const inner = [...path, key];
			ownKeys.add(key);
			walk.places.record(inner, 'key', placeOfNode(pair.key, walk));
			result[key] = convert(pair.value, inner, walk);
		}
	}
	return result;
}

const isMerge = ({key}: Pair<Node, Node | null>): boolean =>
	isScalar(key) && key.type === 'PLAIN' && key.value === '<<';

/** Reads `<<: *a` and `<<: [*a, *b]` (yaml.org/type/merge.html). The first mapping that has a key gives its value. */
function mergedValues(
	merges: readonly Pair<Node, Node | null>[],
	path: DocumentPath,
	walk: Walk,
): Record<string, unknown> {
	const result = Object.create(null) as Record<string, unknown>;
	for (const {key, value} of merges.toReversed()) {
		for (const source of isSeq(value) ? value.items.toReversed() : [value]) {
			const problemCount = walk.problems.length;
			const merged = convert(source as Node | null, path, walk);
			if (typeof merged === 'object' && merged !== null && !Array.isArray(merged)) {
				Object.assign(result, merged);
			} else if (walk.problems.length === problemCount && !isPastLimits(walk)) {
				const message = `\`<<\` in ${formatPath(path)} merges something that is not a mapping.`;
				const remedy = 'Write `<<: *name`, where `&name` stands before a mapping above.';
				reportOnce({code: 'wrong-form', message, remedy}, key, walk);
			}
		}
	}
	return result;
}

const isPastLimits = ({count, limits}: Walk): boolean =>
	count.aliases > limits.aliases || count.values > limits.values;

function keyText(
	pair: Pair<Node, Node | null>,
	path: DocumentPath,
	walk: Walk,
): string | undefined {
	const {key} = pair;
	const refuse = (code: string, message: string, remedy: string) => {
		walk.problems.push({code, message, remedy, place: placeOfNode(key, walk)});
	};
	if (!isScalar(key) || key.value === null || typeof key.value === 'object') {
		const message = `A key of ${formatPath(path)} is not a plain word.`;
		refuse('wrong-key', message, 'Write a name before the colon.');
		return undefined;
	}
	if (pair.value === null && /^\d/.test(key.source ?? '')) {
		const message = `Within braces a comma ends a value, so \`${shortened(key.source ?? '')}\` stands alone.`;
		refuse('ambiguous-number', message, 'Put the whole value in quotes, or leave the comma out.');
		return undefined;
	}
	// The source text is used, because the key `010` is a name and not a number.
	const text =
		typeof key.value === 'string' ? key.value : (key.source ?? JSON.stringify(key.value));
	if (text === '__proto__') {
		refuse('forbidden-key', 'The key `__proto__` is not allowed.', 'Choose another name.');
		return undefined;
	}
	return text;
}

function withinLimits(node: Node, path: DocumentPath, walk: Walk): boolean {
	const {count, limits} = walk;
	count.values += 1;
	count.aliases += isAlias(node) ? 1 : 0;
	const refuse = (code: string, message: string): false => {
		// Each limit is reported only once.
		if (!walk.problems.some(problem => problem.code === code)) {
			const remedy = 'Write the values out, or split the design.';
			walk.problems.push({code, message, remedy, place: placeOfNode(node, walk)});
		}
		return false;
	};
	if (count.aliases > limits.aliases) {
		return refuse('too-many-aliases', `The file has more than ${limits.aliases} aliases.`);
	}
	if (count.values > limits.values) {
		return refuse('too-many-values', `The file holds more than ${limits.values} values.`);
	}
	if (path.length > limits.depth) {
		return refuse('nested-too-deep', `Values are nested more than ${limits.depth} deep here.`);
	}
	// An alias within its own anchor has no end; the path does not grow when an alias only names an alias.
	if (isAlias(node) && aliasTargets(walk.document).get(node) === undefined) {
		return refuse('unknown-alias', `The alias \`*${node.source}\` names no anchor above it.`);
	}
	return true;
}

function placeOfNode(node: Node, walk: Walk): Place {
	return walk.placeAt(node.range?.[0] ?? 0);
}
