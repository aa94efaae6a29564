/**
 * The ports of a dead tunnel stay up and keep forwarding, also once a spanning tree has opened the spare one. That looks like a
 * loop and is none, so a walk that finds a loop is repeated without the tunnels that carry no frames.
 */
import type {Fabric} from './fabric.ts';
import type {Gate, RouteNode} from './frames.ts';
import {isWayOpen} from './way.ts';

/** Builds the route through a tunnel to what comes behind it. Returns `null` if the underlay has no path. */
type TunnelRoute = (next: RouteNode) => RouteNode | null;

type Routed = {readonly route: RouteNode | null};

const TUNNEL_END: RouteNode = {kind: 'arrival', place: -1};

/** The smallest payload of an Ethernet frame. A tunnel that passes only such packets still closes a loop. */
const SMALLEST_PACKET_BYTES = 46;

/** For each network, the search for a tunnel's underlay that is running now. */
const searches = new WeakMap<Fabric, {hasMetLoop: boolean}>();

/**
 * Repeats a walk that found a loop. Returns `null` if that walk is itself the search for a tunnel's underlay. Such a tunnel counts
 * as alive, because it may be bridged into the network that carries it, and then causes the storm that it suffers from.
 */
export function withoutDeadTunnels<Found extends Routed>(
	fabric: Fabric,
	walk: (isDead: (tunnel: TunnelRoute) => boolean) => Found,
): Found | null {
	const running = searches.get(fabric);
	if (running !== undefined) {
		running.hasMetLoop = true;
		return null;
	}
	const dead: (RouteNode | null)[] = [];
	const found = walk(tunnel => {
		const search = {hasMetLoop: false};
		searches.set(fabric, search);
		const route = tunnel(TUNNEL_END);
		searches.delete(fabric);
		const isDead = !search.hasMetLoop && !carriesFrames(route);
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
