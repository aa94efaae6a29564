/** The routes of a tunnel's packets. A mesh changes its mind far more often than the cables beneath do, so those routes are kept. */
import type {Overlay} from '../../../model/network/network.types.ts';
import {underlayQuestion} from '../../../model/network/queries/nat.ts';
import {pieceBytesMax} from '../../../model/overlays/index.ts';
import {memberOf} from '../../../model/overlays/_common.ts';
import type {FabricDevice} from '../net/fabric.types.ts';
import {BARE, type Around, type RouteNode} from '../net/frames.ts';
import {versionOnCables} from '../net/route-versions.ts';
import type {World} from '../world.ts';

type Ends = {readonly from: FabricDevice; readonly to: FabricDevice};

/** Finds the route on the underlay, with `last` behind it. `around` is what outer tunnels have added to the frame so far. */
type FindRoute = (ends: Ends, around: Around, last: RouteNode) => RouteNode | null;

/** The limit on the overhead of nested tunnels. It ends the recursion for a tunnel that would carry its own packets. */
const EXTRA_BYTES_MAX = 1000;

const OPEN_END: RouteNode = {kind: 'arrival', place: -1};

export function createUnderlayRoutes(world: World, overlay: Overlay): FindRoute {
	const {fabric} = world;
	const find: FindRoute = ({from, to}, around, last) => {
		const outer = wrap(overlay, from, around);
		const ends = {from: from.device.id, to: to.device.id};
		const {address, via} = underlayQuestion(world.network, overlay, ends);
		return outer.extraBytes > EXTRA_BYTES_MAX
			? null
			: world.router.unicast(from, address, {around: outer, last, via});
	};
	const kept = new Map<number, {readonly version: number; readonly route: RouteNode}>();
	return (ends, around, last) => {
		if (around !== BARE) {
			return find(ends, around, last);
		}
		const key = ends.from.index * fabric.devices.length + ends.to.index;
		const version = versionOnCables(fabric, ends.from, ends.to);
		const known = kept.get(key);
		if (known?.version === version) {
			return continued(known.route, last);
		}
		const {tunnelsAsked} = fabric;
		const route = find(ends, around, OPEN_END);
		if (route !== null && fabric.tunnelsAsked === tunnelsAsked) {
			kept.set(key, {version, route});
		}
		return route && continued(route, last);
	};
}

/** Copies a route, and puts `last` in the place of its end. */
function continued(node: RouteNode, last: RouteNode): RouteNode {
	switch (node.kind) {
		case 'arrival':
			return last;
		case 'wire': {
			const {wire, extraBytes, pieceBytesMax} = node;
			return {kind: 'wire', wire, extraBytes, pieceBytesMax, next: continued(node.next, last)};
		}
		case 'gate':
			return {kind: 'gate', gate: node.gate, next: node.next.map(next => continued(next, last))};
		case 'turns':
			return {kind: 'turns', turns: {taken: 0}, next: node.next.map(next => continued(next, last))};
	}
}

function wrap(overlay: Overlay, from: FabricDevice, around: Around): Around {
	const {underlayPort} = memberOf(overlay, from.device.id);
	const underlay = from.device.ports.find(({name}) => name === underlayPort);
	return {
		extraBytes: around.extraBytes + overlay.overheadBytes,
		pieceBytesMax: Math.min(
			around.pieceBytesMax + overlay.overheadBytes,
			overlay.splitsLargePackets ? (underlay?.mtuBytes ?? Infinity) : Infinity,
			pieceBytesMax(overlay),
		),
	};
}
