/**
 * The table of round trips, from which the checks, the answer on latency and a mandatory limit all take their figures.
 *
 *                          idle             after one failure
 *   a link of corosync     linkBudgets      detourBudgets
 *   storage                storageBudgets   storageDetourBudgets
 *
 * It has a row for each pair of ends. The waits in queues under load come on top, from `model/workload/traffic/round-trips.ts`.
 */
import {maxOf, unorderedPairs} from '../../../core/lists.ts';
import {memoize} from '../../../core/memoize.ts';
import type {Ring} from '../../../model/network/cluster.types.ts';
import {type DelayBudget, budgetOf} from '../../../model/network/delays/budget.ts';
import {withOpenPath} from '../../../model/network/delays/open-path.ts';
import type {Network, Requirement} from '../../../model/network/network.types.ts';
import {type Detour, distinctRingDetours} from '../../../model/network/queries/detours.ts';
import {pathFigures} from '../../../model/network/queries/figures.ts';
import {pathTo} from '../../../model/network/queries/path.ts';
import type {Path} from '../../../model/network/queries/path.types.ts';
import {type RingEnd, ringPath} from '../../../model/network/queries/reach.ts';
import type {StoragePath} from '../../../model/network/queries/storage-paths.ts';
import {isOwnersLimit, isRttGate} from '../../../model/network/rtt-gate.ts';
import {distinctStorageDetours, storagePaths} from '../../../model/workload/storage-paths.ts';
import {linksInUse} from '../../../model/workload/traffic/round-trips.ts';
import {requirementsFor} from '../_requirements.ts';
import {roundedMs} from '../_words.ts';

/** The round trip that the engines give a path. The jitter bounds how far a single one lies from `rttMs`. */
type AppliedDelay = {readonly rttMs: number; readonly jitterMs: number; readonly rttMsMax: number};

type Ends = Readonly<Record<'from' | 'to', Pick<RingEnd, 'device' | 'address'>>>;

/** A row of the table. Its budget splits the path into parts, each with the range in which its real delay lies. */
export type PairBudget = DelayBudget &
	AppliedDelay &
	Ends & {readonly path: Path; readonly back: Path};

export type DetourBudget = PairBudget &
	Detour & {
		/** Whether its delay, its jitter or its loss exceeds that of the path before the failure. */
		readonly isWorse: boolean;
	};

function appliedDelay(network: Network, path: Path, back: Path): AppliedDelay {
	const [out, home] = [pathFigures(network, path), pathFigures(network, back)];
	const rttMs = out.oneWayDelayMs + home.oneWayDelayMs;
	const jitterMs = out.jitterMs + home.jitterMs;
	return {rttMs, jitterMs, rttMsMax: rttMs + jitterMs};
}

const rowOf = <Way extends Ends & {readonly path: Path}>(
	network: Network,
	way: Way,
	back: Path,
): Way & PairBudget => ({
	...way,
	back,
	...budgetOf(network, way.path, back),
	...appliedDelay(network, way.path, back),
});

/** The pairs of nodes on one link. A pair without a path is left out. */
export const linkBudgets = memoize((network: Network) =>
	memoize(({addresses}: Ring): readonly PairBudget[] =>
		unorderedPairs(addresses).flatMap(([from, to]) => {
			const path = ringPath(network, {from, to});
			const back = ringPath(network, {from: to, to: from});
			const row = path && back && rowOf(network, {from, to, path}, back);
			return row ? {...row, ...withOpenPath(network, row.path, row)} : [];
		}),
	),
);

/** The pairs of nodes on the links that corosync uses. */
export const ringBudgets = memoize((network: Network): readonly PairBudget[] =>
	linksInUse(network).flatMap(ring => linkBudgets(network)(ring)),
);

/** The longest round trip that the cables and tunnels of a link in use allow, jitter included; `null` where no pair has a path. */
export const designedRttMsMax = memoize((network: Network): number | null =>
	ringBudgets(network).length === 0
		? null
		: roundedMs(maxOf(ringBudgets(network).map(({rttMsMax}) => rttMsMax))),
);

/** The figure of a row that is held against a limit. A mandatory limit has to hold with the jitter too. */
export const judgedRttMs = ({rttMs, rttMsMax}: AppliedDelay, limit: Requirement): number =>
	isRttGate(limit) ? rttMsMax : rttMs;

const isAwaited = ({isAsynchronous}: StoragePath): boolean => isAsynchronous !== true;

/** The paths that a write waits for. Asynchronous replication is left out. */
export const storageBudgets = memoize((network: Network): readonly (PairBudget & StoragePath)[] =>
	storagePaths(network)
		.filter(isAwaited)
		.flatMap(way => {
			const back = pathTo(network, {from: way.to.device, address: way.from.address});
			return back === null ? [] : rowOf(network, way, back);
		}),
);

function detourRow(network: Network, detour: Detour): DetourBudget {
	const {path, back, usual} = detour;
	const row = rowOf(network, detour, back);
	const before = appliedDelay(network, usual.path, usual.back);
	const losesMore =
		pathFigures(network, path).lossRatio > pathFigures(network, usual.path).lossRatio;
	return {...row, isWorse: row.rttMs > before.rttMs || row.rttMsMax > before.rttMsMax || losesMore};
}

/** The paths that corosync is left with after a single failure. Those of spare links count only if the owner has set a limit on round trips. */
export const detourBudgets = memoize((network: Network): readonly DetourBudget[] => {
	const countsSpare = requirementsFor(network, 'rtt').some(isOwnersLimit);
	const isInUse = isOnLinks(linksInUse(network));
	return distinctRingDetours(network)
		.filter(detour => countsSpare || isInUse(detour))
		.map(detour => detourRow(network, detour));
});

/** The paths that writes wait for after a single failure. */
export const storageDetourBudgets = memoize((network: Network): readonly DetourBudget[] =>
	distinctStorageDetours(network)
		.filter(isAwaited)
		.map(detour => detourRow(network, detour)),
);

export function isOnLinks(links: readonly Ring[]): (ends: Ends) => boolean {
	const addresses = new Set(links.flatMap(ring => ring.addresses.map(({address}) => address)));
	return ({to}) => addresses.has(to.address);
}
