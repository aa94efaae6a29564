/** Tells renamed parts from parts that were removed and added. */
import {isSameJson} from '../../core/merge-patch.ts';
import {isMapping} from '../../core/ranges.ts';
import type {KeyDifference} from './differences.types.ts';

/** A part of a section, such as a server, with its earlier name. `path` is where it stands now. */
export type Rename = {readonly path: readonly string[]; readonly was: string};

/** A name stands whole if no letter, digit or hyphen touches it, as in `pve1.eth0` and `switch:core`. */
const WORD = /[\w-]+/g;

type NewName = (name: string) => string;

/** Finds the parts whose name is all that changed, and leaves out the differences that only follow from that. */
export function separateRenames(differences: readonly KeyDifference[]) {
	const gone = differences.filter(({path, after}) => path.length > 1 && after === undefined);
	const added = differences.filter(({path, before}) => path.length > 1 && before === undefined);
	// Renamed parts refer to each other, so they are paired without any of the names in question.
	const inQuestion = new Set([...gone, ...added].filter(isPart).map(nameOf));
	const likely = pairUp(gone.filter(isPart), added.filter(isPart), name =>
		inQuestion.has(name) ? '' : name,
	);
	const names = new Map(likely.map(([old, now]) => [nameOf(old), nameOf(now)]));
	const newName: NewName = name => names.get(name) ?? name;
	const isRenamed = (old: unknown, now: unknown): boolean =>
		isSameJson(withNames(old, newName), now);
	const pairs = gone.flatMap(old => {
		const now = added.find(({path, after}) => isRenamed([old.path, old.before], [path, after]));
		return now ? [[old, now] as const] : [];
	});
	const paired = new Set(pairs.flat());
	return {
		renames: pairs
			.filter(([old]) => isPart(old) && names.has(nameOf(old)))
			.map(([old, {path}]): Rename => ({path, was: nameOf(old)})),
		others: differences.filter(one => !paired.has(one) && !isRenamed(one.before, one.after)),
	};
}

/** A part is a mapping under a name that the design has chosen, such as `servers.pve1` or `stack.nfs.files`. */
const isPart = ({before, after}: KeyDifference): boolean => isMapping(before ?? after);

const nameOf = ({path}: KeyDifference): string => path.at(-1) ?? '';

/** Pairs each part that is gone with the first new one that looks the same in the same section. */
function pairUp(gone: readonly KeyDifference[], added: readonly KeyDifference[], hide: NewName) {
	const lookOf = ({path, before, after}: KeyDifference) =>
		withNames([path.slice(0, -1), before ?? after], hide);
	const left = new Map(added.map(part => [part, lookOf(part)]));
	return gone.flatMap(old => {
		const look = lookOf(old);
		const [now] = [...left].find(([, other]) => isSameJson(look, other)) ?? [];
		return now && left.delete(now) ? [[old, now] as const] : [];
	});
}

function withNames(value: unknown, newName: NewName): unknown {
	if (Array.isArray(value)) {
		return value.map(item => withNames(item, newName));
	}
	if (isMapping(value)) {
		return Object.fromEntries(
			Object.entries(value).map(([key, item]) => [
				key.replaceAll(WORD, newName),
				withNames(item, newName),
			]),
		);
	}
	return typeof value === 'string' ? value.replaceAll(WORD, newName) : value;
}
