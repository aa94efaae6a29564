/** The pings of `import --measure`, whose output is read back like a report. */
import {PING_HEADERS_BYTES} from '../../core/address-family.ts';
import {REPLIES_FOR_P99} from '../../model/design/schema/pings.ts';
import type {Network} from '../../model/network/network.types.ts';
import {isInSubnet, subnetOf} from '../../model/network/subnet.ts';
import {type Script, script} from './script.ts';

export type PingPlan = {readonly from: string; readonly commands: readonly string[]};

/** Six seconds a pair: enough for a p99, even if a few are lost. */
const PINGS = REPLIES_FOR_P99 + 10;
const LARGE_PINGS = 3;

/** Each pair once for its round trip, and with the largest packet that the interface allows. */
export function pingPlans({devices}: Network, nodes: readonly string[]): readonly PingPlan[] {
	const ports = devices
		.filter(({id}) => nodes.includes(id))
		.flatMap(({id, ports: serverPorts}) =>
			serverPorts.flatMap(({addresses, mtuBytes}) =>
				addresses.map(address => ({node: id, mtuBytes, address})),
			),
		);
	return nodes.map((from, index) => ({
		from,
		commands: ports
			.filter(({node}) => node === from)
			.flatMap(source =>
				ports
					.filter(
						({node, address}) =>
							nodes.indexOf(node) > index && isInSubnet(address.address, subnetOf(source.address)),
					)
					.flatMap(({address: {address}}) => [
						`ping -n -i 0.02 -c ${PINGS} ${address}`,
						`ping -n -q -i 0.2 -c ${LARGE_PINGS} -W 1 -M do -s ${source.mtuBytes - PING_HEADERS_BYTES[source.address.family]} ${address}`,
					]),
			),
	}));
}

export const pingScript = ({commands}: PingPlan): Script =>
	script(
		commands.map(command => `run ${command}`),
		{limitSeconds: 30, start: 'quiet'},
	);
