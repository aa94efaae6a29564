/** Compares the spanning trees that different roots give, by the round trips, packet loss and rates that the verdict depends on. */
import {sum} from 'es-toolkit/math';
import {maxOf, minOf} from '../../../core/lists.ts';
import {memoize} from '../../../core/memoize.ts';
import {formatRateBps, formatRoundTrips} from '../../../core/quantity-text.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {pathFigures} from '../../../model/network/queries/figures.ts';
import {NOTHING_REMOVED} from '../../../model/network/queries/removal.ts';
import {otherTrees, rootAmong, type RootChoice} from '../../../model/network/queries/tree-roots.ts';
import {lanesOf} from '../../../model/workload/traffic/channels.ts';
import {flowsOf} from '../../../model/workload/traffic/flows.ts';
import {healthyRoundTrips, linksInUse} from '../../../model/workload/traffic/round-trips.ts';
import {LOSS_RATIO_MAX} from '../_loss.ts';
import {isMet, requirementsFor} from '../_requirements.ts';
import {storageLimits} from '../_storage-limit.ts';
import {percent} from '../_words.ts';
import {highEndMs} from './_ranges.ts';
import {TARGET_RTT_MS} from '../../../model/network/two-ms.ts';
import {linkBudgets, storageBudgets} from './_round-trips.ts';
import {corosyncLinks} from '../_network.ts';

/** One figure of a tree. A higher `rank` is worse, and trees of equal rank give the same answer. */
export type TreeFigure = {
	readonly subject: string;
	readonly text: string;
	readonly rank: number;
	/** The round trip between nodes. It is set only for the figures that decide whether the design meets its limit on latency. */
	readonly rttMs?: number | undefined;
};

export type Tree = RootChoice & {readonly figures: readonly TreeFigure[]};

/** Returns the design's own tree and the others whose answers differ from it, the best first, or none if the root changes nothing. */
export const differingTrees = memoize((network: Network): readonly Tree[] => {
	const others = otherTrees(network);
	const designedFigures = others.length === 0 ? [] : listTreeFigures(network);
	const differing = others
		.map(choice => ({...choice, figures: listTreeFigures(choice.network)}))
		.filter(({figures}) => figures.some(({rank}, index) => rank !== designedFigures[index]?.rank));
	const [first] = differing;
	if (first === undefined) {
		return [];
	}
	const trees = [
		{root: rootAmong(network, first.root), network, figures: designedFigures},
		...differing,
	];
	const countWorseFigures = ({figures}: Tree): number =>
		sum(
			trees.map(
				other => figures.filter(({rank}, index) => rank > (other.figures[index]?.rank ?? 0)).length,
			),
		);
	return trees.toSorted((a, b) => countWorseFigures(a) - countWorseFigures(b));
});

function listTreeFigures(network: Network): readonly TreeFigure[] {
	const limitsMs = [TARGET_RTT_MS, ...requirementsFor(network, 'rtt').map(({value}) => value)];
	const roundTrip = (subject: string, rttMs: number): TreeFigure => ({
		subject,
		text:
			rttMs === Infinity
				? 'an unknown round trip'
				: `round trips of up to ${formatRoundTrips(rttMs)}`,
		rank: limitsMs.filter(limitMs => rttMs >= limitMs).length,
		rttMs,
	});
	const linkFigures = corosyncLinks(network).flatMap(ring => {
		const budgets = linkBudgets(network)(ring);
		const link = `corosync link ${ring.linkNumber}`;
		const idleMs = maxOf(budgets.map(highEndMs), 0);
		const trip = healthyRoundTrips(network).get(ring);
		const loadedMs = idleMs + (trip ? trip.rttMs - trip.idleMs : 0);
		const loaded = roundTrip(`${link}, under a typical load and without a failure,`, loadedMs);
		const lossRatio = maxOf(
			budgets.map(({path}) => pathFigures(network, path).lossRatio),
			0,
		);
		return [
			roundTrip(link, idleMs),
			linksInUse(network).includes(ring) ? loaded : {...loaded, rttMs: undefined},
			{
				subject: link,
				text: `${percent(lossRatio)} of loss`,
				rank: Number(lossRatio >= LOSS_RATIO_MAX),
			},
		];
	});
	return [...linkFigures, ...bulkFigures(network)];
}

function bulkFigures(network: Network): readonly TreeFigure[] {
	const storageMs = maxOf(
		storageBudgets(network).map(({typicalMs}) => typicalMs),
		0,
	);
	const [lane] = lanesOf(network, NOTHING_REMOVED);
	const channels = flowsOf(network)
		.filter(({kind}) => kind !== 'guests')
		.flatMap(flow => lane?.(flow)?.channels ?? []);
	const rateBps = minOf(channels.map(channel => channel.rateBps ?? Infinity));
	return [
		{
			subject: 'storage',
			text: `round trips of ${formatRoundTrips(storageMs)}`,
			rank: storageLimits(network).filter(limit => !isMet(limit, storageMs)).length,
			...(network.cluster === null && {rttMs: storageMs}),
		},
		{
			subject: 'bulk traffic',
			text: rateBps === Infinity ? 'no limit' : formatRateBps(rateBps),
			rank: -rateBps,
		},
	];
}
