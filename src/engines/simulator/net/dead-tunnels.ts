/**
 * The ports of a dead tunnel stay up and keep forwarding, also once a spanning tree has opened the spare one. That looks like a
 * loop and is none, so a walk that finds a loop is repeated without the tunnels that carry no frames.
 */
import {memoize} from '../../../core/memoize.ts';
import type {Fabric} from './fabric.ts';
import type {Gate, RouteNode} from './frames.ts';
import {isWayOpen} from './way.ts';

type Tunnel = {
	/** Names the tunnel and its direction. */
	readonly key: string;
	/** Builds the route through it to what comes behind it. Returns `null` if the underlay has no path. */
	readonly make: (next: RouteNode) => RouteNode | null;
};

type Routed = {readonly route: RouteNode | null};

const TUNNEL_END: RouteNode = {kind: 'arrival', place: -1};

/** The smallest payload of an Ethernet frame. A tunnel that passes only such packets still closes a loop. */
const SMALLEST_PACKET_BYTES = 46;

/** For each network, the search for a tunnel's underlay that is running now. */
const searches = new WeakMap<Fabric, {hasMetLoop: boolean}>();

/** The version of the network in which each tunnel's search last met a loop. Every walk through a looping mesh asks for all its tunnels. */
const loopsMet = memoize<Fabric, Map<string, number>>(() => new Map());

/**
 * Repeats a walk that found a loop. Returns `null` if that walk is itself the search for a tunnel's underlay. Such a tunnel counts
 * as alive, because it may be bridged into the network that carries it, and then causes the storm that it suffers from.
 */
export function withoutDeadTunnels<Found extends Routed>(
	fabric: Fabric,
	walk: (isDead: (tunnel: Tunnel) => boolean) => Found,
): Found | null {
	const running = searches.get(fabric);
	if (running !== undefined) {
		running.hasMetLoop = true;
		return null;
	}
	const dead: (RouteNode | null)[] = [];
	const found = walk(({key, make}) => {
		if (loopsMet(fabric).get(key) === fabric.version) {
			return false;
		}
		const search = {hasMetLoop: false};
		searches.set(fabric, search);
		const route = make(TUNNEL_END);
		searches.delete(fabric);
		if (search.hasMetLoop) {
			loopsMet(fabric).set(key, fabric.version);
			return false;
		}
		const isDead = !carriesFrames(route);
		if (isDead) {
			dead.push(route);
		}
		return isDead;
	});
	// A tunnel can return without a change of the topology, and the loop with it.
	const gate: Gate = {delayMs: 0, passes: () => !dead.some(carriesFrames), counts: false};
	return {...found, route: found.route && {kind: 'gate', gate, next: [found.route]}};
}

const carriesFrames = (route: RouteNode | null): boolean => isWayOpen(route, SMALLEST_PACKET_BYTES);
