/** The MLAG pairs and stacks of a design, with the role of each bridge port in the lab. */
import type {CableId, DeviceId} from '../../../core/ids.ts';
import {memoize} from '../../../core/memoize.ts';
import type {Network, Switch} from '../../../model/network/network.types.ts';
import {switchGroups, type SwitchGroup} from '../../../model/network/queries/mlag.ts';
import {switchesOf} from '../../../model/network/queries/lookup.ts';
import {labSwitchPorts, type SwitchPort} from './aggregates.ts';

export type LabMlagMember = {
	readonly device: Switch;
	readonly primary: Switch;
	/** Its place in the group, from 0. */
	readonly rank: number;
	readonly ports: readonly MemberPort[];
};

export type MemberPort = SwitchPort & {
	readonly cables: readonly CableId[];
	readonly isPeerLink: boolean;
	/** The number of its aggregate, if that ends on other members too. */
	readonly shared: number | null;
};

/** A group without shared aggregates and without a ring of peer links forwards like separate switches, and is built so. */
export const mlagGroups = memoize((network: Network): readonly (readonly LabMlagMember[])[] =>
	switchGroups(network)
		.map(group => membersOf(network, group))
		.filter(members => {
			const ports = members.flatMap(member => member.ports);
			const peerLinks = ports.filter(({isPeerLink}) => isPeerLink).length / 2;
			return ports.some(({shared}) => shared !== null) || peerLinks >= members.length;
		}),
);

export const findLabMlagMember = (network: Network, id: DeviceId): LabMlagMember | undefined =>
	mlagGroups(network)
		.flat()
		.find(({device}) => device.id === id);

function membersOf(
	network: Network,
	{members, peerCables, aggregates}: SwitchGroup,
): readonly LabMlagMember[] {
	const switches = switchesOf(network).filter(({id}) => members.includes(id));
	const withRole = (port: SwitchPort): MemberPort => {
		const cables = port.nics.flatMap(({cable}) => cable ?? []);
		const isOwn = (cable: CableId): boolean => cables.includes(cable);
		const shared = aggregates.findIndex(aggregate => aggregate.cables.some(isOwn));
		return {
			...port,
			cables,
			isPeerLink: peerCables.some(isOwn),
			shared: shared === -1 ? null : shared,
		};
	};
	return switches.map((device, rank) => ({
		device,
		primary: switches[0] ?? device,
		rank,
		ports: labSwitchPorts(network, device).map(withRole),
	}));
}
