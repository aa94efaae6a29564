/**
 * Which parts of a network could change places, their names apart, without anybody noticing: same neighbours, figures,
 * votes and guests, up to the same symmetry. What the failure of one shows, the failure of the other would show too.
 */
import type {CableId, DeviceId, OverlayId} from '../../core/ids.ts';
import type {Network} from '../network.types.ts';
import {coloursOf} from '../symmetry/colours.ts';
import {canExchange, grouped, groupsOf, type ColouredGraph} from '../symmetry/exchange.ts';
import {graphOf, nameKey, type Graph} from '../symmetry/graph.ts';
import {namelessForm} from '../symmetry/nameless.ts';
import {onceEach} from '../../core/once-each.ts';

/** Anything that is made of devices, cables and overlays: a failure domain, a fault's target. */
export type Part = {
	readonly devices: readonly DeviceId[];
	readonly cables: readonly CableId[];
	readonly overlays?: readonly OverlayId[];
};

/**
 * Sorts parts into groups of interchangeable ones; groups and their members are in the given order. Parts of one group are
 * proven alike; two groups may still be alike where a symmetry is too intricate to be found.
 */
export function interchangeable<P extends Part>(
	network: Network,
	parts: readonly P[],
): readonly (readonly P[])[] {
	const {graph, names} = symmetryOf(network);
	const kinds: {readonly look: string; readonly first: Groups; readonly members: P[]}[] = [];
	for (const part of parts) {
		const groups = groupsOf(verticesOf(names, part), graph.colours);
		const look = groups.map(({key, members}) => `${key} ${members.length}`).join('\n');
		const kind = kinds.find(
			known => known.look === look && canExchange(graph, known.first, groups),
		);
		if (kind === undefined) {
			kinds.push({look, first: groups, members: [part]});
		} else {
			kind.members.push(part);
		}
	}
	return kinds.map(({members}) => members);
}

type Groups = ReturnType<typeof groupsOf>;

function verticesOf(
	names: Graph['names'],
	{devices, cables, overlays = []}: Part,
): Graph['edges'][number] {
	const found = (kind: string, ids: readonly string[]) =>
		ids.map(id => ({label: kind, to: names.get(nameKey(kind, id)) ?? -1}));
	return [...found('device', devices), ...found('cable', cables), ...found('overlay', overlays)];
}

type Symmetry = {readonly graph: ColouredGraph; readonly names: Graph['names']};

const symmetryOf = onceEach((network: Network): Symmetry => {
	const graph = graphOf(namelessForm(network));
	return {graph: grouped(graph, coloursOf(graph)), names: graph.names};
});
