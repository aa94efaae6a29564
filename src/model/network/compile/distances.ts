/**
 * Adds the distances between placed sites to the cables that cross them. The engines delay frames only on cables, and a
 * provider is one device, so each of its uplinks gets its site's share:
 *
 *   fsn1 ──share──┐
 *   nbg1 ──share── provider         share of one site + share of another ≥ the round trip between them
 *   hel1 ──share──┘
 *
 * The shares never make two sites closer than they are. They are exact for up to three sites, unless two sites have
 * several uplinks each: those of one site then seem as far apart as the sites. Providers that reach each other form one such star, in
 * which each has a share of its own at each site.
 */
import {sum} from 'es-toolkit/math';
import {groupBy} from '../../../core/group-by.ts';
import type {DeviceId, SiteId} from '../../../core/ids.ts';
import {maxOf, minOf} from '../../../core/lists.ts';
import {carrierOf, isSpanned, locationsOf, spanMsOf} from '../delays/crossings.ts';
import {distanceRange, lightMs} from '../delays/distance.ts';
import type {Carrier} from '../delays/table.ts';
import type {Cable, Device, Network} from '../network.types.ts';
import {deviceOf} from '../queries/lookup.ts';
import {isOnInternet, peersOf} from '../queries/peering.ts';

/** A cable between a placed site, which is one with a location, and a device that has no site or that has peers. */
type Spoke = {
	readonly cable: Cable;
	readonly site: SiteId;
	readonly carrier: Carrier;
	readonly hub: string;
};

export function withDistances(network: Network): Network {
	if (placedSites(network).size === 0) {
		return network;
	}
	const addedMs = new Map([...directMs(network), ...hubsOf(network).flatMap(sharesMs(network))]);
	const routes = siteRoutes(network);
	const cables = network.cables.map(cable => {
		const {guessedDistanceMs = 0} = network.delays.cables[cable.id] ?? {};
		const ms = addedMs.get(cable);
		return ms === undefined || isAccountedFor(network, cable, routes)
			? cable
			: lengthened(cable, ms - guessedDistanceMs);
	});
	return noFasterThanLight({...network, cables});
}

/** Whether stated lengths and delays already say how far this cable leads. */
function isAccountedFor(network: Network, cable: Cable, routes: readonly SiteRoute[]): boolean {
	const startingHere = routes.filter(
		({cables}) => cables[0] === cable && cables.every(({kind}) => kind === 'cable'),
	);
	return startingHere.length === 0
		? spanMsOf(network, cable) !== null
		: startingHere.every(({cables}) => isSpanned(network, {cables, carrier: 'cable'}));
}

/** Lengthens the first cable of each route that is faster than light. Sites with few cables go first, so that their own traffic suffers least. */
function noFasterThanLight(network: Network): Network {
	const addedMs = new Map<Cable | undefined, number>();
	const bySite = [...groupBy(siteRoutes(network), ({sites: [from]}) => from).values()];
	for (const {sites, cables} of bySite.toSorted((a, b) => a.length - b.length).flat()) {
		const locations = locationsOf(network, sites);
		const hasMs = sum(cables.map(cable => roundTripMsOf(cable) + (addedMs.get(cable) ?? 0)));
		const missingMs = locations === null ? 0 : lightMs(...locations) - hasMs;
		if (missingMs > 0) {
			addedMs.set(cables[0], (addedMs.get(cables[0]) ?? 0) + missingMs);
		}
	}
	const cables = network.cables.map(cable =>
		addedMs.has(cable) ? lengthened(cable, addedMs.get(cable) ?? 0) : cable,
	);
	return {...network, cables};
}

function lengthened(cable: Cable, roundTripMs: number): Cable {
	const {aToB, bToA} = cable.impairment;
	const longer = (way: typeof aToB): typeof aToB => ({
		...way,
		oneWayDelayMs: Number((way.oneWayDelayMs + roundTripMs / 2).toFixed(4)),
	});
	return {...cable, impairment: {aToB: longer(aToB), bToA: longer(bToA)}};
}

const endsOf = (network: Network, {a, b}: Cable) =>
	[deviceOf(network, a.device), deviceOf(network, b.device)] as const;

function typicalMs(network: Network, sites: readonly [SiteId, SiteId], carrier: Carrier): number {
	const locations =
		sites[0] === sites[1] && carrier !== 'internet' ? null : locationsOf(network, sites);
	return locations === null ? 0 : distanceRange(...locations, carrier).typicalMs;
}

/** The cables whose two ends are in different placed sites. */
function directMs(network: Network): readonly (readonly [Cable, number])[] {
	return network.cables.flatMap(cable => {
		const [a, b] = endsOf(network, cable);
		const ms =
			a.site &&
			b.site &&
			a.site !== b.site &&
			typicalMs(network, [a.site, b.site], carrierOf(cable, b));
		return typeof ms === 'number' && ms > 0 ? [[cable, ms] as const] : [];
	});
}

/** Lists the spokes from placed sites to each provider, and to the owner's own devices that have no site. */
function hubsOf(network: Network): readonly (readonly Spoke[])[] {
	const placed = placedSites(network);
	const spokes = network.cables.flatMap((cable): readonly Spoke[] => {
		const [a, b] = endsOf(network, cable);
		const site = a.site ?? b.site;
		const leavesSite = a.site === null || b.site === null || peersOf(network, b.id).length > 0;
		const hub = cable.kind === 'uplink' ? b.id : '';
		return site !== null && placed.has(site) && leavesSite
			? [{cable, site, hub, carrier: carrierOf(cable, b)}]
			: [];
	});
	const starOf = ({cable, hub}: Spoke) =>
		isOnInternet(deviceOf(network, cable.b.device)) ? null : hub;
	return [...groupBy(spokes, starOf).values()];
}

const sharesMs =
	(network: Network) =>
	(spokes: readonly Spoke[]): readonly (readonly [Cable, number])[] => {
		const sites = [...groupBy(spokes, ({site, hub}) => `${site} ${hub}`).values()];
		const shares = starShares(sites, ([a], [b]) =>
			a === b ? 0 : typicalMs(network, [a.site, b.site], a.hub === b.hub ? a.carrier : 'internet'),
		);
		return sites.length < 2
			? []
			: sites.flatMap(site => site.map(({cable}) => [cable, shares.get(site) ?? 0] as const));
	};

/** The spokes from one site to one hub. */
type SiteSpokes = readonly [Spoke, ...Spoke[]];

/** Whether a site's share also delays traffic within the site. */
const isShared = (site: SiteSpokes): boolean => site.length > 1;

/** Returns each site's share of the round trips, as the picture at the top of this file defines it. */
function starShares(
	sites: readonly SiteSpokes[],
	betweenMs: (a: SiteSpokes, b: SiteSpokes) => number,
): ReadonlyMap<SiteSpokes, number> {
	const others = (site: SiteSpokes) => sites.filter(other => other !== site);
	const widestMs = (among: readonly SiteSpokes[]): number =>
		maxOf(among.flatMap(a => among.map(b => betweenMs(a, b))));
	// What a site adds to the way between two others is its exact share among three sites.
	const detourMs = (site: SiteSpokes): number =>
		minOf(
			others(site).flatMap(a =>
				others(site)
					.filter(b => b !== a)
					.map(b => (betweenMs(site, a) + betweenMs(site, b) - betweenMs(a, b)) / 2),
			),
		);
	const startMs = (site: SiteSpokes): number => {
		if (isShared(site)) {
			return widestMs(sites.filter(isShared)) / 2;
		}
		return sites.length > 2 ? Math.max(0, detourMs(site)) : widestMs(sites) / 2;
	};
	const shares = new Map(sites.map(site => [site, startMs(site)]));
	// Each site in turn takes what the others leave uncovered, and those with one spoke go first.
	for (const site of sites.toSorted((a, b) => Number(isShared(a)) - Number(isShared(b)))) {
		const uncoveredMs = others(site).map(
			other => betweenMs(site, other) - (shares.get(other) ?? 0),
		);
		shares.set(site, Math.max(0, ...uncoveredMs));
	}
	return shares;
}

type SiteRoute = {
	readonly sites: readonly [from: SiteId, to: SiteId];
	readonly cables: readonly Cable[];
};

export const roundTripMsOf = ({impairment: {aToB, bToA}}: Cable): number =>
	aToB.oneWayDelayMs + bToA.oneWayDelayMs;

/** Finds the fastest routes between placed sites through devices without a place: one for each pair of a leaving and an entering cable. */
function siteRoutes(network: Network): readonly SiteRoute[] {
	const placed = placedSites(network);
	const placeOf = ({site}: Device): SiteId | null =>
		site !== null && placed.has(site) ? site : null;
	const hops = network.cables.flatMap(cable => {
		const [a, b] = endsOf(network, cable);
		return [
			{cable, from: a, to: b},
			{cable, from: b, to: a},
		];
	});
	const leaving = groupBy(hops, ({from}) => from.id);
	const totalMs = ({cables}: Pick<SiteRoute, 'cables'>): number => sum(cables.map(roundTripMsOf));
	return hops.flatMap(first => {
		const home = placeOf(first.from);
		const routes: SiteRoute[] = [];
		const seen = new Set<DeviceId>();
		const open = [{to: first.to, cables: [first.cable]}];
		for (let next = open.pop(); home !== null && next !== undefined; next = open.pop()) {
			const {to, cables} = next;
			const site = placeOf(to);
			if (site !== null && site !== home) {
				routes.push({sites: [home, site], cables});
			} else if (site === null && !seen.has(to.id) && (to.kind !== 'server' || to.forwards)) {
				seen.add(to.id);
				const onward = [to.id, ...peersOf(network, to.id)].flatMap(id => leaving.get(id) ?? []);
				open.push(...onward.map(hop => ({to: hop.to, cables: [...cables, hop.cable]})));
				open.sort((a, b) => totalMs(b) - totalMs(a));
			}
		}
		return routes;
	});
}

const placedSites = ({sites}: Network): ReadonlySet<SiteId> =>
	new Set(sites.flatMap(({id, location}) => (location === null ? [] : id)));
