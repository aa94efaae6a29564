import type {Network, PortRef} from '../network.types.ts';
import type {AddressHolder} from '../workload.types.ts';
import {hasPort, portOf} from './lookup.ts';

/** The holder's interface, and the port that answers its pings there; `null`: it pings nothing that the design has. */
export function probedPorts(
	network: Network,
	{device, probe}: AddressHolder,
): readonly [holder: PortRef, gateway: PortRef] | null {
	if (probe === null) {
		return null;
	}
	const gateway = network.segments
		.find(({ports}) => hasPort(ports, {device, port: probe.port}))
		?.ports.find(end =>
			portOf(network, end).addresses.some(held => held.address === probe.address),
		);
	return gateway === undefined ? null : [{device, port: probe.port}, gateway];
}
