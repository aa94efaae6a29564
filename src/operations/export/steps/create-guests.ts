/** The runbook's step in which the reader creates the guests. */
import {uniq} from 'es-toolkit/array';
import {groupBy, groupsOf} from '../../../core/group-by.ts';
import {formatDurationMs} from '../../../core/units.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {type GuestUplink, guestUplinks} from '../../../model/network/queries/guest-uplinks.ts';
import {portOf} from '../../../model/network/queries/lookup.ts';
import type {Guest} from '../../../model/network/workload.types.ts';
import {formatDesignSize, formatNameRanges, when} from '../../procedures/blocks.ts';
import {proxmoxVersion, guestsOf, namesOf} from '../../procedures/servers.ts';
import type {SetupStep} from '../export.types.ts';
import {storageId} from '../storage/_proxmox.ts';
import {sharesNodeAddress} from '../../../model/network/queries/guest-address.ts';
import {vmidsOf} from '../../../model/workload/guest-ids.ts';
import {haGuests} from '../../../model/workload/ha-rules.ts';
import {dependsOnOrder} from '../../../model/workload/other-orders.ts';
import {failoverIpsOf} from '../../../model/workload/public-addresses.ts';

export function guestsStep(network: Network): SetupStep | null {
	const {services} = network.workload;
	if (services.length === 0) {
		return null;
	}
	const byCells = groupsOf(services, guest => cellsOf(network, guest).join('\n'));
	const numbers = hasNumbersToKeep(network) ? vmidsOf(services) : null;
	const moves = groupBy(
		services.filter(({users}) => (users?.addressMovesMs ?? null) !== null),
		({users}) => users?.addressMovesMs ?? 0,
	);
	return {
		title: 'Guests',
		left: [
			`Create or restore the ${services.length === 1 ? 'guest' : `${services.length} guests`}.`,
			...services.flatMap(({name, machine}) =>
				when(
					machine !== null,
					`${name} is the server ${machine ?? ''}: it has to run before the first step that names it.`,
				),
			),
			...hosterConditions(network),
			...[...moves].map(
				([ms, guests]) =>
					`After a failover, something has to move the address of ${formatNameRanges(namesOf(guests))} at the hoster within ${formatDurationMs(ms)}.`,
			),
			...sharedIpTexts(network),
		],
		...(proxmoxVersion(network) > 0 && {
			text:
				'Later steps find a guest’s VMID by its name (with `-` for `_`), so give the guests these names.' +
				(numbers === null
					? ''
					: ' Keep the VMIDs in brackets too: their order decides where HA guests restart, and so whether they fit.'),
		}),
		commands: [],
		tables: [
			{
				head: ['Node', 'Kind', 'Cores', 'Memory', 'Disk', 'Storage', 'Network', 'Guests'],
				rows: byCells.map(guests => [
					...cellsOf(network, guests[0]),
					numbers === null
						? formatNameRanges(namesOf(guests))
						: guests.map(guest => `${guest.name} (${numbers.get(guest)})`).join(', '),
				]),
			},
		],
	};
}

/** Whether the order of the VMIDs can change a node's load after a failure. */
const hasNumbersToKeep = (network: Network): boolean =>
	proxmoxVersion(network) > 0 && dependsOnOrder(network, haGuests(network));

/** Says which guests behind NAT may share a failover IP. HA picks a node for each guest by itself (pve-docs, ha-manager, Basic Scheduler). */
function sharedIpTexts(network: Network): readonly string[] {
	const ips = failoverIpsOf(network).filter(({guests}) => sharesNodeAddress(network, guests[0]));
	const shared = ips
		.filter(({guests}) => guests.length > 1)
		.map(({guests}) => formatNameRanges(namesOf(guests)));
	const alone = groupsOf(ips, ({guests}) => guests[0].server)
		.filter(({length}) => length > 1)
		.flat()
		.flatMap(({guests}) => (guests.length === 1 ? guests : []));
	return [
		...when(
			shared.length > 0,
			`These guests restart together, and can share a failover IP: ${shared.join('; ')}. Move them only together.`,
		),
		...when(
			alone.length > 0,
			`Order a failover IP for each of ${formatNameRanges(namesOf(alone).toSorted())}: ` +
				'HA may restart a node’s guests on different nodes, and an address goes to one. ' +
				'Guests that share one have to restart together. For that, rank the nodes in their `group`, and prove and export the design again.',
		),
	];
}

/** What a hoster demands of guests on its networks, once for each interface that they are on. */
function hosterConditions(network: Network): readonly string[] {
	const conditions = guestsOf(network).flatMap(guest =>
		guestUplinks(network, guest, guest.server).flatMap(uplink => conditionsAt(network, uplink)),
	);
	return uniq(conditions);
}

/** Says what guests on this uplink need. Most hosters disable a port with several MAC addresses (pve-docs, Routed Configuration). */
function conditionsAt(network: Network, {provider, port}: GuestUplink): readonly string[] {
	const {name, over, mtuBytes} = portOf(network, port);
	const isBridge = over?.kind === 'bridge';
	if (provider.kind === 'router') {
		return [
			isBridge
				? `${name} is on the hoster’s public network. Start a guest there only with a MAC address that the hoster has issued for its IP address, ` +
					'or the hoster may block the server. An address without one has to be routed to a bridge without ports.'
				: `${name} is on the hoster’s public network, and is no bridge. Create a bridge without ports for the guests, and route their addresses to it.`,
		];
	}
	const macsMax = provider.kind === 'switch' ? provider.macsPerPortMax : undefined;
	return [
		...when(
			!isBridge,
			`${name} is no bridge. Guests need one that holds it, with the node’s address.`,
		),
		`Guests on ${name} take their addresses from ${provider.id}. For public ones, order a subnet for that network from the hoster.`,
		...when(mtuBytes < 1500, `Set an MTU of ${mtuBytes} in the guests on ${name}.`),
		...when(
			macsMax !== undefined,
			`${provider.id} accepts ${macsMax ?? 0} MAC addresses from each node, also after a failover.`,
		),
	];
}

function cellsOf(network: Network, guest: Guest): readonly string[] {
	const {server, kind, cpuCores, memoryBytes, diskBytes, storage, replication, users} = guest;
	const local = replication === null ? 'local' : 'local ZFS';
	return [
		server,
		kind === 'vm' ? 'VM' : 'container',
		cpuCores === 0 ? '' : String(cpuCores),
		formatDesignSize(memoryBytes),
		formatDesignSize(diskBytes),
		storage === 'local' ? local : storage === 'none' ? '' : storageId(network, storage),
		users?.ports.find(({device}) => device === server)?.port ?? '',
	];
}
