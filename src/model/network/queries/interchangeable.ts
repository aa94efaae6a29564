/**
 * Finds the parts of a network that differ only in their names: they have the same neighbours, figures, votes and kinds of guests.
 * The failure of one such part shows what the failure of any other would, so one run is enough for all.
 */
import type {CableId, DeviceId, OverlayId} from '../../../core/ids.ts';
import type {Network} from '../network.types.ts';
import {refineColours} from '../symmetry/colours.ts';
import {
	canExchange,
	toColouredGraph,
	groupNeighbours,
	type ColouredGraph,
} from '../symmetry/exchange.ts';
import {buildSymmetryGraph, vertexKey, type SymmetryGraph} from '../symmetry/graph.ts';
import {coversLoad, heaviestFirst, guestLoadOf, type GuestLoad} from '../symmetry/guest-kinds.ts';
import {namelessForm} from '../symmetry/nameless.ts';
import {memoize} from '../../../core/memoize.ts';
import {movedGuests} from './moved-guests.ts';

/** Anything that is made of devices, cables and overlays: a failure domain, a fault's target. */
export type NetworkPart = {
	readonly devices: readonly DeviceId[];
	readonly cables: readonly CableId[];
	readonly overlays?: readonly OverlayId[];
};

/**
 * Sorts parts into groups of interchangeable ones; the first of a group carries at least the load of each of the others.
 * The parts of one group are proven equivalent. Two groups may be equivalent too, if their symmetry is too intricate to be found.
 */
export function groupInterchangeable<P extends NetworkPart>(
	network: Network,
	parts: readonly P[],
): readonly (readonly P[])[] {
	const {graph, names} = symmetryOf(network);
	const kinds: {readonly look: string; readonly first: Groups; readonly members: P[]}[] = [];
	for (const part of parts) {
		const groups = groupNeighbours(verticesOf(names, part), graph.colours);
		const signature = groups.map(({key, members}) => `${key} ${members.length}`).join('\n');
		const kind = kinds.find(
			known => known.look === signature && canExchange(graph, known.first, groups),
		);
		if (kind === undefined) {
			kinds.push({look: signature, first: groups, members: [part]});
		} else {
			kind.members.push(part);
		}
	}
	return kinds.flatMap(({members}) => splitByLoad(network, members));
}

/** A node with few or small guests never stands for one with more or larger ones. */
function splitByLoad<P extends NetworkPart>(
	network: Network,
	symmetric: readonly P[],
): readonly (readonly P[])[] {
	const groups: {readonly load: GuestLoad; readonly members: P[]}[] = [];
	const loaded = symmetric.map(part => ({part, load: loadBehind(network, part)}));
	for (const {part, load} of loaded.sort((a, b) => heaviestFirst(a.load, b.load))) {
		const group = groups.find(known => coversLoad(known.load, load));
		if (group === undefined) {
			groups.push({load, members: [part]});
		} else {
			group.members.push(part);
		}
	}
	return groups.map(({members}) => members);
}

/** The HA guests on the part's servers and at the ends of its cables. */
function loadBehind(network: Network, {devices, cables}: NetworkPart): GuestLoad {
	const ends = network.cables
		.filter(({id}) => cables.includes(id))
		.flatMap(({a, b}) => [a.device, b.device]);
	const hosts = new Set([...devices, ...ends]);
	return guestLoadOf(movedGuests(network).filter(({server}) => hosts.has(server)));
}

type Groups = ReturnType<typeof groupNeighbours>;

function verticesOf(
	names: SymmetryGraph['names'],
	{devices, cables, overlays = []}: NetworkPart,
): SymmetryGraph['edges'][number] {
	const found = (kind: string, ids: readonly string[]) =>
		ids.map(id => ({label: kind, to: names.get(vertexKey(kind, id)) ?? -1}));
	return [...found('device', devices), ...found('cable', cables), ...found('overlay', overlays)];
}

type Symmetry = {readonly graph: ColouredGraph; readonly names: SymmetryGraph['names']};

const symmetryOf = memoize((network: Network): Symmetry => {
	const graph = buildSymmetryGraph(namelessForm(network));
	return {graph: toColouredGraph(graph, refineColours(graph)), names: graph.names};
});
