/**
 * Makes an imported design valid by removing the values that a design cannot express, and reports each removal. For
 * example, a real node may have two NICs in one subnet, which a design refuses.
 */
import {NO_PLACES, type DocumentPath} from '../../core/places.ts';
import type {DesignSpec} from '../../model/design/design.types.ts';
import {designSchema} from '../../model/design/schema/design.ts';
import {compileDraft} from '../../model/network/compile.ts';
import {
	ALL_BUT_VOTES,
	noteDropped,
	EVERYTHING,
	type Notes,
	type Scope,
} from '../../model/draft/import-notes.ts';
import {ABOUT_THE_PATH} from '../../model/network/delays/open-path.ts';
import type {Network} from '../../model/network/network.types.ts';

/** The most values that are removed. Files that need more removals do not describe a usable cluster. */
const ROUNDS_MAX = 40;

export type Valid = {readonly spec: DesignSpec; readonly network: Network};

/** Returns the valid design, or else the problem that no removal could solve as `obstacle`. */
export function validDesign(spec: DesignSpec, notes: Notes): Valid | {readonly obstacle: string} {
	const tree = structuredClone(spec) as Tree;
	const removals: {readonly text: string; readonly scope: Scope}[] = [];
	let obstacle = 'A design cannot describe it.';
	while (removals.length < ROUNDS_MAX) {
		const {
			problems: [problem],
			network,
		} = compiled(tree);
		if (problem === undefined && network !== null) {
			for (const {text, scope} of removals) noteDropped(notes, text, scope);
			return {spec: tree as unknown as DesignSpec, network};
		}
		obstacle = problem?.message ?? obstacle;
		const removed = remove(tree, problem?.path ?? []);
		if (removed === null) break;
		const key = removed.join('.');
		removals.push({text: `Left out of the design: \`${key}\`. ${obstacle}`, scope: scopeOf(key)});
	}
	return {obstacle};
}

/** The keys that say who votes: whole servers, their votes and roles, and the quorum section with all that holds it. */
const OF_VOTES =
	/^(servers(\.[^.]+(\.(votes|role|nodeid))?)?|stack(\.preset|\.corosync(\.quorum.*)?)?)$/;

/** What is in doubt without this key. */
function scopeOf(key: string): Scope {
	if (/^stack\.corosync\.links(\.0(\.over.*)?)?$/.test(key)) {
		return {...ALL_BUT_VOTES, checks: [...ALL_BUT_VOTES.checks, ABOUT_THE_PATH]};
	}
	return OF_VOTES.test(key) ? EVERYTHING : ALL_BUT_VOTES;
}

type Tree = Record<string, unknown>;
type Problem = {readonly path: DocumentPath; readonly message: string};

function compiled(tree: Tree): {
	readonly problems: readonly Problem[];
	readonly network: Network | null;
} {
	const parsed = designSchema.safeParse(tree);
	if (!parsed.success) {
		const problems = parsed.error.issues.map(({path, message}) => ({
			path: path.map(step => (typeof step === 'number' ? step : String(step))),
			message: `Write ${message}.`,
		}));
		return {problems, network: null};
	}
	return compileDraft(parsed.data, {placeOf: NO_PLACES});
}

/** Removes the value at the path, or its nearest optional ancestor. Returns the removed path, or `null`. */
function remove(tree: Tree, path: DocumentPath): DocumentPath | null {
	for (let length = path.length; length > 0; length -= 1) {
		const at = path.slice(0, length);
		if (at.reduce<unknown>(child, tree) !== undefined && !isNeeded(tree, at)) {
			deleteAt(tree, at);
			return at;
		}
	}
	return null;
}

const child = (node: unknown, step: string | number): unknown =>
	typeof node === 'object' && node !== null ? (node as Tree)[step] : undefined;

/** Whether the schema requires the value at this path. */
function isNeeded(tree: Tree, path: DocumentPath): boolean {
	const copy = structuredClone(tree);
	deleteAt(copy, path);
	return issueCount(copy) > issueCount(tree);
}

const issueCount = (tree: Tree): number => designSchema.safeParse(tree).error?.issues.length ?? 0;

function deleteAt(tree: Tree, path: DocumentPath): void {
	const holder = path.slice(0, -1).reduce<unknown>(child, tree);
	if (Array.isArray(holder)) {
		holder.splice(Number(path.at(-1)), 1);
	} else {
		Reflect.deleteProperty(holder as Tree, path.at(-1) ?? '');
	}
}
