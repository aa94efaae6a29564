import {oneOrMany} from '../../../core/text.ts';
import type {DesignSpec} from '../../../model/design/design.types.ts';
import {addCableLike, removeCable} from '../../../model/edit/cables.ts';
import {lookupOf, portKey} from '../../../model/network/queries/lookup.ts';
import {portsBeneath} from '../../../model/network/queries/ports-beneath.ts';
import {type GuestMachine, guestMachines} from '../../../model/workload/guest-machines.ts';
import {isDeviceLost} from '../_caused-losses.ts';
import {isSwitch, type Lead, leadsBeneath} from '../cabling/_cabling.ts';
import type {DesignAsWritten, RepairKind} from '../_change.ts';
import {formatNamesBriefly} from '../_repair.ts';
import {listThirdVotes} from '../votes/_third-votes.ts';
import {isOnlyWitness} from '../votes/_witness-hosts.ts';
import type {PortRef} from '../../../model/network/network.types.ts';
import {drop, entryOf} from '../../../model/edit/spec.ts';

/** Moves a node, firewall or NAS from a guest to hardware of its own, since a guest stops with its node. A server that only votes is left to `witness`. */
export const ownMachine: RepairKind = (design, problem) => {
	const {cause, losses} = problem;
	const witnesses = listThirdVotes(design, problem).map(({holder}) => holder);
	const guests = guestMachines(design.network)
		.filter(({machine}) => !witnesses.includes(machine) || !isOnlyWitness(design, machine))
		.filter(
			({server}) =>
				cause === 'circular' ||
				cause === 'cold-start-order' ||
				losses.some(loss => isDeviceLost(loss, server)),
		);
	const names = guests.map(({name}) => name);
	const links = guests.flatMap(guest => listVirtualLinks(design, guest));
	const switches = formatNamesBriefly(links.map(({like}) => like.far));
	const cabling =
		links.length === 0 ? '' : ` Cable ${oneOrMany(guests, 'it', 'them')} to ${switches}.`;
	return names.length === 0
		? []
		: [
				{
					id: 'own-machine',
					title: `Run ${formatNamesBriefly(guests.map(({machine}) => machine))} on hardware of its own, not as a guest of the cluster.${cabling}`,
					// The guest stays, since it may do other work too.
					change(draft) {
						names.forEach(name => drop(draft.services?.[name], 'machine'));
						links.forEach(link => makeReal(draft, link));
					},
				},
			];
};

/** A cable from a guest to a port (`tap`) of a bridge in its host. `like` leads from that bridge to a switch, in the VLAN `tag`. */
type VirtualLink = {
	readonly cable: string;
	readonly end: string;
	readonly tap: PortRef;
	readonly bridge: string;
	readonly like: Lead;
	readonly tag: number | undefined;
};

function listVirtualLinks(
	design: DesignAsWritten,
	{machine, server}: GuestMachine,
): readonly VirtualLink[] {
	const {spec, network} = design;
	return network.cables.flatMap(({id, a, b}) => {
		const [end, tap] = a.device === machine ? [a, b] : [b, a];
		const isVirtual = end.device === machine && tap.device === server;
		const bridge = isVirtual ? lookupOf(network).masters.get(portKey(tap))?.name : undefined;
		if (bridge === undefined) {
			return [];
		}
		const onHost = {device: server, port: bridge};
		const like = leadsBeneath(design, onHost).find(({far}) => isSwitch(spec, far));
		const [tag] = portsBeneath(network, onHost).flatMap(({over}) =>
			over?.kind === 'vlan' ? over.tag : [],
		);
		return like === undefined ? [] : {cable: id, end: portKey(end), tap, bridge, like, tag};
	});
}

function makeReal(draft: DesignSpec, {cable, end, tap, bridge, like, tag}: VirtualLink): void {
	const {interfaces} = entryOf(draft.servers, tap.device);
	const written = entryOf(interfaces, bridge);
	written.ports = (written.ports ?? []).filter(port => port !== tap.port);
	drop(interfaces, tap.port);
	removeCable(draft, cable);
	addCableLike(draft, [end, like.far], {
		...like.cable,
		...(tag !== undefined && {vlans: {untagged: tag}}),
	});
}
