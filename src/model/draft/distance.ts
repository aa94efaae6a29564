/**
 * Where the sites are, and what the lines between and within them are made of. No delay is invented: what is not answered stays unknown.
 * A cable's "route" is its length and medium. `line1` is the first cable between the two rooms or sites.
 */
import {uniq} from 'es-toolkit/array';
import {parseLengthKm} from '../../core/units.ts';
import type {CableRoute} from '../edit/routes.ts';
import {distanceKmOf} from '../network/places/distances.ts';
import {type Answers, TOGETHER} from './answers.types.ts';
import {publicProviderOf} from './hosters.ts';
import type {Notes} from './import-notes.ts';
import {type DraftMachine, isTunnelOnly, nodeNames, spansHosters} from './machines.ts';
import type {DraftWiring} from './wiring.types.ts';

/** The longest copper cable that Ethernet allows (IEEE 802.3). It adds a microsecond. */
const BETWEEN_ROOMS = '100m';

/** Without a tunnel on the nodes, a VPN that the design does not describe joins the sites. */
const BRIDGED_VPN = {
	name: 'site-vpn',
	provider: {
		title: 'A VPN over the internet',
		preset: 'internet',
		kind: 'switched',
		multicast: true,
		encrypted: true,
	},
	text: 'Which VPN joins the two sites, and how fast are their lines? An encrypted bridge at 1Gbit, without a delay of its own, is assumed.',
} as const;

const INTERNET = {
	name: 'internet',
	provider: {preset: 'internet'},
	text: 'How fast are the two sites’ lines to the internet? 1Gbit is assumed.',
} as const;

/** Returns `places` if it is a length. A shell makes two entries of `300 m`. */
export function lengthBetweenRooms({places = []}: Partial<Answers>): string | undefined {
	const length = places.join(' ');
	return (parseLengthKm(length) ?? 0) > 0 ? length : undefined;
}

/** Returns the route of a cable between the two rooms or sites. Between sites, their places give it. */
export function trunkRoute(answers: Answers): CableRoute {
	const {where, medium = 'ethernet'} = answers;
	if (where !== 'rooms') {
		return {};
	}
	return {
		length: lengthBetweenRooms(answers) ?? BETWEEN_ROOMS,
		...(medium !== 'ethernet' && medium !== 'usb' && {medium}),
	};
}

/** Returns the route of a server's own cables. In one room, the last node is the one without an Ethernet cable. */
export function plugRoute({name, kind}: DraftMachine, answers: Answers): CableRoute {
	const {where, medium = 'ethernet'} = answers;
	const usesMedium =
		medium === 'usb' ? kind === 'node' : where === 'room' && name === nodeNames(answers).at(-1);
	return usesMedium && medium !== 'ethernet' ? {medium} : {};
}

/** Returns the places of the sites or the rented nodes. Where only distances are given, they count from a first one without a place. */
export function sitePlaces({where, places = []}: Partial<Answers>): readonly (string | null)[] {
	if (where === 'rooms') {
		return [];
	}
	if (places.length === 1 && places[0] === TOGETHER) {
		return [null];
	}
	const hasOnlyDistances = places.length > 0 && places.every(place => distanceKmOf(place) !== null);
	return hasOnlyDistances ? [null, ...places] : places;
}

const siteWith = (place: string | null) => (place === null ? {} : {place});

/** Gives the two sites their places, and asks for the distance between two rooms. */
export function withPlaces(wiring: DraftWiring, answers: Answers, notes: Notes): DraftWiring {
	if (answers.where === 'rooms' && lengthBetweenRooms(answers) === undefined) {
		const text = `How long are the cables between the rooms? ${BETWEEN_ROOMS} is assumed.`;
		notes.questions.push({weight: 1, text, path: ['cables', 'line1']});
	}
	const placed = sitePlaces(answers).map(
		(place, index) => [`site${index + 1}`, siteWith(place)] as const,
	);
	return {...wiring, sites: {...wiring.sites, ...Object.fromEntries(placed)}};
}

/** Replaces the cable between two sites by a line from each into the internet, if that is what joins them. */
export function withAccessLines(wiring: DraftWiring, answers: Answers, notes: Notes): DraftWiring {
	const {line = 'own'} = answers;
	const {line1: trunk, ...cables} = wiring.cables ?? {};
	if (line === 'own' || trunk === undefined) {
		return wiring;
	}
	const {name, provider, text} = isTunnelOnly(answers) ? INTERNET : BRIDGED_VPN;
	notes.questions.push({weight: 2, text, path: ['providers', name]});
	const uplinks = trunk.ends.map(
		(from, index) => [`site${index + 1}-line`, {from, to: name, medium: line}] as const,
	);
	return {
		...wiring,
		cables,
		providers: {...wiring.providers, [name]: {...provider}},
		uplinks: {...wiring.uplinks, ...Object.fromEntries(uplinks)},
		...(isTunnelOnly(answers) && {access: {network: 'vmbr0', users: [name]}}),
	};
}

/** Puts rented nodes into a site for each of their places and hosters. The last place holds for the remaining nodes. */
export function withRentedSites(wiring: DraftWiring, answers: Answers): DraftWiring {
	const places = sitePlaces(answers);
	const placeOf = (index: number) => places[Math.min(index, places.length - 1)] ?? null;
	const nodes = nodeNames(answers);
	const keys = nodes.map(
		(name, index) => `${publicProviderOf({name}, answers)} ${placeOf(index) ?? ''}`,
	);
	const siteOf = (index: number): string => `site${uniq(keys).indexOf(keys[index] ?? '') + 1}`;
	const servers = Object.entries(wiring.servers).map(([name, server]) => {
		// The storage box stands beside the first node. Nobody was asked where a QDevice or a backup server is.
		const index = name === 'san' ? 0 : nodes.indexOf(name);
		return [name, index === -1 ? server : {site: siteOf(index), ...server}] as const;
	});
	const sites = Object.fromEntries(
		nodes.map((_, index) => [siteOf(index), siteWith(placeOf(index))]),
	);
	return places.length === 0 && !spansHosters(answers)
		? wiring
		: {sites, ...wiring, servers: Object.fromEntries(servers)};
}
