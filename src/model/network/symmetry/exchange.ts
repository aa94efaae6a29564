/**
 * Tries to exchange vertices of a graph without changing the graph. An exchange swaps some vertices with their partners, and leaves all
 * others where they are. When two vertices are swapped, each neighbour has to be common to both, or be swapped too. For example, swapping
 * two nodes also swaps their cables, while their common switch stays.
 *
 * A successful attempt proves a symmetry. A failed one proves nothing: where a vertex has several possible partners, the search
 * backtracks over the first such choice only.
 */
import type {Colours} from './colours.ts';
import type {SymmetryEdge, SymmetryGraph} from './graph.ts';

export type ColouredGraph = {
	readonly colours: Colours;
	/** The groups of neighbours around each vertex. */
	readonly around: readonly (readonly NeighbourGroup[])[];
};

/** Neighbours of one label and one colour. */
export type NeighbourGroup = {readonly key: string; readonly members: readonly number[]};

export function toColouredGraph({edges}: SymmetryGraph, colours: Colours): ColouredGraph {
	return {colours, around: edges.map(vertexEdges => groupNeighbours(vertexEdges, colours))};
}

/** Returns groups in the order of their keys, so that two vertices of one colour have their matching groups at the same index. */
export function groupNeighbours(
	edges: readonly SymmetryEdge[],
	colours: Colours,
): readonly NeighbourGroup[] {
	const groups = new Map<string, number[]>();
	for (const {label, to} of edges) {
		const key = `${label} ${colours[to] ?? -1}`;
		const members = groups.get(key) ?? [];
		groups.set(key, members);
		members.push(to);
	}
	return [...groups]
		.map(([key, members]) => ({key, members}))
		.sort((a, b) => (a.key < b.key ? -1 : 1));
}

/** Whether an exchange moves the first groups onto the second ones, which have the same keys and sizes. */
export function canExchange(
	{around}: ColouredGraph,
	a: readonly NeighbourGroup[],
	b: readonly NeighbourGroup[],
): boolean {
	const attempt: Attempt = {
		around,
		partners: new Int32Array(around.length).fill(NOBODY),
		paired: [],
		tasks: [],
		marks: new Int32Array(around.length),
		round: 0,
	};
	addTasks(attempt, a, b);
	const open = settleAll(attempt);
	if (open?.[0] === undefined) {
		return open !== null;
	}
	const certainCount = attempt.paired.length;
	return open[0].b.some(choice => {
		for (const vertex of attempt.paired.splice(certainCount)) {
			attempt.partners[vertex] = NOBODY;
		}
		return completeGreedily(attempt, open, choice);
	});
}

const NOBODY = -1;

/** Two groups of neighbours. Each vertex of `a` needs a partner in `b`. */
type Task = {readonly a: readonly number[]; readonly b: readonly number[]};

const DONE: Task = {a: [], b: []};

/** The state of one search. It has typed arrays, because a mesh of 32 nodes takes millions of tasks. */
type Attempt = {
	readonly around: ColouredGraph['around'];
	/** The partner of each vertex, or `NOBODY` while it has none. A vertex that stays in place is its own partner. */
	readonly partners: Int32Array;
	/** The vertices that have a partner, in the order in which they got it. Backtracking undoes the end of this list. */
	readonly paired: number[];
	/** The queue of tasks. Each pair that is swapped adds tasks for its neighbours. */
	readonly tasks: Task[];
	/** Marks the vertices in `b` of the current task: `round` while a vertex is free, and `-round` once it is taken. */
	readonly marks: Int32Array;
	/** Counts the tasks, so that `marks` never has to be cleared. */
	round: number;
};

function addTasks(
	{tasks}: Attempt,
	a: readonly NeighbourGroup[],
	b: readonly NeighbourGroup[],
): void {
	a.forEach(({members}, index) => tasks.push({a: members, b: b[index]?.members ?? []}));
}

/** Pairs the first unpaired vertex with `choice`, and each later one with its first free candidate. Returns whether all got a partner. */
function completeGreedily(attempt: Attempt, first: readonly Task[], choice: number): boolean {
	let open: readonly Task[] | null = first;
	while (open?.[0] !== undefined) {
		const {a, b} = open[0];
		pair(attempt, a[0] ?? NOBODY, open === first ? choice : (b[0] ?? NOBODY));
		attempt.tasks.push(...open);
		open = settleAll(attempt);
	}
	return open !== null;
}

/** Does all tasks, and returns those that leave a choice, or `null` where no exchange is possible. */
function settleAll(attempt: Attempt): readonly Task[] | null {
	let open: Task[] | null = [];
	for (const task of attempt.tasks) {
		const rest =
			task.a.length === 1 && task.b.length === 1
				? settleSinglePair(attempt, task)
				: settle(attempt, task);
		if (rest === null) {
			open = null;
			break;
		}
		if (rest.a.length > 0) {
			open.push(rest);
		}
	}
	attempt.tasks.length = 0;
	return open;
}

/** Pairs the vertices that have a partner already or can stay in place. Returns a task for the rest, or `null` if no exchange is possible. */
function settle(attempt: Attempt, {a, b}: Task): Task | null {
	const {partners, marks} = attempt;
	attempt.round += 1;
	const free = attempt.round;
	for (const other of b) {
		marks[other] = free;
	}
	const unpaired: number[] = [];
	for (const vertex of a) {
		const stays = partners[vertex] === NOBODY && Math.abs(marks[vertex] ?? 0) === free;
		const partner = stays ? vertex : (partners[vertex] ?? NOBODY);
		if (partner === NOBODY) {
			unpaired.push(vertex);
		} else if (marks[partner] === free && pair(attempt, vertex, partner)) {
			marks[partner] = -free;
		} else {
			return null;
		}
	}
	return withoutTaken(attempt, {a: unpaired, b});
}

/** Leaves out the members of the second group that are taken. */
function withoutTaken(attempt: Attempt, {a, b: all}: Task): Task | null {
	const {partners, marks, round} = attempt;
	const b: number[] = [];
	for (const other of all) {
		if (marks[other] === round) {
			marks[other] = -round;
			b.push(other);
		}
	}
	if (a.length !== b.length || b.some(other => partners[other] !== NOBODY)) {
		return null;
	}
	return a.length === 1 ? settleSinglePair(attempt, {a, b}) : {a, b};
}

function settleSinglePair(attempt: Attempt, {a, b}: Task): Task | null {
	return pair(attempt, a[0] ?? NOBODY, b[0] ?? NOBODY) ? DONE : null;
}

/** Makes two vertices partners. Returns `false` if one of them already has another partner. */
function pair(attempt: Attempt, vertex: number, other: number): boolean {
	const {partners, around} = attempt;
	if (partners[vertex] === NOBODY && partners[other] === NOBODY) {
		partners[vertex] = other;
		partners[other] = vertex;
		attempt.paired.push(vertex, other);
		if (vertex !== other) {
			addTasks(attempt, around[vertex] ?? [], around[other] ?? []);
		}
	}
	return partners[vertex] === other;
}
