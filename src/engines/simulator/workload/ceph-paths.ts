/** Which hosts of one of Ceph's networks cannot talk: those without a path, and those whose TCP has yet to find that it is back. */
import {unorderedPairs} from '../../../core/lists.ts';
import {hasKind} from '../../../core/of-kind.ts';
import {blockOn} from '../hosts/firewall.ts';
import type {OsdPair} from '../../../model/cluster/ceph-osd/pool.ts';
import {activeEffects, type World} from '../world.ts';
import {
	type Backoff,
	carriesTcp,
	hasRetransmitted,
	reaches,
	startBackoff,
	type TcpEnd,
} from './backoff.ts';

export type CephNetwork = {
	/** Call it after each change of the network or of a host's power. */
	readonly look: () => void;
	/** Lets TCP retransmit, and returns whether that has reached a peer. */
	readonly retransmit: () => boolean;
	/** The pairs of powered hosts that cannot talk, in both orders. */
	readonly apart: () => readonly OsdPair[];
};

/** Two hosts that cannot talk. `pair` has their indexes in `ends`. The entry stays until `hasPath` is true and no backoff is left. */
type Silence = {
	readonly pair: OsdPair;
	hasPath: boolean;
	/** One for each direction that still waits. Hosts that had no connection have none, and connect as soon as they can. */
	backoffs: readonly Backoff[];
};

export const watchCephNetwork = (
	world: World,
	ends: readonly TcpEnd[],
	name: string,
): CephNetwork => watchPairs(world, ends, {name, findApart: () => pairsWithoutPath(world, ends)});

/** The same for the hosts that a firewall rule on a daemon's port keeps apart. */
export function watchCephPort(
	world: World,
	ends: readonly TcpEnd[],
	daemon: 'ceph-mon' | 'ceph-osd',
): CephNetwork {
	const isBlocked = (from: TcpEnd, to: TcpEnd): boolean =>
		blockOn(world, {from: from.host.server.id, to: to.host.server.id, daemon, protocol: 'tcp'}) !==
		undefined;
	const findApart = (): readonly OsdPair[] =>
		unorderedPairs(hasKind(world.active, 'block-port') ? [...ends.entries()] : [])
			.filter(pair => pair.every(([, {host}]) => host.device.powered))
			.filter(([[, a], [, b]]) => isBlocked(a, b) || isBlocked(b, a))
			.map(([[node], [other]]) => [node, other]);
	return watchPairs(world, ends, {name: `${daemon} port`, findApart});
}

type Watch = {readonly name: string; readonly findApart: () => readonly OsdPair[]};

function watchPairs(world: World, ends: readonly TcpEnd[], {name, findApart}: Watch): CephNetwork {
	const prng = world.prng.fork(name);
	const silences = new Map<number, Silence>();
	/** Each host's count of power losses at the last look, or `null` if it was off. */
	let lives: readonly (number | null)[] = [];
	const backoffsOf = (pair: OsdPair): readonly Backoff[] =>
		[pair, pair.toReversed()].flatMap(order => {
			const [from, to] = order.map(index => ends[index]);
			return from && to ? startBackoff({world, from, to, prng}, world.nowMs) : [];
		});
	const forgetEnded = (): boolean => {
		const ended = [...silences].filter(
			([, silence]) => silence.hasPath && silence.backoffs.length === 0,
		);
		ended.forEach(([key]) => silences.delete(key));
		return ended.length > 0;
	};
	return {
		look: () => {
			const before = lives;
			lives = ends.map(({host}) => (host.device.powered ? host.powerCycles : null));
			const hasKeptRunning = (pair: OsdPair): boolean =>
				pair.every(index => lives[index] !== null && lives[index] === before[index]);
			for (const silence of silences.values()) {
				silence.hasPath = true;
				silence.backoffs = hasKeptRunning(silence.pair) ? silence.backoffs : [];
			}
			for (const pair of findApart()) {
				const key = pair[0] * ends.length + pair[1];
				const backoffs =
					silences.get(key)?.backoffs ?? (hasKeptRunning(pair) ? backoffsOf(pair) : []);
				silences.set(key, {pair, hasPath: false, backoffs});
			}
			forgetEnded();
		},
		retransmit: () => {
			for (const silence of silences.values()) {
				silence.backoffs = silence.backoffs.filter(
					backoff => !(hasRetransmitted(backoff) && silence.hasPath),
				);
			}
			return silences.size > 0 && forgetEnded();
		},
		apart: () =>
			[...silences.values()].flatMap(({pair: [node, other]}): OsdPair[] => [
				[node, other],
				[other, node],
			]),
	};
}

/**
 * Returns the pairs of powered hosts between which TCP cannot pass. As a shortcut, all are connected if each host reaches the next, unless
 * a fault may affect single pairs by address (`part` and `drop`, which have `servers`) or by a bond's hash.
 */
function pairsWithoutPath(world: World, ends: readonly TcpEnd[]): readonly OsdPair[] {
	const powered = [...ends.entries()].filter(([, {host}]) => host.device.powered);
	const mayAffectSinglePairs = activeEffects(world).some(
		effect =>
			'servers' in effect ||
			effect.kind === 'swap' ||
			effect.kind === 'impair' ||
			(effect.kind === 'cut' && effect.mode === 'silent'),
	);
	if (
		!mayAffectSinglePairs &&
		powered.every(([, end], place) => reaches(world, powered.at(place - 1)?.[1] ?? end, end))
	) {
		return [];
	}
	return powered.flatMap(([node, from], place) =>
		powered
			.slice(place + 1)
			.filter(([, to]) => !carriesTcp(world, from, to))
			.map(([other]): OsdPair => [node, other]),
	);
}
