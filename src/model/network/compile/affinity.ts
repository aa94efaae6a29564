/** Which guests the HA manager keeps apart or together; a rule that one guest states about another holds for both. */
import {memoize} from '../../../core/memoize.ts';
import type {DocumentPath} from '../../../core/places.ts';
import type {Guest} from '../workload.types.ts';
import {type Compilation, entryAt, isKnown, reportKey} from './compilation.ts';

type Affinity = Pick<Guest, 'apartFrom' | 'togetherWith'>;

export function affinityOf(
	compilation: Compilation,
	{name, path}: {readonly name: string; readonly path: DocumentPath},
): Affinity {
	return {
		apartFrom: namesOf(compilation, 'apartFrom', {name, path}),
		togetherWith: namesOf(compilation, 'togetherWith', {name, path}),
	};
}

function namesOf(
	compilation: Compilation,
	key: keyof Affinity,
	{name, path}: {readonly name: string; readonly path: DocumentPath},
): readonly string[] {
	const guests = compilation.spec.services ?? {};
	if (entryAt(guests, name)?.[key] === undefined && !namedInRules(guests).has(name)) {
		return [];
	}
	const managed = Object.keys(guests).filter(
		other => other !== name && entryAt(guests, other)?.highlyAvailable === true,
	);
	const written = entryAt(guests, name)?.[key] ?? [];
	written.forEach((other, index) => {
		const what = 'another guest that the HA manager moves';
		isKnown(compilation, {name: other, path: [...path, key, index], what, candidates: managed});
	});
	if (written.length > 0 && entryAt(guests, name)?.highlyAvailable !== true) {
		reportKey(compilation, [...path, key], {
			code: 'rule-without-ha',
			message: `Nothing moves \`${name}\`, so nothing keeps it from others or with them.`,
			remedy: 'Set `highlyAvailable: true`, or leave the rule out.',
		});
	}
	return managed.filter(
		other => written.includes(other) || entryAt(guests, other)?.[key]?.includes(name) === true,
	);
}

const namedInRules = memoize(
	(guests: NonNullable<Compilation['spec']['services']>) =>
		new Set(
			Object.values(guests).flatMap(({apartFrom = [], togetherWith = []}) => [
				...apartFrom,
				...togetherWith,
			]),
		),
);
