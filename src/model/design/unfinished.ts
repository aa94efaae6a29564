/** Fills an unfinished design with placeholders, so that its wrong names are reported in the same run as its missing keys. */
import type {DocumentPath} from '../../core/places.ts';
import {isMapping} from '../../core/ranges.ts';
import {withoutPrototypes} from '../../core/shape-mending.ts';
import {pathOf, validWordsOf, valueAt} from '../../core/shape-problems.ts';
import type {DesignSpec} from './design.types.ts';
import {designSchema} from './schema/design.ts';

export type PartialDesign = {
	readonly spec: DesignSpec;
	/** The keys that hold a placeholder or were left out. Errors about them are not the writer's. */
	readonly filled: readonly DocumentPath[];
};

/** A missing or malformed value gets the first of these that the schema accepts. `undefined` leaves its key out. */
const PLACEHOLDERS = [
	undefined,
	'missing',
	['missing'],
	['missing1', 'missing2'],
	1,
	{},
	{preset: 'none'},
];

/** This many rounds can try every placeholder at a key, and at three levels above it. */
const ROUNDS_MAX = 4 * PLACEHOLDERS.length;

/** A key, and the number of placeholders that were tried there. */
type Attempt = {readonly path: DocumentPath; readonly tried: number};

/** Fills in placeholders until the schema accepts the design, or returns `undefined`. If none fits a key, the entry around it is replaced. */
export function partialDesign(written: unknown): PartialDesign | undefined {
	const document = withoutPrototypes(written);
	const attempts = new Map<string, Attempt>();
	for (let round = 0; round < ROUNDS_MAX && isMapping(document); round += 1) {
		const {data, error} = designSchema.safeParse(document);
		if (error === undefined) {
			return {spec: withoutPrototypes(data), filled: [...attempts.values()].map(({path}) => path)};
		}
		const next = error.issues.map(issue => ({issue, ...nextAttempt(pathOf(issue), attempts)}));
		for (const {issue, path, tried} of next) {
			if (path.length === 0) return undefined;
			attempts.set(JSON.stringify(path), {path, tried: tried + 1});
			const word =
				tried === 1 && issue.code === 'invalid_value' ? validWordsOf(issue)[0] : undefined;
			replaceAt(document, path, word ?? withoutPrototypes(PLACEHOLDERS[tried]));
		}
	}
	return undefined;
}

/**
 * Chooses the key that gets the next placeholder. An issue within a placeholder belongs to that placeholder's key, and an issue
 * of a list's entry to the whole list.
 */
function nextAttempt(path: DocumentPath, attempts: ReadonlyMap<string, Attempt>): Attempt {
	const [attempt = {path, tried: 0}] = path.flatMap(
		(_, index) => attempts.get(JSON.stringify(path.slice(0, index + 1))) ?? [],
	);
	return attempt.tried === PLACEHOLDERS.length || typeof attempt.path.at(-1) === 'number'
		? nextAttempt(attempt.path.slice(0, -1), attempts)
		: attempt;
}

function replaceAt(document: unknown, path: DocumentPath, value: unknown): void {
	const holder = valueAt(document, path.slice(0, -1));
	if (!isMapping(holder)) return;
	if (value === undefined) {
		Reflect.deleteProperty(holder, String(path.at(-1)));
	} else {
		Reflect.set(holder, String(path.at(-1)), value);
	}
}
