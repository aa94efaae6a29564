/** Names scenarios. A name identifies a test in run ids, reports, digests and accepted regressions, so no two files may share one. */
import type {Scenario} from './scenario.types.ts';
import {SCENARIO_NAME_LENGTH_MAX} from './schema.ts';

/**
 * Names a scenario by the end of its path, such as `power/node.yaml`, if another one has the same name, or its file's name is not in Latin letters.
 * No other name has a dot. A shipped scenario keeps its name, by which it is planned.
 */
export function withDistinctNames<One extends Scenario>(scenarios: readonly One[]): readonly One[] {
	return scenarios.map(scenario => {
		const {name, title, source, isShipped} = scenario;
		if (source === undefined || isShipped === true) {
			return scenario;
		}
		const others = scenarios.filter(other => other !== scenario);
		const losesLetters = name === nameOfFile(source) && /(?![a-z])\p{Letter}/u.test(stemOf(source));
		if (!losesLetters && others.every(other => other.name !== name)) {
			return scenario;
		}
		const path = distinctEnd(
			source,
			others.flatMap(other => other.source ?? []),
		);
		return {...scenario, name: path, shortName: name, title: title === name ? path : title};
	});
}

/** The name of a scenario that states none. */
export function nameOfFile(file: string): string {
	const words = stemOf(file).match(/[a-z0-9]+/g);
	return words?.join('-').slice(0, SCENARIO_NAME_LENGTH_MAX).replace(/-$/, '') ?? 'scenario';
}

const stemOf = (file: string): string =>
	file
		.replace(/^.*[/\\]/, '')
		.replace(/\.[^.]*$/, '')
		.normalize('NFKD')
		.replaceAll(/\p{Mark}/gu, '')
		.toLowerCase();

/** Returns the file's name with as few folders as tell it from the others. In a run's id, `:` and `~` end the name, so they are escaped. */
function distinctEnd(path: string, others: readonly string[]): string {
	const endOf = (some: string, length: number): string =>
		some.normalize().split(/[/\\]/).slice(-length).join('/');
	const ends = path.split(/[/\\]/).map((_, index) => endOf(path, index + 1));
	const end = ends.find((one, index) => others.every(other => endOf(other, index + 1) !== one));
	return (end ?? path).replaceAll(':', '%3A').replaceAll('~', '%7E');
}
