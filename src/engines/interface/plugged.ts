/** Applies swapped cables to a network. */
import {bug} from '../../core/errors.ts';
import {compileSegments} from '../../model/network/compile/segments.ts';
import type {Cable, Network, PortRef} from '../../model/network/network.types.ts';
import type {Effect} from './effect.types.ts';
import type {CableId} from '../../core/ids.ts';
import {ofKind} from '../../core/of-kind.ts';
import {endDevices} from '../../model/network/queries/cable-ends.ts';

type Swap = Effect & {readonly kind: 'swap'};

/** Returns the network with the active swaps, or the same object if there are none. */
export function pluggedNetwork(network: Network, active: readonly Effect[]): Network {
	const swaps = ofKind(active, 'swap');
	if (swaps.length === 0) {
		return network;
	}
	const cables = swaps.reduce(swapped, network.cables);
	const devices = new Map(network.devices.map(device => [device.id, device]));
	return {
		...network,
		cables,
		segments: compileSegments({devices, cables, overlays: network.overlays}),
	};
}

function swapped(cables: readonly Cable[], {cables: [firstId, secondId]}: Swap): readonly Cable[] {
	const cableNamed = (wanted: CableId): Cable =>
		cables.find(({id}) => id === wanted) ?? bug(`The network has no cable ${wanted}`);
	const [first, second] = [cableNamed(firstId), cableNamed(secondId)];
	const ends = farEnds(first, second);
	return cables.map(cable =>
		cable === first
			? plugged(cable, ends.first, ends.second)
			: cable === second
				? plugged(cable, ends.second, ends.first)
				: cable,
	);
}

/** The ends that are not at the machine that both cables share. */
function farEnds(first: Cable, second: Cable): {readonly first: PortRef; readonly second: PortRef} {
	const isShared = endDevices(second).includes(first.a.device);
	const shared = isShared ? first.a.device : first.b.device;
	return {
		first: isShared ? first.b : first.a,
		second: second.a.device === shared ? second.b : second.a,
	};
}

function plugged(cable: Cable, from: PortRef, to: PortRef): Cable {
	return cable.a === from ? {...cable, a: to} : {...cable, b: to};
}
