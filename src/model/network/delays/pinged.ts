/** Finds the ping that stands for a path, and says what it shows. */
import {memoize, memoizePair} from '../../../core/memoize.ts';
import {formatDurationMs} from '../../../core/units.ts';
import {SLOW_REPLY_MS} from '../../design/schema/pings.ts';
import type {Cable, Network} from '../network.types.ts';
import {overlaysOn} from '../queries/figures.ts';
import type {Path} from '../queries/path.types.ts';
import {type SiteCrossing, crossingsOn, type CableHop, hopsOf, LONG_CABLE_MS} from './crossings.ts';
import type {DelayRange, Ping} from './delays.types.ts';

/** Returns the last ping between the ends of this path. Of several that only stand for their sites, the slowest counts. */
export const pingOn = (network: Network, path: Path): Ping | undefined =>
	network.delays.pings.length === 0 ? undefined : (knownPings(network)(path) ?? undefined);

const knownPings = memoize((network: Network) =>
	memoize((path: Path): Ping | null => {
		const hops = hopsOf(network, path);
		const applicable = pingsApplyingTo(network, path, network.delays.pings);
		const crossedAll = applicable.filter(({cables}) =>
			hops.every(({cable}) => cables.includes(cable.id)),
		);
		const pings = crossedAll.length > 0 ? crossedAll : applicable;
		const isOwn = ({between}: Ping): boolean =>
			[hops[0]?.from, hops.at(-1)?.to].every(end => between.includes(end?.id ?? ''));
		return pings.findLast(isOwn) ?? pings.toSorted((a, b) => topMs(b) - topMs(a))[0] ?? null;
	}),
);

export const setAsideOn = (network: Network, path: Path): readonly Ping[] =>
	pingsApplyingTo(network, path, network.delays.pingsSetAside);

/**
 * A ping applies to a path between its ends if it crossed all of that path's cables. Where a path has a line between sites
 * or a tunnel, that is what the ping measured, and the cables within a site may be others.
 */
function pingsApplyingTo(network: Network, path: Path, pings: readonly Ping[]): readonly Ping[] {
	return pingsAlong(network, path, pings).filter(({makeUps}) =>
		makeUps.includes(makeUpOf(network, path)),
	);
}

/** Returns the pings between a path's ends that crossed its cables, whichever tunnel they took. */
export function pingsAlong(network: Network, path: Path, pings: readonly Ping[]): readonly Ping[] {
	if (pings.length === 0) {
		return [];
	}
	const hops = hopsOf(network, path);
	const devices = [hops[0]?.from, hops.at(-1)?.to];
	const lines = crossingsOn(network, path).flatMap(({cables}) => cables);
	const all = hops.map(({cable}) => cable);
	const isLocal = lines.length === 0 && overlaysOn(network, path).length === 0;
	const needed = isLocal ? all : [...lines, ...all.filter(({kind}) => kind === 'uplink')];
	return pings.filter(({ends: [first, second], isOfSites, cables}) => {
		const [a, b] = devices.map(device => (isOfSites ? device?.site : device?.id));
		const hasEnds = (a === first && b === second) || (a === second && b === first);
		return hasEnds && needed.every(({id}) => cables.includes(id));
	});
}

/**
 * Describes what a path is made of: its tunnels, who carries it, and each medium, long cable or stated delay. A ping says
 * nothing about a path through another provider, or about a node on Wi-Fi.
 */
export const makeUpOf = memoizePair((network: Network, path: Path): string =>
	JSON.stringify([
		overlaysOn(network, path).map(({id}) => id),
		carriersOf(network, path).sort(),
		peculiaritiesOf(network, hopsOf(network, path)),
	]),
);

/** Names the providers and the lines between sites. Without any, it names the switches, or else the cables. */
function carriersOf(network: Network, path: Path): string[] {
	const hops = hopsOf(network, path);
	const ends = new Set([hops[0]?.from.id, hops.at(-1)?.to.id]);
	const isOwn = ({a, b}: Cable): boolean => ends.has(a.device) || ends.has(b.device);
	// Each server has a cable or an uplink of its own, which is the line only where there is no other.
	const linesOf = ({cables, carrier}: SiteCrossing): readonly Cable[] =>
		carrier === 'cable' && cables.every(isOwn) ? cables : cables.filter(cable => !isOwn(cable));
	const providers = hops.flatMap(({cable}) => (cable.kind === 'uplink' ? [cable.b.device] : []));
	const lines = crossingsOn(network, path)
		.flatMap(linesOf)
		.map(({id}) => id);
	const switches = hops.flatMap(({to}) => (to.kind === 'switch' ? [to.id] : []));
	const cables = hops.map(({cable}) => cable.id);
	return [[...providers, ...lines], switches].find(names => names.length > 0) ?? cables;
}

/** Lists what sets the cables apart from plain ones. */
export function peculiaritiesOf({delays}: Network, hops: readonly CableHop[]): readonly string[] {
	return hops
		.flatMap(({cable}) => delays.cables[cable.id] ?? [])
		.flatMap(({medium, statedMs, lengthMs}) => [
			...(medium === 'ethernet' ? [] : [medium]),
			...(statedMs === null ? [] : [`delay ${statedMs}`]),
			...((lengthMs ?? 0) < LONG_CABLE_MS ? [] : [`length ${lengthMs}`]),
		])
		.sort();
}

/** Returns the tunnels that a ping went through. */
export const tunnelsOf = ({makeUps: [makeUp = '[[]]']}: Ping): readonly string[] =>
	(JSON.parse(makeUp) as [tunnels: string[]])[0];

/** Returns the slowest round trip that counts: the bound for the p99, or else the slowest reply. */
export const topMs = ({p99MsMax, slowestMs}: Ping): number => p99MsMax ?? slowestMs;

/** Returns where the p99 lies, as far as the replies show it. */
export function pingRange(ping: Ping): DelayRange {
	const {p99MsMin, usualMs} = ping;
	return {lowMs: p99MsMin, typicalMs: Math.max(p99MsMin, usualMs), highMs: topMs(ping)};
}

export const describePingEnds = ({between: [first, second]}: Ping): string =>
	first === second ? `within ${first}` : `between ${first} and ${second}`;

/** A reply that takes this many times as long as the usual one is no longer part of its spread. */
const SLOW_FACTOR = 2;

/** Names the slow replies of a ping, or returns `null` if it has none that stand out. */
export function slowRepliesText(ping: Ping): string | null {
	const {replies, slowReplies, usualMs, slowestMs} = ping;
	if (slowestMs < Math.max(SLOW_REPLY_MS, SLOW_FACTOR * usualMs)) {
		return null;
	}
	const [usual, slowest] = [usualMs, slowestMs].map(ms => formatDurationMs(ms));
	if (slowReplies === 1) {
		return `The ping usually took ${usual}, but one of ${replies} replies took ${slowest}.`;
	}
	return slowReplies === null || usualMs >= SLOW_REPLY_MS
		? `The ping usually took ${usual}, but its slow replies took up to ${slowest}.`
		: `The ping usually took ${usual}, but ${slowReplies} of ${replies} replies took ${SLOW_REPLY_MS} ms to ${slowest}.`;
}
