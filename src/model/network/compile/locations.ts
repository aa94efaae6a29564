/** Finds where on earth a site is. */
import {latitudeBeyond} from '../delays/distance.ts';
import type {Location, Site} from '../network.types.ts';
import {distanceKmOf, DISTANCES_MAX} from '../places/distances.ts';
import {formatWrittenPlace, readPlace} from '../places/read-place.ts';
import {reportMistake, type Compilation} from './compilation.ts';

/** Returns the location of a site's `place`. A doubtful place gives a question instead, and a mistake is reported. */
export function locate(
	compilation: Compilation,
	site: string,
): Pick<Site, 'location' | 'placeQuestion'> {
	const places = writtenPlaces(compilation);
	const {place = null, km = null} = places.find(({name}) => name === site) ?? {};
	if (km !== null) {
		return {location: atDistance(compilation, site, km)};
	}
	if (place === null) {
		const isOrigin = places.some(placed => placed.km !== null) && originOf(places)?.name === site;
		return {location: isOrigin ? {...NOWHERE, title: site, name: site} : null};
	}
	const reading = readPlace(place);
	if ('doubt' in reading) {
		const {message: text, remedy} = reading.doubt;
		return {location: null, placeQuestion: {text, remedy}};
	}
	if ('mistake' in reading) {
		reportMistake(compilation, ['sites', site, 'place'], {...reading.mistake, word: place});
		return {location: null};
	}
	return reading;
}

type WrittenPlace = {
	readonly name: string;
	readonly place: string | null;
	/** The place as a distance, if it is one. */
	readonly km: number | null;
};

const writtenPlaces = ({spec}: Compilation): readonly WrittenPlace[] =>
	Object.entries(spec.sites ?? {}).map(([name, site]) => {
		const place = site.place === undefined ? null : formatWrittenPlace(site.place);
		return {name, place, km: distanceKmOf(place ?? '')};
	});

/** Distances count from the first site that has none itself. */
const originOf = (places: readonly WrittenPlace[]): WrittenPlace | undefined =>
	places.find(({km}) => km === null);

/** Stands for an origin without a place. Only distances from it are used. */
const NOWHERE = {latitude: 0, longitude: 0, isExact: true};

function atDistance(compilation: Compilation, site: string, km: number): Location | null {
	const places = writtenPlaces(compilation);
	const origin = originOf(places);
	const position = places.filter(placed => placed.km !== null).findIndex(({name}) => name === site);
	const hasTowns = places.some(placed => placed.place !== null && placed.km === null);
	if (origin === undefined || (origin.place === null && hasTowns) || position >= DISTANCES_MAX) {
		reportMistake(compilation, ['sites', site, 'place'], {
			code: 'distance-without-origin',
			message: `A distance does not say where \`${site}\` is among the other sites.`,
			remedy:
				'Give at most two sites a distance. It counts from the first site without one, which needs a town or coordinates if another site has them.',
		});
		return null;
	}
	const reading = origin.place === null ? {location: NOWHERE} : readPlace(origin.place);
	if (!('location' in reading)) {
		return null;
	}
	const {latitude, longitude} = reading.location;
	return {
		title: `${km} km`,
		name: site,
		latitude: latitudeBeyond(latitude, position === 0 ? km : -km),
		longitude,
		isExact: true,
	};
}
