/** Lists of things that have a name: nodes, interfaces, storages. */
import {groupBy} from '../../core/group-by.ts';

type Named = {readonly name: string | null};

export const namesOf = (items: readonly {readonly name: string}[]): string[] =>
	items.map(item => item.name);

export const findNamed = <Item extends Named>(
	items: readonly Item[],
	name: string | null | undefined,
): Item | undefined => items.find(item => item.name === name);

export const hasNamed = (items: readonly Named[], name: string | null | undefined): boolean =>
	findNamed(items, name) !== undefined;

/** Sorts texts by how often they occur, the commonest first. */
export function byFrequency(texts: readonly string[]): readonly string[] {
	const groups = [...groupBy(texts, text => text).values()];
	return groups.sort((a, b) => b.length - a.length).map(([text]) => text);
}
