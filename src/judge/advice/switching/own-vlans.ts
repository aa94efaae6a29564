import {uniq} from 'es-toolkit/array';
import {groupBy} from '../../../core/group-by.ts';
import type {DesignSpec} from '../../../model/design/design.types.ts';
import type {PortRef, Segment} from '../../../model/network/network.types.ts';
import {portOf} from '../../../model/network/queries/lookup.ts';
import {ipv4SubnetsOf, sharedSegments} from '../../../model/network/queries/shared-segments.ts';
import {drop, entryOf, freeName} from '../../../model/edit/spec.ts';
import {isInSubnet} from '../../../model/network/subnet.ts';
import {DEFAULT_VLAN} from '../../../model/network/vlan.ts';
import {allowTag, findFreeVlans, isSwitch, type Lead, leadsBeneath} from '../cabling/_cabling.ts';
import type {RepairKind, DesignAsWritten} from '../_change.ts';
import {formatNamesBriefly} from '../_repair.ts';
import {findInterface, listEntries, withoutPrefix} from '../_sections.ts';

/** Subnets that share a broadcast domain get a VLAN each, on the switch ports of their NICs. */
export const ownVlans: RepairKind = design => {
	const {spec, network} = design;
	const segments = uniq(sharedSegments(network).map(({segment}) => segment));
	const moves = segments.flatMap(segment => subnetsToMove(design, segment));
	const cables = moves.flatMap(({leads}) => leads.map(({name}) => name));
	const isManaged = ({far}: Lead): boolean =>
		isSwitch(spec, far) && spec.switches?.[far]?.kind !== 'unmanaged';
	if (
		moves.length === 0 ||
		uniq(cables).length < cables.length ||
		!moves.every(({leads}) => leads.length > 0 && leads.every(isManaged))
	) {
		return [];
	}
	const vlans = findFreeVlans(network, moves.length);
	const words = moves.map(({subnet}, index) => `${subnet} into VLAN ${vlans[index] ?? ''}`);
	const vlanOf = (address: string): number | undefined =>
		vlans[moves.findIndex(({subnet}) => isInSubnet(withoutPrefix(address), subnet))];
	const furtherAddresses = segments
		.flatMap(({ports}) => ports)
		.flatMap(port => secondAddresses(design, port, vlanOf));
	const tags = furtherAddresses.map(
		({device, port, address, tag}) =>
			` Move ${address} of ${device} to the tagged VLAN ${tag} on its ${port}.`,
	);
	const change = (draft: DesignSpec): void => {
		for (const [index, {leads}] of moves.entries()) {
			moveInto(draft, leads, vlans[index] ?? DEFAULT_VLAN);
		}
		furtherAddresses.forEach(second => moveToTag(draft, second));
	};
	return [
		{
			id: 'own-vlans',
			title: `On the switches, put ${formatNamesBriefly(words)}.${tags.join('')}`,
			change,
		},
	];
};

/** Returns all subnets of a segment except the one that stays, which has a gateway or Proxmox VE's default bridge, or else the most servers. */
function subnetsToMove({spec, network}: DesignAsWritten, {ports}: Segment) {
	const bySubnet = groupBy(
		ports.filter(port => ipv4SubnetsOf(network, port).length > 0),
		port => ipv4SubnetsOf(network, port)[0] ?? '',
	);
	const weightOf = (members: readonly PortRef[]): number =>
		members.some(port => portOf(network, port).gateway !== null || port.port === 'vmbr0')
			? ports.length + 1
			: members.length;
	return [...bySubnet]
		.toSorted(([, a], [, b]) => weightOf(b) - weightOf(a))
		.slice(1)
		.map(([subnet, members]) => ({
			subnet,
			leads: members.flatMap(port => leadsBeneath({spec, network}, port)),
		}));
}

type SecondAddress = PortRef & {
	readonly address: string;
	readonly tag: number;
	readonly cables: readonly string[];
};

/** The further addresses of an interface that end up in another VLAN than its first address. */
function secondAddresses(
	design: DesignAsWritten,
	end: PortRef,
	vlanOf: (address: string) => number | undefined,
): readonly SecondAddress[] {
	const {address: first = '', moreAddresses = []} =
		findInterface(design.spec, end.device, end.port) ?? {};
	return moreAddresses
		.filter(address => vlanOf(address) !== vlanOf(first))
		.map(address => {
			const leads = leadsBeneath(design, end);
			const tag = vlanOf(address) ?? leads[0]?.cable.vlans?.untagged ?? DEFAULT_VLAN;
			return {...end, address, tag, cables: leads.map(({name}) => name)};
		});
}

function moveToTag(draft: DesignSpec, {device, port, address, tag, cables}: SecondAddress): void {
	const {interfaces} = entryOf(draft.servers, device);
	const lower = entryOf(interfaces, port);
	lower.moreAddresses = lower.moreAddresses?.filter(other => other !== address);
	if (lower.moreAddresses?.length === 0) {
		drop(lower, 'moreAddresses');
	}
	interfaces[freeName(`vlan${tag}`, Object.keys(interfaces))] = {
		kind: 'vlan',
		of: port,
		tag,
		address,
	};
	allowTag(draft, cables, tag);
}

/** Moves switch ports into a VLAN. The ports keep the tags that they passed, and trunks with a list of VLANs get the new one. */
function moveInto(draft: DesignSpec, leads: readonly Lead[], vlan: number): void {
	const hasTags = Object.values(draft.servers).some(({interfaces}) =>
		Object.values(interfaces).some(({kind, vlans}) => kind === 'vlan' || vlans !== undefined),
	);
	for (const [name, cable] of listEntries(draft.cables)) {
		const {ends, vlans} = cable;
		if (leads.some(lead => lead.name === name)) {
			cable.vlans = {...(vlans ?? (hasTags && {tagged: 'all'})), untagged: vlan};
		} else if (vlans && vlans.tagged !== 'all' && ends.every(end => isSwitch(draft, end))) {
			vlans.tagged = [...(vlans.tagged ?? []), vlan];
		}
	}
}
