/** Imports the private networks that a hosting provider delivers as a VLAN, or routes. */
import {groupBy} from '../../../core/group-by.ts';
import {PROVIDER_PRESETS} from '../../../model/design/presets/providers.ts';
import {endOf, isInLayer2Network, type Layer2Network} from '../cluster/networks.ts';
import {isVlanOf, isVswitch} from '../cluster/rented.ts';
import type {Notes} from '../../../model/draft/import-notes.ts';
import {ABOUT_THE_PATH} from '../../../model/network/delays/open-path.ts';
import {STANDARD_MTU} from '../formats/_interface.ts';
import {ask} from '../notes.ts';
import {stated} from '../stated.ts';
import {cableNameOfNic} from './line-speed.ts';
import {hasPingReply} from './measured.ts';
import {carriesMulticast} from './multicast.ts';
import type {ClusterToWire, Wiring} from './wiring.types.ts';

export function addRentedNetworks(
	{nodes, vlans}: ClusterToWire,
	{wires, wiring}: {readonly wires: readonly Layer2Network[]; readonly wiring: Wiring},
	notes: Notes,
): void {
	for (const wire of wires) {
		const wireVlans = vlans.filter(vlan => wire.nics.some(isVlanOf([vlan])));
		const [first] = wireVlans;
		if (first === undefined || wire.nodes.length < 2) continue;
		const [to, isHetzner] = [`vlan${first.tag}`, isVswitch(first)];
		const hasPing = hasPingReply(nodes, isInLayer2Network(wire));
		wiring.providers[to] = stated({
			preset: isHetzner ? 'hetzner-vswitch' : 'switched',
			title: `The hoster’s VLAN ${first.tag}`,
			mtu: isHetzner || first.mtu === STANDARD_MTU ? null : first.mtu,
			multicast: carriesMulticast(nodes, wire, notes),
		});
		ask(
			notes,
			`What is VLAN ${first.tag}? A private network of the hoster is assumed${isHetzner ? ', Hetzner’s vSwitch by its number and MTU' : ''}.` +
				(hasPing ? '' : ' Ping over it, and give the output to `ringproof ping`.'),
			{weight: 85, path: ['providers', to], ...(!hasPing && {checks: [ABOUT_THE_PATH]})},
		);
		for (const vlan of wireVlans) {
			const {node, nic} = vlan;
			wiring.uplinks[cableNameOfNic(vlan)] = {from: endOf(vlan), to};
			wiring.sharedRisks[`${cableNameOfNic({node, name: nic})}-port`] = {
				kind: 'other',
				title: `${node}: one NIC for both networks`,
				cables: [`${node}-uplink`, cableNameOfNic(vlan)],
			};
		}
	}
}

export function addRoutedPrivateNetworks(
	{nodes}: ClusterToWire,
	{providers, uplinks}: Wiring,
	notes: Notes,
): void {
	const ends = nodes.flatMap(({name: node, providerRoutes = []}) =>
		providerRoutes.map(route => ({node, ...route})),
	);

	for (const [index, [subnet, subnetEnds]] of [...groupBy(ends, end => end.subnet)].entries()) {
		const to = index === 0 ? 'private' : `private${index + 1}`;
		const isHetzner = subnetEnds.some(
			({mtu}) => mtu === PROVIDER_PRESETS['hetzner-cloud'].mtuBytes,
		);
		providers[to] = {
			preset: isHetzner ? 'hetzner-cloud' : 'routed',
			title: `The hoster’s ${subnet}`,
		};
		for (const {node, nic} of subnetEnds) {
			uplinks[cableNameOfNic({node, name: nic})] = {from: `${node}.${nic}`, to};
		}
		ask(
			notes,
			`What is ${subnet}? A routed network of the hoster is assumed${isHetzner ? ', Hetzner Cloud’s by its MTU' : ''}.`,
			{weight: 85, path: ['providers', to]},
		);
	}
}
