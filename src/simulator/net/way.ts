/** What can be said of a way through the network before anything travels on it. */
import type {Load, RouteNode} from './frames.ts';
import {isOpen} from './wire.ts';

/** Whether a packet can get to the end of a way without forks, chance apart. Where cards take turns, one of them may. */
export function isWayOpen(route: RouteNode | null, packetBytes: number): boolean {
	let here = route;
	while (here?.kind === 'wire' || here?.kind === 'gate') {
		if (here.kind === 'wire') {
			const bytes = Math.min(packetBytes + here.extraBytes, here.pieceBytesMax);
			here = isOpen(here.wire, {packetBytes: bytes, multicast: false}) ? here.next : null;
		} else {
			const passes = here.gate.counts || here.gate.passes(NaN, {packetBytes, multicast: false});
			here = passes ? (here.next[0] ?? null) : null;
		}
	}
	return here !== null;
}

/** Where a packet can get to now, chance apart: through wires and gates that are open. */
export function arrivals(route: RouteNode | null, load: Load): ReadonlySet<number> {
	const places = new Set<number>();
	const walk = (node: RouteNode): void => {
		switch (node.kind) {
			case 'arrival':
				places.add(node.place);
				break;
			case 'wire': {
				const packetBytes = Math.min(load.packetBytes + node.extraBytes, node.pieceBytesMax);
				const multicast = load.multicast && node.extraBytes === 0;
				if (isOpen(node.wire, {packetBytes, multicast})) {
					walk(node.next);
				}
				break;
			}
			case 'turns':
				node.next.forEach(walk);
				break;
			case 'gate':
				// One that counts would count this look.
				if (node.gate.counts || node.gate.passes(NaN, load)) {
					node.next.forEach(walk);
				}
				break;
		}
	};
	if (route !== null) {
		walk(route);
	}
	return places;
}
