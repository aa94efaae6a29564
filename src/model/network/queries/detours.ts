/** Finds the paths that traffic takes after a single failure. They may carry less than the usual ones. */
import type {DeviceId} from '../../../core/ids.ts';
import {memoize} from '../../../core/memoize.ts';
import type {FailureDomain, Network} from '../network.types.ts';
import type {StackEnd} from '../workload.types.ts';
import {distinctFailures} from './distinct-failures.ts';
import {pathTo} from './path.ts';
import type {Path} from './path.types.ts';
import {ringPath} from './reach.ts';
import {type Removal, removalOf} from './removal.ts';
import type {StoragePath} from './storage-paths.ts';
import {hitBy, type PathNeed, needsOfPath} from './path-needs.ts';

export type Detour = StoragePath & {
	readonly failure: FailureDomain;
	/** The path of the replies. */
	readonly back: Path;
	/** The two paths before the failure. */
	readonly usual: {readonly path: Path; readonly back: Path};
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

/**
 * Finds new paths for the pairs whose way there or back each failure touches. Pairs that lose either way are left out.
 * Where no path leads back to the sender's own address, as behind NAT, the replies retrace the way there.
 */
export function detoursOf(
	network: Network,
	usualPaths: readonly StoragePath[],
	tried: FailureSelection,
): readonly Detour[] {
	const wayOf = (from: StackEnd, to: StackEnd, removal?: Removal): Path | null =>
		pathTo(network, {from: from.device, address: to.address}, removal);
	const pairs = usualPaths.map(way => ({way, usualBack: wayOf(way.to, way.from)}));
	const needing = new Map<PathNeed, number[]>();
	for (const [index, {way, usualBack}] of pairs.entries()) {
		for (const need of [way.path, usualBack ?? way.path].flatMap(path => [
			...needsOfPath(network, path),
		])) {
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
		const hit = [...touched].sort((a, b) => a - b).flatMap(index => pairs[index] ?? []);
		const hitCounts = new Map<DeviceId, number>();
		for (const {device} of hit.flatMap(({way}) => [way.from, way.to])) {
			hitCounts.set(device, (hitCounts.get(device) ?? 0) + 1);
		}
		const hitsOf = ({device}: StackEnd): number => hitCounts.get(device) ?? 0;
		return hit.flatMap(({way, usualBack}) => {
			const {from, to} = way;
			// One search from a server that lost its only cable is cheaper than a search towards it from every other.
			const isLost = hitsOf(to) > hitsOf(from) && wayOf(to, from, removal) === null;
			const path = isLost ? null : wayOf(from, to, removal);
			const back = path === null || usualBack === null ? path : wayOf(to, from, removal);
			const usual = {path: way.path, back: usualBack ?? way.path};
			return path && back ? [{...way, path, back, failure, usual, equivalentCount}] : [];
		});
	});
}
