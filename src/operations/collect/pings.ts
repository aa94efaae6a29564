/** The pings of `import --measure`, whose output is read back like a report. */
import {PING_HEADERS_BYTES} from '../../core/address-family.ts';
import {REPLIES_FOR_P99} from '../../model/design/schema/pings.ts';
import type {InterfaceAddress, Network} from '../../model/network/network.types.ts';
import {isInSubnet, subnetOf} from '../../model/network/subnet.ts';
import {type Script, script} from './script.ts';

export type PingPlan = {readonly from: string; readonly commands: readonly string[]};

/** Six seconds a pair: enough for a p99, even if a few are lost. */
const PINGS = REPLIES_FOR_P99 + 10;
const LARGE_PINGS = 3;

/** An address of one of the nodes, with the others' addresses in its subnet. */
type SharedAddress = {
	readonly node: string;
	readonly held: InterfaceAddress;
	readonly mtuBytes: number;
	readonly peers: readonly {readonly node: string; readonly held: InterfaceAddress}[];
};

export function addressesWithPeers(
	{devices}: Network,
	nodes: readonly string[],
): readonly SharedAddress[] {
	const ends = devices
		.filter(({id}) => nodes.includes(id))
		.flatMap(({id: node, ports}) =>
			ports.flatMap(({addresses, mtuBytes}) => addresses.map(held => ({node, mtuBytes, held}))),
		);
	return ends.map(end => ({
		...end,
		peers: ends.filter(
			({node, held}) => node !== end.node && isInSubnet(held.address, subnetOf(end.held)),
		),
	}));
}

/** Each pair once for its round trip, and with the largest packet that the interface allows. */
export function pingPlans(network: Network, nodes: readonly string[]): readonly PingPlan[] {
	const ends = addressesWithPeers(network, nodes);
	return nodes.map((from, index) => ({
		from,
		commands: ends
			.filter(({node}) => node === from)
			.flatMap(({peers, mtuBytes}) =>
				peers
					.filter(({node}) => nodes.indexOf(node) > index)
					.flatMap(({held: {address, family}}) => [
						`ping -n -i 0.02 -c ${PINGS} ${address}`,
						`ping -n -q -i 0.2 -c ${LARGE_PINGS} -W 1 -M do -s ${mtuBytes - PING_HEADERS_BYTES[family]} ${address}`,
					]),
			),
	}));
}

export const pingScript = ({commands}: PingPlan): Script =>
	script(
		commands.map(command => `run ${command}`),
		{limitSeconds: 30, start: 'quiet'},
	);
