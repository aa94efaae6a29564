/**
 * Where a witness goes: the small server that holds a cluster's third votes. Advice, `init` and the studio all place it here.
 *
 * At a hoster it is a VPS with a public address. Where the voters span sites it is at a third one, as a peer of their VPN, over
 * each site's own internet line, or with a line to each. In one room it is plugged into a switch.
 */
import {uniq} from 'es-toolkit/array';
import {groupBy} from '../../core/group-by.ts';
import {parseLengthKm} from '../../core/units.ts';
import type {CableSpec, DesignSpec, InterfaceSpec} from '../design/design.types.ts';
import {providerKind} from '../design/presets/providers.ts';
import {overlaps} from '../network/subnet.ts';
import {nextAddress, routedAddress} from './addresses.ts';
import {withControllersAsServers, listingControllers} from './arrays.ts';
import {removeCable, writeLine} from './cables.ts';
import {type WrittenEnd, interfaceAt, type WrittenPlug, writtenPlugsBeneath} from './plugs.ts';
import {joinsSites, longestRoute, siteOf} from './routes.ts';
import {
	applySetting,
	copyOf,
	deviceOfEnd,
	drop,
	entryOf,
	freeName,
	hostOf,
	isProvider,
	linesAt,
	writtenDevices,
	writtenNodes,
} from './spec.ts';
import {GIGABIT} from './speeds.ts';
import {addressBits} from '../../core/address-family.ts';

export type WitnessNeeds = {
	/** The networks over which the voters may reach the witness, the best first. Each lists the voters' interfaces or their overlay. */
	readonly networks: readonly (readonly WrittenEnd[])[];
	/** Whether the witness has to be on one of these networks. Otherwise any route will do. */
	readonly isBound?: boolean;
	/** Whether only the voters open connections, as to a QDevice, so that they may be behind NAT. */
	readonly worksBehindNat?: boolean;
	/** Whether every write waits for the witness, as for Gluster's arbiter. */
	readonly isInWritePath?: boolean;
	/** Whether a switch is lost in a failure that the witness has to survive. */
	readonly isLost?: (device: string) => boolean;
	/** The last part of its address in the voters' subnet. Default: the next free one. */
	readonly hostNumber?: number;
};

export type WitnessPlace = {
	readonly kind: 'vps' | 'internet' | 'vpn' | 'provider' | 'switch' | 'lines';
	/** The provider, the VPN or the switches that it is connected to. */
	readonly via: readonly string[];
	readonly site: string | undefined;
	/** Which of the networks it is on. */
	readonly ends: readonly WrittenEnd[];
	/** Its interface or overlay there. */
	readonly port: string;
	/** Whether its lines are in an active-backup bond. */
	readonly isBonded?: boolean;
	/** Whether the voters need a route to it, because their gateway address moves between the sites. */
	readonly needsRoutes?: boolean;
	/** Gives a server, which has no interfaces and lines, those of this place. Returns its address if it has several. */
	readonly connect: (draft: DesignSpec, name: string) => string | undefined;
};

/** A bond sees only the nearest link (Linux, Documentation/networking/bonding.rst, Link Monitoring). */
export const LINKS_MUST_DROP =
	'Use direct lines, so that the witness loses the link when a site loses power.';

/** A vote takes a few kilobits a second. Ceph's monitor also copies its store of some hundred megabytes when it joins. */
const WITNESS_LINE_RATE = '100Mbit';
/** Lines up to this length stay on the owner's premises, where nobody lays less than a gigabit. */
const PREMISES_KM_MAX = 1;

/** Returns `null` if no further server can be connected to any of the networks. */
export function placeWitness(written: DesignSpec, needs: WitnessNeeds): WitnessPlace | null {
	const spec = listingControllers(written);
	// The first kind of place that fits wins, on the best network that it fits.
	for (const placer of [atHoster, inVpn, overInternet, onNetwork]) {
		for (const ends of needs.networks) {
			const place = placer(spec, ends, needs);
			if (place !== null) {
				return place;
			}
		}
	}
	return null;
}

/** Adds the server `name` at its place, or moves it there. Returns its address if it has several. */
export function addWitness(
	draft: DesignSpec,
	name: string,
	{site, connect}: WitnessPlace,
): string | undefined {
	linesAt(draft, name).forEach(line => removeCable(draft, line.name));
	const server = (draft.servers[name] ??= copyOf({site, role: 'bystander', interfaces: {}}));
	server.interfaces = {};
	drop(server, 'routes');
	moveToSite(draft, name, site);
	return withControllersAsServers(draft, () => connect(draft, name));
}

/** Moves a server to a site, which is added if it is new. The server leaves its power feeds and shared risks, such as a rack, behind. */
export function moveToSite(draft: DesignSpec, name: string, site: string | undefined): void {
	const server = entryOf(draft.servers, name);
	if (site !== undefined) {
		(draft.sites ??= {})[site] ??= {};
	}
	if (site === undefined || site === server.site) {
		return;
	}
	server.site = site;
	drop(server, 'power');
	for (const risk of Object.values(draft.sharedRisks ?? {})) {
		risk.devices &&= risk.devices.filter(device => device !== name);
	}
}

/** A site of the design without nodes. */
export function siteWithoutNodes(spec: DesignSpec): string | undefined {
	const used = new Set(writtenNodes(spec).map(node => siteOf(spec, node)));
	return Object.keys(spec.sites ?? {}).find(site => !used.has(site));
}

export const thirdSite = (spec: DesignSpec): string =>
	siteWithoutNodes(spec) ?? freeName('third-site', Object.keys(spec.sites ?? {}));

const sitesOf = (spec: DesignSpec, ends: readonly WrittenEnd[]) =>
	uniq(ends.map(({device}) => siteOf(spec, device)));

/** The voters' own site, or a third one if they have several. */
function siteBeside(spec: DesignSpec, ends: readonly WrittenEnd[]): string | undefined {
	const sites = sitesOf(spec, ends);
	return sites.length > 1 ? thirdSite(spec) : sites[0];
}

const isRouted = (spec: DesignSpec, name: string): boolean =>
	isProvider(spec, name) && providerKind(entryOf(spec.providers, name)) === 'routed';

function addPublicPort(draft: DesignSpec, name: string, provider: string): void {
	entryOf(draft.servers, name).interfaces = {eth0: routedAddress(draft)};
	writeLine(draft, {ends: [`${name}.eth0`, provider], settings: {}});
}

/** A VPS, where a provider routes to every voter. One that is on the storage network stays near the copies. */
function atHoster(
	spec: DesignSpec,
	ends: readonly WrittenEnd[],
	{isBound = false}: WitnessNeeds,
): WitnessPlace | null {
	const providers = ends.map(end =>
		interfaceAt(spec, end)?.gateway === undefined
			? undefined
			: writtenPlugsBeneath(spec, end)[0]?.far,
	);
	const [provider = ''] = providers;
	if (!providers.every(candidate => candidate === provider) || !isRouted(spec, provider)) {
		return null;
	}
	const place = publicPlace(spec, ends, provider);
	return isBound ? {...place, kind: 'provider', site: siteBeside(spec, ends)} : place;
}

const publicPlace = (
	spec: DesignSpec,
	ends: readonly WrittenEnd[],
	provider: string,
): WitnessPlace => ({
	kind: 'vps',
	via: [provider],
	site: thirdSite(spec),
	ends,
	port: 'eth0',
	connect(draft, name) {
		addPublicPort(draft, name, provider);
		return undefined;
	},
});

/** A VPS, where each of several sites has its own line to the internet. */
function overInternet(
	spec: DesignSpec,
	ends: readonly WrittenEnd[],
	{worksBehindNat}: WitnessNeeds,
): WitnessPlace | null {
	const [provider, ...others] = ends.map(end => {
		const {gateway} = interfaceAt(spec, end) ?? {};
		const isRouter = (device: string): boolean =>
			Object.values(spec.servers[device]?.interfaces ?? {}).some(
				({address}) => address?.split('/')[0] === gateway,
			);
		const ways = [
			end.device,
			...reachedFrom(spec, writtenPlugsBeneath(spec, end)),
			...Object.keys(spec.servers).filter(isRouter),
			...holdersOf(spec, gateway),
		].filter(device => siteOf(spec, device) === siteOf(spec, end.device));
		return gateway === undefined ? undefined : routedProvider(spec, ways);
	});
	const fits = worksBehindNat === true && sitesOf(spec, ends).length > 1;
	return fits && provider !== undefined && others.every(other => other === provider)
		? {...publicPlace(spec, ends, provider), kind: 'internet'}
		: null;
}

/** The routers that share this gateway address. */
const holdersOf = ({addresses = {}}: DesignSpec, gateway: string | undefined): readonly string[] =>
	Object.values(addresses)
		.filter(({address}) => hostOf(address) === gateway)
		.flatMap(({holders}) => Object.keys(holders));

/** Returns the address of the router at a voter's own site, if its gateway address may be with another. */
function ownRouter(spec: DesignSpec, end: WrittenEnd): string | undefined {
	const {address = '', gateway} = interfaceAt(spec, end) ?? {};
	return holdersOf(spec, gateway)
		.filter(router => siteOf(spec, router) === siteOf(spec, end.device))
		.flatMap(router => Object.values(entryOf(spec.servers, router).interfaces))
		.find(port => overlaps(port.address ?? '', address))
		?.address?.split('/')[0];
}

const hostRoute = (address: string): string => `${hostOf(address)}/${addressBits(address)}`;

/** One more peer of a VPN that joins the voters themselves, or the routers of their sites. */
function inVpn(
	spec: DesignSpec,
	ends: readonly WrittenEnd[],
	{isBound, isInWritePath}: WitnessNeeds,
): WitnessPlace | null {
	const {overlays = {}} = spec;
	const spansSites = sitesOf(spec, ends).length > 1;
	for (const [vpn, overlay] of Object.entries(overlays)) {
		const addresses = {...overlay.addresses};
		const peers = Object.keys(addresses);
		const isVotersOwnVpn = ends.every(({port}) => port === vpn) && (isBound === true || spansSites);
		const routes = spansSites && isInWritePath !== true ? routesTo(spec, ends, addresses) : null;
		const provider = routedProvider(spec, isVotersOwnVpn ? writtenDevices(spec) : peers);
		if (!('members' in overlay) || provider === undefined || (!isVotersOwnVpn && routes === null)) {
			continue;
		}
		// The witness takes a voter's packets only from the router that it answers through.
		const needingRoute = ends.filter(end => ownRouter(spec, end) !== undefined);
		const connect: WitnessPlace['connect'] = (draft, name) => {
			const address = addresses[name] ?? nextAddress(draft, Object.values(addresses).at(-1) ?? '');
			addPublicPort(draft, name, provider);
			applySetting(draft, {path: ['servers', name, 'routes'], value: routes ?? undefined});
			needingRoute.forEach(end =>
				applySetting(draft, {
					path: ['servers', end.device, 'routes', hostRoute(address)],
					value: ownRouter(spec, end),
				}),
			);
			Object.assign(entryOf(draft.overlays, vpn), {
				members: uniq([...overlay.members, name]),
				addresses: {...addresses, [name]: address},
				...(overlay.underlay !== undefined && {
					underlay: {...byServer(overlay.underlay, peers), [name]: 'eth0'},
				}),
			});
			return address;
		};
		return {
			kind: 'vpn',
			via: [vpn],
			site: siteBeside(spec, ends),
			ends,
			port: vpn,
			needsRoutes: needingRoute.length > 0,
			connect,
		};
	}
	return null;
}

/** The first by name of the routed providers that these devices have a line to. */
const routedProvider = (spec: DesignSpec, devices: readonly string[]): string | undefined =>
	Object.values(spec.uplinks ?? {})
		.filter(({from, to}) => isRouted(spec, to) && devices.includes(deviceOfEnd(from)))
		.map(({to}) => to)
		.sort()[0];

const byServer = (over: string | Record<string, string>, servers: readonly string[]) =>
	typeof over === 'string' ? Object.fromEntries(servers.map(server => [server, over])) : over;

/** A route to each voter through the VPN's router at its site, or `null` if one of them has none. */
function routesTo(
	spec: DesignSpec,
	ends: readonly WrittenEnd[],
	peers: Readonly<Record<string, string>>,
): Record<string, string> | null {
	const routers = Object.entries(peers).filter(([peer]) => !writtenNodes(spec).includes(peer));
	const routes = ends.flatMap(end => {
		const {address, gateway} = interfaceAt(spec, end) ?? {};
		const [, hop] = routers.find(([peer]) => siteOf(spec, peer) === siteOf(spec, end.device)) ?? [];
		return address === undefined || gateway === undefined || hop === undefined
			? []
			: [[hostRoute(address), hop] as const];
	});
	return routes.length === ends.length ? Object.fromEntries(routes) : null;
}

/** A server on the voters' own switches, or in their private network at a provider. */
function onNetwork(
	spec: DesignSpec,
	ends: readonly WrittenEnd[],
	needs: WitnessNeeds,
): WitnessPlace | null {
	const plugs = ends
		.flatMap(end => writtenPlugsBeneath(spec, end))
		.filter(({far}) => !Object.hasOwn(spec.servers, deviceOfEnd(far)) && !isRouted(spec, far));
	const spansSites = sitesOf(spec, ends).length > 1;
	if (new Set(plugs.map(({device}) => siteOf(spec, device))).size < (spansSites ? 2 : 1)) {
		return null;
	}
	const {kind, site, legs} = spansSites
		? atThirdSite(spec, plugs, needs)
		: {kind: 'switch' as const, site: siteBeside(spec, ends), legs: inOneRoom(plugs, needs)};
	const via = legs.map(({far}) => far);
	const isAtProvider = via.some(far => isProvider(spec, far));
	const {addressed, isBonded} = portsOf(legs);
	const [port = ''] = Object.keys(addressed);
	const connect: WitnessPlace['connect'] = (draft, name) =>
		connectLegs(draft, name, {legs, ends, hostNumber: needs.hostNumber});
	return {kind: isAtProvider ? 'provider' : kind, via, site, ends, port, isBonded, connect};
}

/** One line of the witness. It is like a voter's plug, and has the settings of its own cable. */
type Leg = WrittenPlug & {readonly settings: Partial<CableSpec>};

/** A cable carries the voter's VLAN as the voter's own cable does. */
function legLike(plug: WrittenPlug, settings: Partial<CableSpec>): Leg {
	const {vlans, mtu} = plug.cable;
	const isUntagged = plug.tag === undefined && vlans?.untagged !== undefined;
	return {
		...plug,
		settings: {...settings, mtu, vlans: isUntagged ? {untagged: vlans.untagged} : vlans},
	};
}

/** One cable to a switch that survives all the failures, or else one to each of two switches. */
function inOneRoom(
	plugs: readonly WrittenPlug[],
	{isLost, isInWritePath}: WitnessNeeds,
): readonly Leg[] {
	const safe = plugs.findLast(({far}) => isLost?.(far) !== true);
	const chosen =
		safe === undefined
			? [...groupBy(plugs, ({far}) => far).values()].map(([first]) => first)
			: [safe];
	return chosen
		.slice(-2)
		.map(plug => legLike(plug, {rate: isInWritePath === true ? plug.cable.rate : GIGABIT}));
}

/** The witness joins what already connects the sites: a provider's network, or a switch at a third site. Otherwise it gets a line to each. */
function atThirdSite(
	spec: DesignSpec,
	plugs: readonly WrittenPlug[],
	{isInWritePath}: WitnessNeeds,
) {
	const bySite = [...groupBy(plugs, ({device}) => siteOf(spec, device))].slice(0, 2);
	const reached = bySite.map(([, sitePlugs]) => reachedFrom(spec, sitePlugs));
	const sites = plugs.map(({device}) => siteOf(spec, device));
	const [like] = plugs as [WrittenPlug, ...WrittenPlug[]];
	const shared = writtenDevices(spec)
		.filter(device => reached.every(devices => devices.has(device)))
		.sort();
	const provider = shared.find(device => isProvider(spec, device));
	const thirdSwitch = shared.find(device => ![undefined, ...sites].includes(siteOf(spec, device)));
	if (thirdSwitch !== undefined) {
		const legs = [legLike({...like, far: thirdSwitch}, {rate: GIGABIT})];
		return {kind: 'switch' as const, site: siteOf(spec, thirdSwitch), legs};
	}
	if (provider !== undefined) {
		// A provider's network carries the frames of a switch's trunk, on which only the default VLAN is untagged.
		const {untagged = 1} = like.cable.vlans ?? {};
		const tag = like.tag ?? (untagged === 1 ? undefined : untagged);
		const legs = [{...like, far: provider, tag, settings: {}}];
		return {kind: 'provider' as const, site: thirdSite(spec), legs};
	}
	const between = Object.values(spec.cables ?? {}).filter(({ends}) => joinsSites(spec, ends));
	const {oneWayDelay, length} = longestRoute(between);
	const isNear = (parseLengthKm(length ?? '') ?? Infinity) <= PREMISES_KM_MAX;
	const rate = isInWritePath === true || isNear ? GIGABIT : WITNESS_LINE_RATE;
	const legs = bySite.map(([, [plug]]) => legLike(plug, {rate, oneWayDelay, length}));
	return {kind: 'lines' as const, site: thirdSite(spec), legs};
}

/** The switches and switched providers that frames from these plugs can get to. */
function reachedFrom(spec: DesignSpec, plugs: readonly WrittenPlug[]): ReadonlySet<string> {
	const reached = new Set(plugs.map(({far}) => far));
	for (const device of reached) {
		linesAt(spec, device)
			.flatMap(({ends}) => ends.map(deviceOfEnd))
			.filter(far => !Object.hasOwn(spec.servers, far) && !isRouted(spec, far))
			.forEach(far => reached.add(far));
	}
	return reached;
}

/** Two legs in one subnet are bonded. Where each site has its own subnet, each leg has an address. */
function portsOf(legs: readonly Leg[]) {
	const nics = legs.map((_, index) => `eth${index}`);
	const isBonded =
		legs.length > 1 && legs.every(leg => overlaps(leg.address, legs[0]?.address ?? ''));
	const interfaces: Record<string, InterfaceSpec> = {
		...Object.fromEntries(legs.map(({mtu}, index) => [`eth${index}`, {mtu}])),
		...(isBonded && {bond0: {kind: 'bond', ports: nics, mode: 'active-backup'}}),
	};
	const addressed: Record<string, Leg> = {};
	for (const [index, leg] of (isBonded ? legs.slice(0, 1) : legs).entries()) {
		const lower = isBonded ? 'bond0' : `eth${index}`;
		const port = leg.tag === undefined ? lower : `${lower}.${leg.tag}`;
		interfaces[port] ??= {kind: 'vlan', of: lower, tag: leg.tag};
		addressed[port] = leg;
	}
	return {interfaces: copyOf(interfaces), addressed, isBonded};
}

type Wired = Pick<WitnessPlace, 'ends'> & {
	readonly legs: readonly Leg[];
	readonly hostNumber: number | undefined;
};

function connectLegs(
	draft: DesignSpec,
	name: string,
	{legs, ends, hostNumber}: Wired,
): string | undefined {
	const {interfaces, addressed} = portsOf(legs);
	entryOf(draft.servers, name).interfaces = interfaces;
	const [firstAddress = '', secondAddress] = Object.entries(addressed).map(([port, leg], index) => {
		const address =
			hostNumber === undefined
				? nextAddress(draft, leg.address)
				: leg.address.replace(/\d+(?=\/)/, String(hostNumber));
		const gateway = index === 0 ? leg.gateway : undefined;
		Object.assign(entryOf(interfaces, port), copyOf({address, gateway}));
		return address;
	});
	legs.forEach(({far, settings}, index) =>
		writeLine(draft, {
			name: legs.length === 1 ? `${name}-lan` : `${name}-line${index + 1}`,
			ends: [`${name}.eth${index}`, far],
			settings: copyOf(settings),
		}),
	);
	if (secondAddress === undefined) {
		return undefined;
	}
	// The second site reaches the witness's first address over its own line, and not through the first site.
	entryOf(draft.servers, name).forwards = true;
	const [address = '', hop] = [firstAddress, secondAddress].map(hostOf);
	for (const {device} of ends.filter(end =>
		overlaps(interfaceAt(draft, end)?.address ?? '', secondAddress),
	)) {
		applySetting(draft, {path: ['servers', device, 'routes', hostRoute(address)], value: hop});
	}
	return address;
}
