/**
 * Searches the table of towns that `scripts/town-table.ts` derives from GeoNames. It is one text of several megabytes, which is
 * loaded on first use and searched as it stands, because parsing it would take longer than a whole `check`.
 *
 * Its fields are separated by tabs. Areas come first, then an empty line and the towns:
 *
 *     @DE      Germany   |germany|deutschland|allemagne|
 *     @DE.02   Bavaria   |bavaria|
 *
 *     Munich   DE.02     48.14   11.58   1260391   |munich|munchen|muenchen|
 *
 * The last field has the keys of all names (`placeNameKey`). A town's first key is that of its main name.
 */
import {readTownTable} from '#town-table';
import {distance} from 'fastest-levenshtein';
import {unavailable} from '../../../core/errors.ts';
import {groupBy} from '../../../core/group-by.ts';
import {memoize} from '../../../core/memoize.ts';

/** A country, or a state or province of one. */
export type Area = {
	/** `DE` or `DE.02`. */
	readonly id: string;
	readonly name: string;
	readonly keys: readonly string[];
};

export type Town = {
	readonly name: string;
	readonly country: Area;
	readonly region: Area | null;
	readonly latitude: number;
	readonly longitude: number;
	readonly population: number;
	readonly keys: readonly string[];
};

type Table = {readonly areas: ReadonlyMap<string, Area>; readonly towns: string};

let loaded: Table | undefined;

function table(): Table {
	try {
		loaded ??= tableOf(readTownTable());
		return loaded;
	} catch (cause) {
		throw unavailable('no-towns', 'The table of towns (towns.txt) could not be loaded.', {
			remedy:
				'Write the place as coordinates. In a checkout, `npm run build` writes the table. A bundled program needs the package beside it.',
			cause,
		});
	}
}

function tableOf(text: string): Table {
	const endOfAreas = text.indexOf('\n\n');
	if (!text.startsWith('# Towns') || endOfAreas === -1) {
		throw new Error('This is another file, such as a web server’s error page.');
	}
	const areas = [...text.slice(0, endOfAreas).matchAll(/^@(.*)\t(.*)\t(.*)$/gm)].map(
		([, id = '', name = '', keys = '']) => [id, {id, name, keys: keysOf(keys)}] as const,
	);
	return {areas: new Map(areas), towns: text.slice(endOfAreas)};
}

const keysOf = (field: string): readonly string[] => field.split('|').slice(1, -1);

/** Each reading of a place, and each spelling that is offered for it, asks for the same name. */
let lastSearch: {readonly key: string; readonly towns: readonly Town[]} | undefined;

/** The towns that have a name with this key. */
export function townsCalled(key: string): readonly Town[] {
	lastSearch = lastSearch?.key === key ? lastSearch : {key, towns: searched(key)};
	return lastSearch.towns;
}

function searched(key: string): readonly Town[] {
	const {towns} = table();
	const wanted = `|${key}|`;
	const found: Town[] = [];
	for (let at = towns.indexOf(wanted); at !== -1; at = towns.indexOf(wanted, at + 1)) {
		found.push(townOf(towns.slice(towns.lastIndexOf('\n', at) + 1, towns.indexOf('\n', at))));
	}
	return found;
}

function townOf(line: string): Town {
	const {areas} = table();
	const [name = '', region = '', latitude, longitude, population, keys = ''] = line.split('\t');
	const [country = ''] = region.split('.');
	return {
		name,
		country: areas.get(country) ?? {id: country, name: country, keys: []},
		region: areas.get(region) ?? null,
		latitude: Number(latitude),
		longitude: Number(longitude),
		population: Number(population),
		keys: keysOf(keys),
	};
}

export const areasCalled = (key: string): readonly Area[] =>
	[...table().areas.values()].filter(({keys}) => keys.includes(key));

type Spelling = {readonly key: string; readonly isMain: boolean; readonly line: string};

/** Every name of every town, by its length. */
const spellingsOf = memoize(({towns}: Table) =>
	groupBy(
		towns
			.split('\n')
			.flatMap(line =>
				keysOf(line).map((key, index): Spelling => ({key, isMain: index === 0, line})),
			),
		({key}) => key.length,
	),
);

/**
 * The towns whose main name differs from the key by at most that many letters, each with the difference. Other names may
 * differ by one letter only, because almost any word is near one of them. The first or the last letter has to be right.
 */
export function townsSpeltLike(
	wanted: string,
	lettersMax: number,
): readonly {readonly town: Town; readonly letters: number}[] {
	const lettersByLine = new Map<string, number>();
	for (let length = wanted.length - lettersMax; length <= wanted.length + lettersMax; length += 1) {
		for (const {key, isMain, line} of spellingsOf(table()).get(length) ?? []) {
			const isCandidate = key.startsWith(wanted.charAt(0)) || key.at(-1) === wanted.at(-1);
			const letters = isCandidate ? distance(wanted, key) : Infinity;
			if (letters <= (isMain ? lettersMax : 1)) {
				lettersByLine.set(line, Math.min(letters, lettersByLine.get(line) ?? letters));
			}
		}
	}
	return [...lettersByLine].map(([line, letters]) => ({town: townOf(line), letters}));
}
