/**
 * Tries to exchange vertices of a graph without changing it. An exchange moves each vertex to its partner's place and the
 * partner to its own, and leaves all others where they are. Whoever is exchanged takes its neighbours along: they are the
 * partner's neighbours too, or change places with them. A successful attempt is a proof. A failed one proves nothing, for
 * only the first choice among equal partners is tried with each of them.
 */
import type {Colours} from './colours.ts';
import type {Edge, Graph} from './graph.ts';

export type ColouredGraph = {
	readonly colours: Colours;
	/** The groups of neighbours around each vertex. */
	readonly around: readonly (readonly Group[])[];
};

/** Neighbours of one label and one colour. */
export type Group = {readonly key: string; readonly members: readonly number[]};

export function grouped({edges}: Graph, colours: Colours): ColouredGraph {
	return {colours, around: edges.map(own => groupsOf(own, colours))};
}

/** Returns groups in the order of their keys, so that the groups of vertices that look alike stand beside each other. */
export function groupsOf(edges: readonly Edge[], colours: Colours): readonly Group[] {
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
	a: readonly Group[],
	b: readonly Group[],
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
		return complete(attempt, open, choice);
	});
}

const NOBODY = -1;

/** Two groups of neighbours that have to become each other. */
type Task = {readonly a: readonly number[]; readonly b: readonly number[]};

const DONE: Task = {a: [], b: []};

/** It has typed arrays, because a mesh of 32 nodes takes millions of tasks. */
type Attempt = {
	readonly around: ColouredGraph['around'];
	/** Both ways; who stays is its own partner. */
	readonly partners: Int32Array;
	/** Those with a partner, in the order in which they got it. */
	readonly paired: number[];
	/** Grows with everybody who moves. */
	readonly tasks: Task[];
	/** The second group of the present task: `round` while a member is free, and its negative once it is taken. */
	readonly marks: Int32Array;
	round: number;
};

function addTasks({tasks}: Attempt, a: readonly Group[], b: readonly Group[]): void {
	a.forEach(({members}, index) => tasks.push({a: members, b: b[index]?.members ?? []}));
}

/** Gives the first open vertex this partner, and each later one the first that is free. */
function complete(attempt: Attempt, first: readonly Task[], choice: number): boolean {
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
				? settleLast(attempt, task)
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

/** Pairs those of whom it is clear; gives the others, or `null` where no exchange is possible. */
function settle(attempt: Attempt, {a, b}: Task): Task | null {
	const {partners, marks} = attempt;
	attempt.round += 1;
	const free = attempt.round;
	for (const other of b) {
		marks[other] = free;
	}
	const left: number[] = [];
	for (const one of a) {
		const stays = partners[one] === NOBODY && Math.abs(marks[one] ?? 0) === free;
		const partner = stays ? one : (partners[one] ?? NOBODY);
		if (partner === NOBODY) {
			left.push(one);
		} else if (marks[partner] === free && pair(attempt, one, partner)) {
			marks[partner] = -free;
		} else {
			return null;
		}
	}
	return restOf(attempt, {a: left, b});
}

/** Leaves out the members of the second group that are taken. */
function restOf(attempt: Attempt, {a, b: all}: Task): Task | null {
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
	return a.length === 1 ? settleLast(attempt, {a, b}) : {a, b};
}

function settleLast(attempt: Attempt, {a, b}: Task): Task | null {
	return pair(attempt, a[0] ?? NOBODY, b[0] ?? NOBODY) ? DONE : null;
}

/** `false`: one of them has another partner already. */
function pair(attempt: Attempt, one: number, other: number): boolean {
	const {partners, around} = attempt;
	if (partners[one] === NOBODY && partners[other] === NOBODY) {
		partners[one] = other;
		partners[other] = one;
		attempt.paired.push(one, other);
		if (one !== other) {
			addTasks(attempt, around[one] ?? [], around[other] ?? []);
		}
	}
	return partners[one] === other;
}
