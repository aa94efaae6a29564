/** The network as faults leave it, so that a test can ask what the proof asks of a design. What is cut or off is a `Removal` beside it. */
import type {Effect} from '../interface/effect.types.ts';
import type {Network, PortRef} from '../../model/network/network.types.ts';
import {effectiveCable, effectiveMtuBytes} from '../interface/effective.ts';
import {hasKind, ofKind} from '../../core/of-kind.ts';
import {memoizePair} from '../../core/memoize.ts';
import {portOf} from '../../model/network/queries/lookup.ts';
import {portsBeneath} from '../../model/network/queries/ports-beneath.ts';
import {statedDelayOf} from '../../model/network/compile/delays.ts';

/** Writes the impairments and the MTUs that are in force into the network. */
export const networkUnder = memoizePair((network: Network, effects: readonly Effect[]): Network => {
	const impairments = ofKind(effects, 'impair');
	if (impairments.length === 0 && !hasKind(effects, 'mtu')) {
		return network;
	}
	const cables = network.cables.map(cable => {
		const {aToB, bToA} = effectiveCable(network, cable, impairments);
		return {...cable, impairment: {aToB, bToA}};
	});
	// A fault that sets a cable's delay leaves nothing of it to estimate.
	const stated = new Set(
		impairments.flatMap(({cable, direction, settings}) =>
			direction === 'both' && settings.oneWayDelayMs !== undefined ? cable : [],
		),
	);
	const delays = cables.flatMap(cable => {
		const known = network.delays.cables[cable.id];
		return known && stated.has(cable.id)
			? [[cable.id, {...known, ...statedDelayOf(cable)}] as const]
			: [];
	});
	return {
		...network,
		cables,
		devices: network.devices.map(device => ({
			...device,
			ports: device.ports.map(port => ({
				...port,
				mtuBytes: sendingBytes(network, {device: device.id, port: port.name}, effects),
			})),
		})),
		delays: {...network.delays, cables: {...network.delays.cables, ...Object.fromEntries(delays)}},
	};
});

/** Linux lowers a VLAN's MTU with that of the interface beneath it. */
export function sendingBytes(network: Network, end: PortRef, effects: readonly Effect[]): number {
	const port = portOf(network, end);
	const [, parent] = port.over?.kind === 'vlan' ? portsBeneath(network, end) : [];
	const parentBytes = parent && effectiveMtuBytes(end.device, parent, effects);
	return Math.min(
		effectiveMtuBytes(end.device, port, effects),
		parentBytes === parent?.mtuBytes ? Infinity : (parentBytes ?? Infinity),
	);
}
