/** Finds the times at which the cluster could not write, because it had no quorum or its token had stopped circulating. */
import {isQuorate} from './beliefs.ts';
import type {DeviceId} from '../../core/ids.ts';
import type {Network} from '../../model/network/network.types.ts';
import {applyToRings, openRing} from './rings.ts';
import type {ScenarioRun} from './run.types.ts';
import {complement, longestOf, mergeSpans} from './spans.ts';
import {inTimeOrder, runTimeline, type Span} from './timeline.ts';

export const longestStall = (
	network: Network,
	run: Pick<ScenarioRun, 'events'>,
	within: Span,
): Span =>
	longestOf(listStalls(network, run, within)) ?? {fromMs: within.fromMs, toMs: within.fromMs};

/**
 * Members of a broken ring report quorum until the next membership, which is a token timeout and a consensus timeout
 * away; totem delivers nothing meanwhile (totemsrp.c).
 */
export function listStalls(
	network: Network,
	run: Pick<ScenarioRun, 'events'>,
	within: Span,
): readonly Span[] {
	const working = [...listStallsByNode(network, run).values()].flatMap(stalls =>
		complement(stalls, within),
	);
	return complement(mergeSpans(working), within);
}

/** The times in which each node could not write, for whatever reason. */
export function listStallsByNode(
	network: Network,
	run: Pick<ScenarioRun, 'events'>,
): ReadonlyMap<DeviceId, readonly Span[]> {
	const broken = brokenRings(network, run);
	return new Map(
		runTimeline(network, run).nodes.map(({node, spans}) => [
			node,
			mergeSpans([...spans.filter(span => !isQuorate(span)), ...(broken.get(node) ?? [])]),
		]),
	);
}

/** Each node's spans from the last token of its ring to its next membership. */
function brokenRings(
	network: Network,
	run: Pick<ScenarioRun, 'events'>,
): ReadonlyMap<string, readonly Span[]> {
	const tokenMs = network.cluster?.totem.effectiveTokenMs ?? 0;
	const {nodes, fromMs, toMs} = runTimeline(network, run);
	const rings = new Map(
		nodes.map(({node, nodeid, spans}) => [node, openRing(nodeid, spans[0]?.members ?? [], fromMs)]),
	);
	for (const event of inTimeOrder(run.events)) {
		applyToRings(rings, event, tokenMs);
	}
	return new Map(
		[...rings].map(([node, {gaps, brokenMs}]) => [node, [...gaps, {fromMs: brokenMs, toMs}]]),
	);
}
