/** Gives cables and tunnels the delay, jitter and loss that the design's pings show, so that both engines run on them. */
import {sum} from 'es-toolkit/math';
import {crossingsOn, hopsOf} from '../delays/crossings.ts';
import type {Ping} from '../delays/delays.types.ts';
import {fittedDelaysMs} from '../delays/fit.ts';
import type {Cable, Impairment, Network} from '../network.types.ts';
import {overlaysOn} from '../queries/figures.ts';
import type {Path} from '../queries/path.types.ts';
import {roundTripMsOf} from './distances.ts';

export type PingedPaths = {readonly ping: Ping; readonly paths: readonly Path[]};

/** A pinged path. `all` lists its cables and tunnels, and `names` those whose delays are changed so that the path matches the ping. */
type Trip = {
	readonly ping: Ping;
	readonly all: readonly string[];
	readonly names: readonly string[];
};

/** Cables and overlays can have the same name, but neither has a space in it. */
const tunnelName = (id: string): string => `tunnel ${id}`;

/** Pings beneath tunnels come first, so that a ping through a tunnel shows what the tunnel adds. */
export function withPingedDelays(network: Network, pings: readonly PingedPaths[]): Network {
	const isTunnelled = ({paths}: PingedPaths): boolean =>
		paths.some(({steps}) => steps.some(({kind}) => kind === 'tunnel'));
	const beneath = pings.filter(ping => !isTunnelled(ping));
	const pinged = new Set(
		beneath.flatMap(({paths}) => paths.flatMap(path => crossedBy(network, path))),
	);
	const {cables, overlays} = fitted(
		fitted(network, beneath, new Set()),
		pings.filter(isTunnelled),
		pinged,
	);
	const statedLoss = network.cables.flatMap(({id, impairment: {aToB, bToA}}, index) => {
		const now = cables[index]?.impairment;
		const isSame = now?.aToB.lossRatio === aToB.lossRatio && now.bToA.lossRatio === bToA.lossRatio;
		return isSame ? [] : [[id, {aToB: aToB.lossRatio, bToA: bToA.lossRatio}] as const];
	});
	const delays = {
		...network.delays,
		...(statedLoss.length > 0 && {statedLoss: Object.fromEntries(statedLoss)}),
	};
	return {...network, cables, overlays, delays};
}

const crossedBy = (network: Network, path: Path): readonly string[] => [
	...hopsOf(network, path).map(({cable}) => cable.id),
	...overlaysOn(network, path).map(({id}) => tunnelName(id)),
];

/** Returns the network with its delays fitted to these pings. `settled` has the parts that earlier pings fitted, which change only as a last resort. */
function fitted(network: Network, pings: readonly PingedPaths[], settled: ReadonlySet<string>) {
	const roundTripsMs = new Map<string, number>([
		...network.cables.map(cable => [cable.id, roundTripMsOf(cable)] as const),
		...network.overlays.map(
			({id, addedRttMs, relayDelayMs}) => [tunnelName(id), addedRttMs + 2 * relayDelayMs] as const,
		),
	]);
	const totalMs = (names: readonly string[]): number =>
		sum(names.map(name => roundTripsMs.get(name) ?? 0));
	// What a trip's changeable parts have to add up to: the ping's round trip, less that of the other parts.
	const leftMs = ({ping, all, names}: Trip): number => ping.usualMs - totalMs(all) + totalMs(names);
	const trips = pings.flatMap(({ping, paths}) =>
		paths.map((path): Trip => {
			const all = crossedBy(network, path);
			const choices = choicesOf(network, {path, paths, settled}).map(names => ({ping, all, names}));
			return (
				choices.find(choice => choice.names.length > 0 && leftMs(choice) > 0) ?? {
					ping,
					all,
					names: all,
				}
			);
		}),
	);
	// What one trip changes counts as changeable in all others, or they would count it twice.
	const changed = new Set(trips.flatMap(({names}) => names));
	const joined = trips.map(trip => ({...trip, names: trip.all.filter(name => changed.has(name))}));
	const fittedMs = fittedDelaysMs(
		joined.map(trip => ({names: trip.names, totalMs: leftMs(trip)})),
		name => totalMs([name]),
	);
	const delayOf = (name: string): number => fittedMs.get(name) ?? totalMs([name]);
	return {
		...network,
		cables: network.cables.map(cable => pingedCable(cable, joined, delayOf)),
		overlays: network.overlays.map(overlay => {
			const ms = fittedMs.get(tunnelName(overlay.id));
			const relayDelayMs = Math.min(overlay.relayDelayMs, (ms ?? Infinity) / 2);
			return ms === undefined
				? overlay
				: {...overlay, relayDelayMs, addedRttMs: rounded(ms - 2 * relayDelayMs)};
		}),
	};
}

type Choice = {
	readonly path: Path;
	/** All paths that the same ping stands for. */
	readonly paths: readonly Path[];
	readonly settled: ReadonlySet<string>;
};

/** Lists what may take the difference, the likeliest first: the long lines and slow media, then whatever was not pinged by itself. */
function choicesOf(network: Network, {path, paths, settled}: Choice): readonly string[][] {
	const hops = hopsOf(network, path);
	const long = [
		...crossingsOn(network, path).flatMap(({cables}) => cables.map(({id}) => id)),
		...hops.flatMap(({cable: {id}}) =>
			(network.delays.cables[id]?.medium ?? 'ethernet') === 'ethernet' ? [] : [id],
		),
	];
	const open = crossedBy(network, path).filter(name => !settled.has(name));
	const likely = open.filter(name => long.some(id => id === name));
	const isCommon = (name: string): boolean =>
		paths.every(other => crossedBy(network, other).includes(name));
	return [likely.filter(isCommon), likely, open];
}

const rounded = (ms: number): number => Number(ms.toFixed(4));

/**
 * Returns the spread that a ping shows for certain, so that rare slow replies do not become the jitter of every packet.
 * Without a bound for the p99, it is taken to reach as far above the usual round trip as below.
 */
function spreadMs({minMs, usualMs, p99MsMin, slowestMs}: Ping): number {
	return p99MsMin > usualMs ? p99MsMin - usualMs : Math.min(usualMs - minMs, slowestMs - usualMs);
}

/** A ping's spread and loss are shared among the cables of its path, by their delays. */
function pingedCable(
	cable: Cable,
	trips: readonly Trip[],
	delayOf: (name: string) => number,
): Cable {
	const crossingTrips = trips.filter(({all}) => all.includes(cable.id));
	if (crossingTrips.length === 0) {
		return cable;
	}
	const oneWayDelayMs = rounded(delayOf(cable.id) / 2);
	const shares = crossingTrips.map(({ping, all}) => {
		const cablesMs = sum(all.filter(name => !name.startsWith(tunnelName(''))).map(delayOf));
		const share = cablesMs === 0 ? 0 : oneWayDelayMs / cablesMs;
		return {
			jitterMs: share * spreadMs(ping),
			lossRatio: 1 - (1 - ping.lossRatio) ** share,
		};
	});
	// Jitter is at most the delay. The answer takes a longer tail from the ping itself.
	const jitterMs = Math.min(
		oneWayDelayMs,
		rounded(Math.max(...shares.map(share => share.jitterMs))),
	);
	const pinged = (way: Impairment): Impairment => ({
		...way,
		oneWayDelayMs,
		jitterMs,
		// A ping without losses does not disprove a small loss that the design states.
		lossRatio: Math.max(way.lossRatio, ...shares.map(({lossRatio}) => lossRatio)),
	});
	return {
		...cable,
		impairment: {aToB: pinged(cable.impairment.aToB), bToA: pinged(cable.impairment.bToA)},
	};
}
