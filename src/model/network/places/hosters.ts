/**
 * The locations of hosters, by the codes that their order forms use. The codes are those of Hetzner Cloud's list of locations,
 * OVHcloud's API (`common.RegionEnum`), Scaleway's network information and DigitalOcean's list of data centres. The coordinates
 * are those of the town in GeoNames, so a campus is a few kilometres from its point.
 */
import type {Location} from '../network.types.ts';

type HosterLocation = {
	/** The code that the hoster uses, and that a misspelt one is corrected to. */
	readonly code: string;
	/** Every spelling of it, in lower case, with those of its halls and zones. */
	readonly spellings: RegExp;
	readonly hoster: string;
	readonly town: string;
	readonly location: Location;
};

type Row = readonly [
	code: string,
	town: string,
	country: string,
	latitude: number,
	longitude: number,
	campus?: 'campus',
];

const HETZNER: readonly Row[] = [
	['fsn1', 'Falkenstein', 'Germany', 50.48, 12.37, 'campus'],
	['nbg1', 'Nuremberg', 'Germany', 49.45, 11.08, 'campus'],
	['hel1', 'Helsinki', 'Finland', 60.4, 25.03, 'campus'], // The campus is in Tuusula.
	['ash', 'Ashburn', 'United States', 39.04, -77.49],
	['hil', 'Hillsboro', 'United States', 45.52, -122.99],
	['sin', 'Singapore', 'Singapore', 1.29, 103.85],
];

const OVH: readonly Row[] = [
	['gra', 'Gravelines', 'France', 50.99, 2.13, 'campus'],
	['rbx', 'Roubaix', 'France', 50.69, 3.17, 'campus'],
	['sbg', 'Strasbourg', 'France', 48.58, 7.75, 'campus'],
	['lim', 'Limburg', 'Germany', 50.38, 8.05, 'campus'],
	['eri', 'Erith', 'United Kingdom', 51.48, 0.17, 'campus'],
	['bhs', 'Beauharnois', 'Canada', 45.31, -73.87, 'campus'],
	['vin', 'Vint Hill', 'United States', 38.75, -77.67, 'campus'],
	['hil', 'Hillsboro', 'United States', 45.52, -122.99],
	['par', 'Paris', 'France', 48.85, 2.35],
	['mil', 'Milan', 'Italy', 45.46, 9.19],
	['waw', 'Warsaw', 'Poland', 52.23, 21.01],
	['tor', 'Toronto', 'Canada', 43.71, -79.4],
	['sgp', 'Singapore', 'Singapore', 1.29, 103.85],
	['syd', 'Sydney', 'Australia', -33.87, 151.21],
	['mum', 'Mumbai', 'India', 19.07, 72.88],
];

/** The zones of one region are data centres in different suburbs. */
const SCALEWAY: readonly Row[] = [
	['fr-par', 'Paris', 'France', 48.85, 2.35],
	['nl-ams', 'Amsterdam', 'Netherlands', 52.37, 4.89],
	['pl-waw', 'Warsaw', 'Poland', 52.23, 21.01],
];

const DIGITALOCEAN: readonly Row[] = [
	['nyc', 'New York', 'United States', 40.71, -74.01],
	['sfo', 'San Francisco', 'United States', 37.77, -122.42],
	['atl', 'Atlanta', 'United States', 33.75, -84.39],
	['tor', 'Toronto', 'Canada', 43.71, -79.4],
	['ams', 'Amsterdam', 'Netherlands', 52.37, 4.89],
	['fra', 'Frankfurt', 'Germany', 50.12, 8.68],
	['lon', 'London', 'United Kingdom', 51.51, -0.13],
	['blr', 'Bangalore', 'India', 12.97, 77.59],
	['sgp', 'Singapore', 'Singapore', 1.29, 103.85],
	['syd', 'Sydney', 'Australia', -33.87, 151.21],
];

/** Where two hosters share a code, they mean the same city. */
const LOCATIONS: readonly HosterLocation[] = [
	...locationsOf('hetzner', HETZNER, code => String.raw`${code}(-dc\d+)?`),
	...locationsOf('ovh', OVH, code => String.raw`([a-z]{2}-[a-z]+-)?${code}(-?\d+|-[a-c])?`),
	...locationsOf('scaleway', SCALEWAY, code => String.raw`(${code}|${code.slice(3)})(-?\d)?`),
	...locationsOf('digitalocean', DIGITALOCEAN, code => String.raw`${code}\d?`),
];

function locationsOf(
	hoster: string,
	rows: readonly Row[],
	spellingsOf: (code: string) => string,
): readonly HosterLocation[] {
	return rows.map(([code, town, country, latitude, longitude, campus]) => ({
		code,
		spellings: new RegExp(`^${spellingsOf(code)}$`),
		hoster,
		town,
		location: {
			title: `${town} (${code})`,
			name: town === country ? town : `${town}, ${country}`,
			latitude,
			longitude,
			isExact: campus !== undefined,
		},
	}));
}

/** Finds a code such as `fsn1`, `FSN1-DC14`, `GRA11`, `eu-west-rbx` or `fr-par-2`. The hoster's name may stand before it, or before its town. */
export function hosterLocation(place: string): Location | null {
	const [, hoster, code = ''] =
		/^(?:(hetzner|ovh|scaleway|digitalocean)(?: ?cloud)?[ ,:/-]+)?(.*)$/s.exec(
			place.trim().toLowerCase(),
		) ?? [];
	const found = LOCATIONS.find(location =>
		hoster === undefined
			? location.spellings.test(code)
			: hoster === location.hoster &&
				(location.spellings.test(code) || code === location.town.toLowerCase()),
	);
	return found?.location ?? null;
}

/** The codes that are worth a suggestion. Any short word is near one of the others, which have three letters. */
export const LONG_CODES: readonly string[] = LOCATIONS.map(({code}) => code).filter(code =>
	/[\d-]/.test(code),
);

/** Whether a hoster has a campus at this town. Among small towns of one name, that is the one where people run servers. */
export const hasCampus = ({
	latitude,
	longitude,
}: Pick<Location, 'latitude' | 'longitude'>): boolean =>
	LOCATIONS.some(
		({location}) =>
			location.isExact && location.latitude === latitude && location.longitude === longitude,
	);
