/** In a mesh whose broadcasts follow a spanning tree, two connected members may hear each other's multicast only through a third. */
import {unorderedPairs} from '../../../core/lists.ts';
import type {Network, Overlay, PortRef} from '../network.types.ts';
import {stepsToArrival} from './arrival.ts';
import {portKey} from './lookup.ts';
import {hearersOf} from './path.ts';

export type BroadcastRelays = {
	readonly overlay: Overlay;
	/** The underlay port of each member that the tree may run through. */
	readonly relays: readonly PortRef[];
};

/** Returns the members whose silence can cut off the multicast between two others of these ports, until the mesh notices it. */
export function broadcastRelays(
	network: Network,
	ports: readonly PortRef[],
): readonly BroadcastRelays[] {
	return network.overlays
		.filter(({broadcastsAlongTree}) => broadcastsAlongTree === true)
		.flatMap(overlay => {
			const ends = unorderedPairs(ports)
				.map(pair => endsIn(network, overlay, pair))
				.filter(pair => pair.length > 0);
			const relays = overlay.members
				.filter(
					({device}) => overlay.tunnels.filter(({a, b}) => [a, b].includes(device)).length > 1,
				)
				.filter(({device}) => ends.some(pair => !pair.includes(device)))
				.map(({device, underlayPort}) => ({device, port: underlayPort}));
			return relays.length === 0 ? [] : {overlay, relays};
		});
}

/** The members at which multicast from one port to the other enters and leaves the overlay, or none if it goes another way. */
function endsIn(network: Network, {id}: Overlay, [from, to]: readonly [PortRef, PortRef]) {
	const hearers = hearersOf(network, from, {multicast: true});
	const arrival = hearers.get(portKey(to));
	const hops = (arrival === undefined ? [] : stepsToArrival(arrival))
		.filter(step => step.kind === 'tunnel')
		.filter(({overlay}) => overlay === id);
	const [first, last] = [hops.at(0), hops.at(-1)];
	return first === undefined || last === undefined ? [] : [first.from, last.to];
}
