/** Checks whether each address is configured, with its MTU, on as many NICs of its own as the design has. */
import {isSubset, uniq} from 'es-toolkit/array';
import {counted, listed, oneOrMany} from '../../../core/text.ts';
import type {InterfaceAddress, Port} from '../../../model/network/network.types.ts';
import {isCard} from '../../import/formats/_interface.ts';
import {namesOf} from '../../import/named.ts';
import type {AcceptanceCheck, AcceptanceItem} from '../acceptance.types.ts';
import {designedBelow, foundBelow, type Matched, type MatchedNode} from '../match.ts';
import {
	configuredAs,
	holdersOf,
	interfaceNamed,
	type Machine,
	prefixLengthOf,
	READ,
} from '../read/machine.ts';
import {gapOf, outputOf} from '../../collect/script.ts';
import {
	buildAcceptanceCheck,
	failedItem,
	type ItemMeasurement,
	nodeItem,
	passedItem,
	countPassing,
	unmeasuredItem,
} from './_check.ts';

type Place = {readonly matched: Matched; readonly node: MatchedNode; readonly port: Port};

export function addressChecks(matched: Matched): readonly AcceptanceCheck[] {
	const items = matched.nodes.flatMap(node =>
		node.server.ports.flatMap(port =>
			port.addresses.map(designedAddress => itemOf({matched, node, port}, designedAddress)),
		),
	);
	const head = {id: 'addresses', title: 'Addresses and interfaces'};
	const designed = `${items.length} ${oneOrMany(items, 'address', 'addresses')}`;
	return buildAcceptanceCheck(
		{...head, designed, measured: `${countPassing(items)} as designed`},
		items,
	);
}

function itemOf(place: Place, designedAddress: InterfaceAddress): AcceptanceItem {
	const {server} = place.node;
	const nics = designedBelow(server, place.port).length;
	const subject = `${designedAddress.address} on ${server.id}`;
	const designed = `/${designedAddress.prefixLength}${nics === 0 ? '' : `, MTU ${place.port.mtuBytes}, on ${counted(nics, 'NIC')}`}`;
	return nodeItem(place.node, {subject, designed}, machine =>
		judge(place, machine, designedAddress),
	);
}

const CORRECT = 'Correct /etc/network/interfaces.';

function judge(
	place: Place,
	machine: Machine,
	{address, prefixLength}: InterfaceAddress,
): ItemMeasurement {
	if (outputOf(machine.answers, READ.addresses) === null) {
		return unmeasuredItem(gapOf(machine.answers, READ.addresses));
	}
	const found = prefixLengthOf(machine, address);
	const isOnNics = designedBelow(place.node.server, place.port).length > 0;
	if (found === undefined) {
		return isOnNics
			? failedItem('not configured', renameRemedy(place, machine))
			: unmeasuredItem({
					measured: 'not configured yet',
					remedy: 'Set up tunnels and routing first.',
				});
	}
	if (found !== prefixLength) return failedItem(`/${found}`, CORRECT);
	const [holder] = holdersOf(machine, address);
	if (!isOnNics || holder === undefined) return passedItem(`/${found}`);
	const outcome = judgeNics(place, machine, holder.name);
	return outcome.status === 'fail' || holder.mtu === place.port.mtuBytes
		? outcome
		: failedItem(`${holder.name} has MTU ${holder.mtu ?? 'unknown'}`, CORRECT);
}

function judgeNics(place: Place, machine: Machine, holder: string): ItemMeasurement {
	const {matched, node, port} = place;
	const designed = designedBelow(node.server, port);
	const found = foundBelow(machine, node.server, port);
	const text =
		// The address is directly on a NIC.
		found.join() === holder
			? holder
			: `${holder} on ${found.length === 0 ? 'no NIC' : listed(found)}`;
	if (found.length !== designed.length) return failedItem(text, renameRemedy(place, machine));
	const designedNicNames = matched.nics
		.filter(nic => designed.includes(nic.port))
		.map(({name}) => name);
	return isSubset(designedNicNames, found)
		? passedItem(text)
		: failedItem(`${text}, so networks share NICs otherwise than designed`, CORRECT);
}

/**
 * Returns the advice for a NIC that was renamed. A NIC is named after its position on the PCI bus, which a new PCI
 * card can shift.
 */
function renameRemedy({matched, node}: Place, machine: Machine): string {
	const named = machine.facts.configured.flatMap(iface =>
		isCard(iface) ? [iface.name] : iface.ports,
	);
	const absent = uniq(named).filter(
		name =>
			!interfaceNamed(machine, name) &&
			(configuredAs(machine, name)?.kind ?? 'card') === 'card' &&
			name !== 'lo',
	);
	const used = matched.nics.filter(nic => nic.node === node).map(({name}) => name);
	const unused = namesOf(machine.facts.running.filter(isCard)).filter(name => !used.includes(name));
	return absent.length === 0 || unused.length === 0
		? CORRECT
		: `/etc/network/interfaces names ${listed(absent)}, which the server does not have; unused: ${listed(unused)}. ` +
				`A new card can rename NICs. Correct the file, then pin the names with \`pve-network-interface-pinning generate\`.`;
}
