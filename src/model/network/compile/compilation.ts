/** The state that the compiler's passes share: the document, and the mistakes found so far. */
import {located, type Problem} from '../../../core/errors.ts';
import {nearest, suggest} from '../../../core/nearest.ts';
import {isRelatedPath, type DocumentPath, type PlaceOf} from '../../../core/places.ts';
import type {DesignSpec} from '../../design/design.types.ts';

export type Compilation = {
	readonly spec: DesignSpec;
	readonly placeOf: PlaceOf;
	/** The parts of the document that were already refused. Errors that follow from them are not reported. */
	readonly refused: readonly DocumentPath[];
	readonly problems: CompileProblem[];
};

/** A problem that still knows which part of the document it is about. */
export type CompileProblem = Problem & {readonly path: DocumentPath};

type Mistake = Pick<Problem, 'word' | 'expected' | 'meant'> & {
	readonly code: string;
	readonly message: string;
	readonly remedy: string;
	/** Whether to point at the key instead of the value. */
	readonly part?: 'key' | 'value';
};

export function reportMistake(
	compilation: Compilation,
	path: DocumentPath,
	mistake: Mistake,
): void {
	const {part = 'value', ...problem} = mistake;
	if (compilation.refused.some(refused => isRelatedPath(refused, path))) {
		return;
	}
	compilation.problems.push({...located(problem, compilation.placeOf(path, part)), path});
}

/** Reports a mistake that lies in the key at this path, and not in its value. */
export const reportKey = (compilation: Compilation, path: DocumentPath, mistake: Mistake): void =>
	reportMistake(compilation, path, {...mistake, part: 'key'});

/** Whether a problem at or below this path was already reported, so that its consequences need not be. */
export function isAlreadyReported(compilation: Compilation, path: DocumentPath): boolean {
	const reported = [...compilation.refused, ...compilation.problems.map(problem => problem.path)];
	return reported.some(at => at.length >= path.length && isRelatedPath(at, path));
}

export type Named = {
	readonly name: string;
	readonly path: DocumentPath;
	/** The kind of thing that the name should refer to, such as `a site`. */
	readonly what: string;
	readonly candidates: readonly string[];
	/** Replaces the list of known names, where it is plain what the name stands for. */
	readonly hint?: Pick<Mistake, 'remedy' | 'meant'> | undefined;
	/** Whether the name is a key of the document. */
	readonly part?: 'key' | 'value';
};

/** Whether a name is one of those that the design declares; if not, the nearest one is suggested. */
export function isKnown(compilation: Compilation, named: Named): boolean {
	const {name, path, what, candidates, part = 'value'} = named;
	if (candidates.includes(name)) {
		return true;
	}
	// `switch2` is a different device from `switch1`, so it is not suggested as a correction.
	const meant = isOtherNumber(name, candidates) ? undefined : nearest(name, candidates);
	reportMistake(compilation, path, {
		code: 'unknown-name',
		message: `\`${name}\` is not ${what}.`,
		remedy: suggest(meant === undefined ? '' : name, candidates, 'Known'),
		word: name,
		expected: what,
		// Any name of one or two letters is near any other.
		...(meant !== undefined && name.length > 2 && {meant}),
		...named.hint,
		part,
	});
	return false;
}

const isOtherNumber = (name: string, candidates: readonly string[]): boolean =>
	nearest(name, candidates)?.replaceAll(/\d/g, '0') === name.replaceAll(/\d/g, '0');

/** Looks up a key in a mapping from the document, ignoring inherited properties. */
export function entryAt<Value>(
	mapping: Readonly<Record<string, Value>> | undefined,
	key: string,
): Value | undefined {
	return mapping !== undefined && Object.hasOwn(mapping, key) ? mapping[key] : undefined;
}

/** Returns a function that gives a part its number, and reports it if an earlier part has that number. */
export function numberClaims(
	compilation: Compilation,
	{code, what, remedy}: Readonly<Record<'code' | 'what' | 'remedy', string>>,
) {
	const owners = new Map<number | undefined, string>();
	return (name: string, number: number | undefined, path: DocumentPath): void => {
		const owner = owners.get(number);
		if (owner === undefined) {
			owners.set(number, name);
		} else if (number !== undefined) {
			reportMistake(compilation, path, {
				code,
				message: `\`${owner}\` and \`${name}\` both have the ${what} ${number}.`,
				remedy,
			});
		}
	};
}
