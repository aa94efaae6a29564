/**
 * An import puts a stand-in in place of a gateway outside the subnet, and keeps the real lines (import/cluster/gateways.ts).
 * A design that states such a gateway is compared with those lines.
 */
import type {DesignSpec} from '../../model/design/design.types.ts';
import type {Network, Port} from '../../model/network/network.types.ts';
import {isOffSubnet, parseAddress} from '../../model/network/subnet.ts';
import {portsOf} from './machines.ts';

export function withRealGateways(
	found: Network,
	spec: DesignSpec | null,
	proven: Network,
): Network {
	const statesOne = (id: string): boolean =>
		(portsOf(proven, id) ?? []).some(
			({gateway, addresses}) => gateway !== null && isOffSubnet(gateway, addresses),
		);
	const devices = found.devices.map(device => {
		const interfaces = spec?.servers[device.id]?.interfaces ?? {};
		return statesOne(device.id)
			? {
					...device,
					ports: device.ports.map(port => asWritten(port, interfaces[port.name]?.extraLines)),
				}
			: device;
	});
	return {...found, devices};
}

function asWritten(port: Port, [first = '', second = '']: readonly string[] = []): Port {
	const real = parseAddress(/^address (\S+)$/.exec(first)?.[1] ?? '');
	const gateway = /^gateway (\S+)$/.exec(second)?.[1];
	return real === null || gateway === undefined
		? port
		: {
				...port,
				gateway,
				addresses: port.addresses.map(held => (held.address === real.address ? real : held)),
			};
}
