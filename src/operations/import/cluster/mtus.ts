/** Machines of one subnet whose MTUs differ: small packets pass, large ones vanish, and corosync or Ceph hangs under load only. */
import {familyOf, PING_HEADERS_BYTES} from '../../../core/address-family.ts';
import {groupBy} from '../../../core/group-by.ts';
import {listed} from '../../../core/text.ts';
import {noteSerious, type Notes} from '../../../model/draft/import-notes.ts';
import {networkOf, withoutPrefixLength} from '../addresses.ts';
import {mtuOf} from '../formats/_interface.ts';
import {ask} from '../notes.ts';
import type {ImportedNode} from './cluster.types.ts';
import {holdingsOf} from './stack.ts';

/** A machine without files gets the MTU of the nodes in its subnet. Asks about jumbo frames, unless it has answered a ping of that size. */
export function askAboutMtu(
	{name, interfaces}: ImportedNode,
	nodes: readonly ImportedNode[],
	notes: Notes,
): void {
	const answered = nodes.flatMap(({facts}) => facts.pings).filter(({received}) => received > 0);
	for (const iface of interfaces) {
		const [mtu, address] = [mtuOf(iface), withoutPrefixLength(iface.addresses[0] ?? '')];
		if (mtu > 1500 && !answered.some(ping => ping.to === address && ping.packetBytes >= mtu)) {
			const headerBytes = PING_HEADERS_BYTES[familyOf(address)];
			ask(
				notes,
				`Does ${iface.name} of ${name} have an MTU of ${mtu}, like the nodes? That is assumed. ` +
					`\`ping -M do -s ${mtu - headerBytes} ${address}\` from a node shows it.`,
				{weight: 50, path: ['servers', name, 'interfaces', iface.name]},
			);
		}
	}
}

export function compareMtus(nodes: readonly ImportedNode[], notes: Notes): void {
	const known = holdingsOf(nodes.filter(({isAssumed}) => !isAssumed));
	for (const [subnet, same] of groupBy(known, ({address}) => networkOf(address))) {
		const [{iface: first}] = same;
		if (same.some(({iface}) => mtuOf(iface) !== mtuOf(first))) {
			const values = same.map(({node, iface}) => `${mtuOf(iface)} on ${node.name}`);
			noteSerious(
				notes,
				`The MTUs in ${subnet} differ: ${listed(values, 8)}. Packets larger than the smallest vanish.`,
				first.from,
			);
		}
	}
}
