/** Finds machines that the cluster depends on and that are its own guests: a QDevice, a NAS, a firewall. */
import {uniq} from 'es-toolkit/array';
import {listed} from '../../../core/text.ts';
import {intersects} from '../../../core/lists.ts';
import type {ImportedCluster} from '../cluster/cluster.ts';
import {serverNameOfHost} from '../cluster/names.ts';
import {addressesOfNode, isMember} from '../cluster/stack.ts';
import type {GuestConfig} from '../facts.types.ts';
import {sectionAt, sectionValueOf} from '../formats/_sections.ts';
import {noteDropped, noteSerious, type Notes} from '../../../model/draft/import-notes.ts';
import {namesOf} from '../named.ts';
import {ask} from '../notes.ts';

/** Finds the server of the design that is really this guest, by its address or its name. */
export function findGuestMachine(
	{guest, server}: {readonly guest: GuestConfig; readonly server: string},
	{facts, nodes, members, configuration}: ImportedCluster,
	notes: Notes,
): string | undefined {
	const isItsName = (host: string): boolean =>
		guest.name !== '' &&
		serverNameOfHost(host).toLowerCase() === serverNameOfHost(guest.name).toLowerCase();
	const named = facts.hosts.filter(line => line.names.some(isItsName));
	const addresses = [...guest.addresses, ...named.map(line => line.address)];
	const net = sectionAt(configuration, 'quorum.device.net');
	const machine = nodes.find(
		node =>
			!isMember(node) &&
			(intersects(addressesOfNode(node), addresses) ||
				(node.role === 'arbiter' && isItsName(sectionValueOf(net, 'host') ?? '-'))),
	);
	const what = `guest ${guest.id} (${guest.name}) on ${server}`;
	if (machine?.role === 'arbiter') {
		noteSerious(
			notes,
			`The QDevice runs in ${what}, so that node takes two votes with it. Run qnetd on a server outside the cluster.`,
			guest.from,
		);
	} else if (machine !== undefined) {
		noteSerious(
			notes,
			`The server ${machine.name} is ${what}, and stops with that node.`,
			guest.from,
		);
	} else if (
		members.some(({interfaces}) =>
			interfaces.some(({gateway}) => addresses.includes(gateway ?? '')),
		)
	) {
		noteDropped(notes, `The nodes’ gateway is ${what}. The design has it outside the cluster.`, {
			from: guest.from,
		});
	}
	return machine?.name;
}

/** Asks whether the QDevice runs in a guest with a suggestive name. The files show a VM's address only if cloud-init sets it. */
export function askAboutQdevice({facts, nodes}: ImportedCluster, notes: Notes): void {
	const likely = facts.guests.filter(
		({name, addresses}) =>
			addresses.length === 0 && /qdev|qnet|quorum|witness|arbiter|tiebreak/i.test(name),
	);
	const arbiter = nodes.find(({role}) => role === 'arbiter');
	if (arbiter !== undefined && likely.length > 0) {
		ask(
			notes,
			`Does the QDevice run in the guest ${listed(uniq(namesOf(likely)))}? ` +
				`A server of its own is assumed. If it does, write \`machine: ${arbiter.name}\` at that guest.`,
			{weight: 97, path: ['servers', arbiter.name]},
		);
	}
}
