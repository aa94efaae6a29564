/** Finds the paths that traffic takes after a single failure. They may carry less than the usual ones. */
import type {DeviceId} from '../../../core/ids.ts';
import {memoize} from '../../../core/memoize.ts';
import type {FailureDomain, Network} from '../network.types.ts';
import type {StackEnd} from '../workload.types.ts';
import {distinctFailures} from './distinct-failures.ts';
import {pathTo} from './path.ts';
import type {Path} from './path.types.ts';
import {ringPath} from './reach.ts';
import {removalOf} from './removal.ts';
import type {StoragePath} from './storage-paths.ts';
import {hitBy, type PathNeed, needsOfPath} from './path-needs.ts';

export type Detour = StoragePath & {
	readonly failure: FailureDomain;
	/** The path before the failure. */
	readonly usual: Path;
	/** How many interchangeable failures it stands for, its own included. */
	readonly equivalentCount: number;
};

/** Which failures are tried: all, or one of those that are interchangeable, which is enough to find the worst. */
type FailureSelection = 'all' | 'distinct';

/** Returns the detours for corosync’s packets between every two members, link by link. */
export function ringDetours(network: Network, tried: FailureSelection = 'all'): readonly Detour[] {
	const ways = (network.cluster?.rings ?? []).flatMap(({addresses}) =>
		addresses.flatMap(from =>
			addresses
				.filter(to => to.device !== from.device)
				.flatMap(to => {
					const path = ringPath(network, {from, to});
					return path === null ? [] : [{title: 'corosync', from, to, path}];
				}),
		),
	);
	return detoursOf(network, ways, tried);
}

/** Returns corosync's detours for one failure of each interchangeable group. */
export const distinctRingDetours = memoize((network: Network) => ringDetours(network, 'distinct'));

/** Finds new paths for those that each failure touches. Pairs without any remaining path are left out. */
export function detoursOf(
	network: Network,
	usualPaths: readonly StoragePath[],
	tried: FailureSelection,
): readonly Detour[] {
	const needing = new Map<PathNeed, number[]>();
	for (const [index, way] of usualPaths.entries()) {
		for (const need of needsOfPath(network, way.path)) {
			// This appends to the list, or starts one.
			if (needing.get(need)?.push(index) === undefined) {
				needing.set(need, [index]);
			}
		}
	}
	const failures =
		tried === 'all'
			? network.failureDomains.map(failure => [failure, 1] as const)
			: [...distinctFailures(network)];
	return failures.flatMap(([failure, equivalentCount]) => {
		const removal = removalOf([failure]);
		const touched = new Set([...hitBy(network, removal)].flatMap(need => needing.get(need) ?? []));
		const hit = [...touched].sort((a, b) => a - b).flatMap(index => usualPaths[index] ?? []);
		const hitCounts = new Map<DeviceId, number>();
		for (const {device} of hit.flatMap(({from, to}) => [from, to])) {
			hitCounts.set(device, (hitCounts.get(device) ?? 0) + 1);
		}
		const hitsOf = ({device}: StackEnd): number => hitCounts.get(device) ?? 0;
		const wayOf = (from: StackEnd, to: StackEnd): Path | null =>
			pathTo(network, {from: from.device, address: to.address}, removal);
		return hit.flatMap(way => {
			const {from, to} = way;
			// One search from a server that lost its only cable is cheaper than a search towards it from every other.
			const isLost = hitsOf(to) > hitsOf(from) && wayOf(to, from) === null;
			const path = isLost ? null : wayOf(from, to);
			return path === null ? [] : [{...way, path, failure, usual: way.path, equivalentCount}];
		});
	});
}
