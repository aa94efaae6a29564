/** A new cable from a server to a switch, with the address, speed and VLAN of the network that it is for. */
import {rewriteOvers, withInterfaces} from '../../judge/advice/_over.ts';
import {bondOf} from '../../judge/advice/cabling/_bond.ts';
import type {DesignSpec} from '../../model/design/design.types.ts';
import {freshSubnet, nextAddress} from '../../model/edit/addresses.ts';
import {withControllersAsServers} from '../../model/edit/arrays.ts';
import {makeBond} from '../../model/edit/bonds.ts';
import {addCableLike, freeInterface, spareNics} from '../../model/edit/cables.ts';
import {chooseSpareBeside} from '../../model/edit/cards.ts';
import {copyOf, entryOf, refuseEdit} from '../../model/edit/spec.ts';
import {type CableChoice, cableChoices, type NewCableEnds} from './networks.ts';

export function connectServerToSwitch(
	spec: DesignSpec,
	{subnet, ...ends}: NewCableEnds & {readonly subnet: string | null},
): string {
	const choice = cableChoices(spec, ends).find(candidate => candidate.subnet === subnet);
	if (choice === undefined && subnet !== null) {
		refuseEdit(`No switch carries \`${subnet}\`.`);
	}
	return withControllersAsServers(spec, () =>
		choice === undefined ? startNetwork(spec, ends) : WAYS[choice.way](spec, ends, choice),
	);
}

const WAYS = {join, plug, bond};

const freeNic = (spec: DesignSpec, server: string): string =>
	spareNics(spec, server)[0] ?? freeInterface(spec, [server], 'eth0');

function startNetwork(spec: DesignSpec, {server, to}: NewCableEnds): string {
	const [nic, address] = [freeNic(spec, server), `${freshSubnet(spec)}.1/24`];
	entryOf(spec.servers, server).interfaces[nic] = {address};
	addCableLike(spec, [`${server}.${nic}`, to]);
	return `Plugged ${server}.${nic} into ${to}, with the address ${address}.`;
}

/** Connects a server to a network on an access port, also where the others have the network as a tagged VLAN. */
function join(
	spec: DesignSpec,
	{server, to}: NewCableEnds,
	{like: {address: like, mtu, tag, lead}}: CableChoice,
): string {
	const [nic, address] = [freeNic(spec, server), nextAddress(spec, like)];
	const untagged = tag ?? lead?.cable.vlans?.untagged;
	entryOf(spec.servers, server).interfaces[nic] = copyOf({address, mtu});
	addCableLike(spec, [`${server}.${nic}`, to], {
		...lead?.cable,
		vlans: untagged === undefined ? undefined : {untagged},
	});
	return `Plugged ${server}.${nic} into ${to}, with the address ${address}${untagged === undefined ? '' : ` in VLAN ${untagged}`}.`;
}

function plug(
	spec: DesignSpec,
	{server, to}: NewCableEnds,
	{like: {nic, lead}}: CableChoice,
): string {
	addCableLike(spec, [`${server}.${nic}`, to], lead?.cable);
	return `Plugged ${server}.${nic} into ${to}.`;
}

function bond(
	spec: DesignSpec,
	{server, to}: NewCableEnds,
	{like: {nic: firstNic, lead}}: CableChoice,
): string {
	const serverSpec = entryOf(spec.servers, server);
	const present = bondOf(spec, server, firstNic);
	const spare = chooseSpareBeside(spec, {server, nic: firstNic}, spareNics(spec, server));
	const nic = spare ?? freeNic(spec, server);
	serverSpec.interfaces[nic] = copyOf({mtu: serverSpec.interfaces[firstNic]?.mtu});
	if (present === undefined) {
		const name = nameBond(spec, server, firstNic);
		makeBond(serverSpec, {bond: name, nic: firstNic, second: nic, mode: 'active-backup'});
		rewriteOvers(spec, (over, users) =>
			withInterfaces(over, users, (user, port) =>
				user === server && port === firstNic ? name : port,
			),
		);
	} else {
		present.ports?.push(nic);
	}
	addCableLike(spec, [`${server}.${nic}`, to], lead?.cable);
	return `Bonded ${firstNic} of ${server} with ${nic}, which is plugged into ${to}.`;
}

/** Takes the name that other servers have for the bond of this NIC, so that one choice under Bonds changes them all. */
function nameBond(spec: DesignSpec, server: string, nic: string): string {
	const [shared] =
		Object.values(spec.servers)
			.flatMap(({interfaces}) => Object.entries(interfaces))
			.find(([, {kind, ports}]) => kind === 'bond' && ports?.includes(nic) === true) ?? [];
	return freeInterface(
		spec,
		shared === undefined ? Object.keys(spec.servers) : [server],
		shared ?? 'bond0',
	);
}
