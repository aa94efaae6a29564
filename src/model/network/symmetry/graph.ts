/**
 * Turns the nameless form of a network (`nameless.ts`) into a graph. Each record and each name is a vertex, and each mention of a name
 * in a record is an edge. All other values become the content of their record's vertex. For example, `{cable: 'c1', kind: 'uplink'}` is a
 * vertex with the content `.kind=uplink`, and has an edge labelled `.cable` to the vertex of the name `cable c1`.
 *
 * An exchange of vertices that leaves the graph unchanged is thus a renaming that leaves the document's meaning unchanged.
 */
import {KINDS_OF_NAMES, KEYS_WITHOUT_EFFECT, UNORDERED_LISTS} from './nameless.ts';

export type SymmetryGraph = {
	/** The content of each vertex: a record's plain values, or the kind of a name. */
	readonly words: readonly string[];
	/** The edges of each vertex. */
	readonly edges: readonly (readonly SymmetryEdge[])[];
	/** The vertices of names, by `vertexKey`. */
	readonly names: ReadonlyMap<string, number>;
};

export type SymmetryEdge = {readonly label: string; readonly to: number};

type GraphDraft = {
	readonly words: string[];
	readonly edges: SymmetryEdge[][];
	readonly names: Map<string, number>;
	/** The strings under keys that are not known to hold names. Any of them may be a name nevertheless. */
	readonly texts: {readonly text: string; readonly from: number; readonly label: string}[];
};

/** Where a value was found: in which record, under which key, and which device's ports are meant there. */
type Position = {
	readonly record: number;
	readonly key: string;
	readonly path: string;
	readonly device: string;
};

export const vertexKey = (kind: string, name: string): string => `${kind} ${name}`;

export function buildSymmetryGraph(document: object): SymmetryGraph {
	const draft: GraphDraft = {words: [], edges: [], names: new Map(), texts: []};
	addRecord(draft, document, '');
	for (const {text, ...mention} of draft.texts) {
		// A name under an unlisted key ties its part to this record, whose content has the name itself. So that part is not exchanged.
		for (const kind of new Set(Object.values(KINDS_OF_NAMES))) {
			const to = draft.names.get(vertexKey(kind, text));
			if (to !== undefined) {
				connect(draft, {...mention, to});
			}
		}
	}
	return draft;
}

function addVertex({words, edges}: GraphDraft, content: string): number {
	edges.push([]);
	return words.push(content) - 1;
}

function connect(
	{edges}: GraphDraft,
	{from, to, label}: SymmetryEdge & {readonly from: number},
): void {
	edges[from]?.push({label: `>${label}`, to});
	edges[to]?.push({label: `<${label}`, to: from});
}

function addRecord(draft: GraphDraft, record: object, outerDevice: string): number {
	const vertex = addVertex(draft, '');
	const device =
		'device' in record && typeof record.device === 'string' ? record.device : outerDevice;
	addFields(draft, record, {record: vertex, key: '', path: '', device});
	return vertex;
}

function addFields(draft: GraphDraft, fields: object, position: Position): void {
	for (const [key, value] of Object.entries(fields)) {
		if (!KEYS_WITHOUT_EFFECT.has(key)) {
			addValue(draft, value, {...position, key, path: `${position.path}.${key}`});
		}
	}
}

function addValue(draft: GraphDraft, value: unknown, position: Position): void {
	if (Array.isArray(value)) {
		const isOrdered = !UNORDERED_LISTS.has(position.key);
		value.forEach((member: unknown, index) => {
			const path = isOrdered ? `${position.path}[${index}]` : position.path;
			addMember(draft, member, {...position, path});
		});
	} else if (value instanceof Map) {
		for (const [device, entry] of value as ReadonlyMap<string, unknown>) {
			addMember(draft, {device, entry}, position);
		}
	} else if (typeof value === 'object' && value !== null) {
		addFields(draft, value, position);
	} else {
		addScalar(draft, value, position);
	}
}

/** Adds a member of a list. A record gets a vertex of its own, so that its position in the list can be ignored. */
function addMember(draft: GraphDraft, member: unknown, position: Position): void {
	if (typeof member === 'object' && member !== null) {
		const to = addRecord(draft, member, position.device);
		connect(draft, {from: position.record, to, label: position.path});
	} else {
		addScalar(draft, member, position);
	}
}

function addScalar(draft: GraphDraft, value: unknown, {record, key, path, device}: Position): void {
	const kind = KINDS_OF_NAMES[key];
	if (typeof value === 'string' && kind !== undefined) {
		const name = vertexKey(kind, kind === 'port' ? `${device}.${value}` : value);
		const to = draft.names.get(name) ?? addVertex(draft, kind);
		draft.names.set(name, to);
		connect(draft, {from: record, to, label: path});
		return;
	}
	draft.words[record] = `${draft.words[record] ?? ''}${path}=${String(value)}\n`;
	if (typeof value === 'string') {
		draft.texts.push({text: value, from: record, label: path});
	}
}
