/**
 * Nodes’ clocks differ, by milliseconds or, with a wrong time zone, by hours. A new membership is logged by all of
 * its members at nearly the same moment and has the same name everywhere, so it shows how far apart their clocks are.
 */
import type {MergedLog, Observation} from './observation.types.ts';
import {indexAt} from './time-search.ts';

/** Members log a membership within a second of each other, and many logs have a resolution of one second. */
const SAME_MOMENT_MS = 2500;
const HALF_HOUR_MS = 1_800_000;

/** One comparison of clocks: when a node's clock showed `atMs`, it was `aheadMs` ahead of the reference clock. */
type Anchor = {readonly atMs: number; readonly aheadMs: number};

export type Clocks = {
	/** How far a node’s clock is ahead of the common one; nodes that agree are not listed. */
	readonly aheadMs: ReadonlyMap<string, number>;
	readonly correct: (node: string, atMs: number) => number;
};

export function compareClocks({observations}: Pick<MergedLog, 'observations'>): Clocks {
	const formed = formedWhen(observations);
	const nodes = [...formed.keys()].toSorted(
		(a, b) => (formed.get(b)?.size ?? 0) - (formed.get(a)?.size ?? 0),
	);
	// The common clock is the one that most nodes agree with.
	const offsets = [...anchorsFrom(formed, nodes)].map(
		([node, list]) => [node, medianAheadMs(list)] as const,
	);
	const countAgreeing = (name: string): number => {
		const ownMs = offsets.find(([node]) => node === name)?.[1] ?? Infinity;
		return offsets.filter(([, aheadMs]) => Math.abs(aheadMs - ownMs) <= SAME_MOMENT_MS).length;
	};
	const anchors = anchorsFrom(
		formed,
		nodes.toSorted((a, b) => countAgreeing(b) - countAgreeing(a)),
	);
	const aheadMs = new Map(
		[...anchors]
			.map(([node, list]) => [node, medianAheadMs(list)] as const)
			.filter(([, ms]) => Math.abs(ms) > SAME_MOMENT_MS),
	);
	return {aheadMs, correct: (node, atMs) => atMs - aheadAt(anchors.get(node) ?? [], atMs)};
}

const medianAheadMs = (anchors: readonly Anchor[]): number =>
	median(anchors.map(({aheadMs}) => aheadMs));

/** Compares each node's clock with that of the first node. Two nodes without a common membership may still be compared through a third. */
function anchorsFrom(
	formed: ReadonlyMap<string, ReadonlyMap<string, number>>,
	nodes: readonly string[],
): ReadonlyMap<string, readonly Anchor[]> {
	const anchors = new Map<string, readonly Anchor[]>(nodes.slice(0, 1).map(node => [node, []]));
	for (const [known, knownAnchors] of anchors) {
		for (const node of nodes.filter(candidate => !anchors.has(candidate))) {
			const found = anchorsBetween(formed, node, {known, anchors: knownAnchors});
			if (found.length > 0) {
				anchors.set(node, found);
			}
		}
	}
	return anchors;
}

/** Returns the time at which each node first logged each membership, by node and then by ring id. */
function formedWhen(
	observations: readonly Observation[],
): ReadonlyMap<string, ReadonlyMap<string, number>> {
	const formed = new Map<string, Map<string, number>>();
	for (const {kind, ring, node, atMs} of observations) {
		if (kind === 'membership' && ring !== undefined) {
			const nodeRings = formed.get(node) ?? new Map<string, number>();
			formed.set(node, nodeRings);
			if (!nodeRings.has(ring)) {
				nodeRings.set(ring, atMs);
			}
		}
	}
	return formed;
}

function anchorsBetween(
	formed: ReadonlyMap<string, ReadonlyMap<string, number>>,
	node: string,
	{known, anchors}: {readonly known: string; readonly anchors: readonly Anchor[]},
): readonly Anchor[] {
	const theirs = formed.get(known);
	const nodeRings = [...(formed.get(node) ?? [])];
	const anchorOf = (atMs: number, at: number | undefined): readonly Anchor[] =>
		at === undefined ? [] : [{atMs, aheadMs: atMs - (at - aheadAt(anchors, at))}];
	const common = nodeRings.flatMap(([ring, atMs]) => anchorOf(atMs, theirs?.get(ring)));
	if (common.length > 0) {
		return common;
	}
	// The sides of a partition share no ring id (`1.5a`), but mostly its number (`5a`). That is weaker evidence, so it counts only if it shows
	// another time zone: an offset within 10 s of a multiple of half an hour, up to a day.
	const numberOf = (ring: string): string => ring.replace(/^.*[.:]/, '');
	const byNumber = new Map([...(theirs ?? [])].map(([ring, atMs]) => [numberOf(ring), atMs]));
	return nodeRings
		.flatMap(([ring, atMs]) => anchorOf(atMs, byNumber.get(numberOf(ring))))
		.map(({atMs, aheadMs}) => ({
			atMs,
			aheadMs: Math.round(aheadMs / HALF_HOUR_MS) * HALF_HOUR_MS,
			offMs: aheadMs,
		}))
		.filter(
			({aheadMs, offMs}) =>
				aheadMs !== 0 &&
				Math.abs(aheadMs) <= 48 * HALF_HOUR_MS &&
				Math.abs(aheadMs - offMs) <= 10_000,
		);
}

/** Returns how far a clock was ahead, by the anchor nearest in time. A clock may be set in the middle of a log, mostly after a boot. */
function aheadAt(anchors: readonly Anchor[], atMs: number): number {
	const index = indexAt(anchors, atMs);
	const [before, after] = [anchors[index - 1], anchors[index]];
	const nearest =
		atMs - (before?.atMs ?? -Infinity) <= (after?.atMs ?? Infinity) - atMs ? before : after;
	return nearest === undefined || Math.abs(nearest.aheadMs) <= SAME_MOMENT_MS ? 0 : nearest.aheadMs;
}

function median(values: readonly number[]): number {
	const sorted = values.toSorted((a, b) => a - b);
	return sorted[Math.floor(sorted.length / 2)] ?? 0;
}
