/** Reads a design's pings, and finds the paths that each one stands for. */
import {uniq} from 'es-toolkit/array';
import type {DocumentPath} from '../../../core/places.ts';
import {listed} from '../../../core/text.ts';
import {addedUp} from '../delays/add-up-pings.ts';
import {contradictionOf} from '../delays/contradiction.ts';
import {crossingsOn, hopsOf} from '../delays/crossings.ts';
import type {Ping, PingSetAside} from '../delays/delays.types.ts';
import {crossedBy, pathsBetween, pingedPath, serversIn} from '../delays/ping-paths.ts';
import {makeUpOf, peculiaritiesOf, pingOn} from '../delays/pinged.ts';
import type {Network, PortRef} from '../network.types.ts';
import {hasPort, portOf, serversOf} from '../queries/lookup.ts';
import type {Path} from '../queries/path.types.ts';
import {subnetOf} from '../subnet.ts';
import {isKnown, reportMistake, type Compilation} from './compilation.ts';
import {compilePingFigures, type PingSpec} from './ping-figures.ts';
import {withPingedDelays} from './pinged-delays.ts';

type Entry = {readonly spec: PingSpec; readonly path: DocumentPath};

/** Returns the network with its pings, and with the delays, jitter and loss that they show. */
export function withCompiledPings(compilation: Compilation, network: Network): Network {
	const compiled = (compilation.spec.pings ?? []).flatMap((spec, index) => {
		const result = compilePing(compilation, network, {spec, path: ['pings', index]});
		return result === null ? [] : [{...result, index}];
	});
	if (compiled.length === 0) {
		return network;
	}
	const valid = withRunsAddedUp(compiled.filter(({objection}) => objection === null));
	const pingsSetAside = compiled.flatMap(({ping, index, objection}) =>
		objection === null ? [] : [{...ping, index, ...objection}],
	);
	const unfitted = {...network, delays: {...network.delays, pingsSetAside}};
	const pinged = fittedTo(unfitted, valid);
	// Only a ping with enough replies bounds its p99.
	const long = valid.filter(({ping}) => ping.p99MsMax !== null);
	if (long.length === valid.length) {
		return pinged;
	}
	const {cables, overlays, delays} = fittedTo(unfitted, long);
	const withoutShortPings = {
		pings: delays.pings,
		impairments: Object.fromEntries(cables.map(({id, impairment}) => [id, impairment])),
		tunnels: Object.fromEntries(
			overlays.map(({id, addedRttMs, relayDelayMs}) => [id, {addedRttMs, relayDelayMs}]),
		),
	};
	return {...pinged, delays: {...pinged.delays, withoutShortPings}};
}

function fittedTo(network: Network, entries: readonly Compiled[]): Network {
	const pinged = {...network, delays: {...network.delays, pings: entries.map(({ping}) => ping)}};
	return withPingedDelays(
		pinged,
		entries.map(({ping, paths}) => ({
			ping,
			paths: paths.filter(path => pingOn(pinged, path) === ping),
		})),
	);
}

type Compiled = NonNullable<ReturnType<typeof compilePing>>;

/** Joins each entry that has `addsUp` with the last earlier one of its ends and cables. */
function withRunsAddedUp(entries: readonly Compiled[]): readonly Compiled[] {
	const series: [Compiled, ...Compiled[]][] = [];
	const latest = new Map<string, Compiled[]>();
	for (const entry of entries) {
		const key = JSON.stringify([entry.ping.between.toSorted(), entry.ping.cables.toSorted()]);
		const earlier = entry.addsUp ? latest.get(key) : undefined;
		if (earlier === undefined) {
			const runs: [Compiled] = [entry];
			series.push(runs);
			latest.set(key, runs);
		} else {
			earlier.push(entry);
		}
	}
	return series.map(runs => {
		const [first] = runs;
		return runs.length === 1
			? first
			: {...first, ping: {...first.ping, ...addedUp(runs.map(({ping}) => ping))}};
	});
}

/** Returns a ping, the paths that it stands for, and any `objection` for which it is set aside. Returns `null` after a mistake in the entry. */
function compilePing(compilation: Compilation, network: Network, entry: Entry) {
	const figures = compilePingFigures(compilation, entry);
	const measured = reportedPath(compilation, network, entry);
	if (figures === null || measured === undefined) {
		return null;
	}
	const sites = [measured.from.site, measured.to.site] as const;
	const isOfSites =
		namesSites(network, entry.spec) || (!sites.includes(null) && sites[0] !== sites[1]);
	const ends = isOfSites ? sites.filter(site => site !== null) : [measured.from.id, measured.to.id];
	const makeUps = [measured.there, measured.back].map(path => makeUpOf(network, path));
	const isEquivalent = (path: Path): boolean =>
		(areOnOneNetwork(network, path.fromPort, measured.there.fromPort) &&
			makeUps.includes(makeUpOf(network, path))) ||
		extendsTunnel(network, measured.there, path);
	const inSites = sites.map(site => serversIn(network, site));
	const others = isOfSites ? pathsBetween(network, inSites, isEquivalent) : [];
	const stoodFor = [
		measured,
		...others.filter(({from, to}) => from !== measured.from || to !== measured.to),
	];
	const hops = stoodFor.flatMap(({there, back}) =>
		[there, back].flatMap(path => hopsOf(network, path)),
	);
	const cables = uniq(hops.map(({cable}) => cable.id));
	const extended = others
		.filter(({there}) => extendsTunnel(network, measured.there, there))
		.flatMap(({there, back}) => [there, back].map(path => makeUpOf(network, path)));
	const ping: Ping = {
		between: namesOf(entry.spec),
		ends,
		isOfSites,
		makeUps: uniq([...makeUps, ...extended]),
		cables,
		...figures,
	};
	return {
		ping,
		paths: stoodFor.map(({there}) => there),
		addsUp: entry.spec.addsUp === true,
		objection:
			doubtOf(entry.spec) ??
			moveOf(entry.spec, crossedBy(network, measured)) ??
			contradictionOf(network, measured, ping.usualMs),
	};
}

/** Whether a path is a pinged tunnel between two routers, with nothing but plain cables to the servers behind them. */
function extendsTunnel(network: Network, pinged: Path, path: Path): boolean {
	const tunnelsOf = ({steps}: Path): string =>
		steps
			.flatMap(step => (step.kind === 'tunnel' ? [step.overlay, step.from, step.to] : []))
			.join();
	const partsOf = (described: Path): string => {
		const hops = hopsOf(network, described);
		const lines = crossingsOn(network, described).flatMap(({cables}) => cables.map(({id}) => id));
		return JSON.stringify([lines, peculiaritiesOf(network, hops)]);
	};
	return (
		tunnelsOf(pinged) !== '' &&
		path.steps.length > pinged.steps.length &&
		tunnelsOf(path) === tunnelsOf(pinged) &&
		partsOf(path) === partsOf(pinged)
	);
}

function doubtOf(spec: PingSpec): Pick<PingSetAside, 'reason' | 'remedy'> | null {
	const [first, second] = namesOf(spec);
	const remedy = `Delete \`doubt\` from the ping if it did run between ${first} and ${second}, or ping again.`;
	return spec.doubt === undefined ? null : {reason: spec.doubt, remedy};
}

/** Returns an objection if the path has changed since the ping. An entry without `crossed` is taken to have crossed what the design has today. */
function moveOf(
	{crossed}: PingSpec,
	today: readonly string[],
): Pick<PingSetAside, 'reason' | 'remedy'> | null {
	const added = today.filter(part => crossed?.includes(part) === false);
	const gone = crossed?.filter(part => !today.includes(part)) ?? [];
	if (added.length + gone.length === 0) {
		return null;
	}
	return {
		reason:
			added.length > 0
				? `It did not cross what the path has now: ${listed(added)}.`
				: `It crossed what the path no longer has: ${listed(gone)}.`,
		remedy:
			'Ping again, or delete the ping. If only the description has changed, delete its `crossed`.',
	};
}

/** Whether two servers' ports serve the same corosync link. Other ports have to share their name or their subnet. */
function areOnOneNetwork(network: Network, port: PortRef, other: PortRef): boolean {
	const [ring, otherRing] = [port, other].map(ref =>
		network.cluster?.rings.find(({addresses}) => hasPort(addresses, ref)),
	);
	if (ring !== undefined && otherRing !== undefined) {
		return ring === otherRing;
	}
	const subnetsOf = (ref: PortRef) => portOf(network, ref).addresses.map(subnetOf);
	return port.port === other.port || subnetsOf(port).some(net => subnetsOf(other).includes(net));
}

const namesOf = ({between: [first = '', second = '']}: PingSpec) => [first, second] as const;

/** Returns the path that the ping took, or reports why there is none. */
function reportedPath(compilation: Compilation, network: Network, {spec, path}: Entry) {
	const servers = serversOf(network);
	const candidates = [...servers, ...network.sites].map(({id}) => id);
	const areKnown = spec.between.map((name, index) =>
		isKnown(compilation, {
			name,
			path: [...path, 'between', index],
			what: 'a server or a site',
			candidates,
		}),
	);
	if (areKnown.includes(false)) {
		return undefined;
	}
	const {over} = spec;
	const found = pingedPath(network, spec);
	if (found === undefined) {
		const [first, second] = namesOf(spec);
		reportMistake(compilation, [...path, over === undefined ? 'between' : 'over'], {
			code: 'ping-without-path',
			message: `The design has no path between \`${first}\` and \`${second}\`${over === undefined ? '' : ` over \`${over}\``}.`,
			remedy: `Name two different servers, and under \`over\` an overlay or an interface of \`${first}\` that joins them.`,
		});
	}
	return found;
}

/** A name that is both a server and a site means the server, unless the other name is only a site. */
const namesSites = ({devices, sites}: Network, {between}: PingSpec): boolean =>
	between.every(name => sites.some(({id}) => id === name)) &&
	!between.every(name => devices.some(({id, kind}) => kind === 'server' && id === name));
