/**
 * Forecasts what happens to a floating address of keepalived or ucarp. Each group of holders that hear each other elects its
 * own master. Two masters do harm only if another server reaches both.
 */
import {rankedHolders} from '../../model/network/queries/address-holders.ts';
import {accessOf} from '../../model/network/queries/users.ts';
import type {DeviceId} from '../../core/ids.ts';
import type {Network} from '../../model/network/network.types.ts';
import {deviceOf, portKey} from '../../model/network/queries/lookup.ts';
import {hearersOf} from '../../model/network/queries/path.ts';
import {silentBothWays} from '../../model/network/queries/guest-network.ts';
import {NOTHING_REMOVED, type Removal} from '../../model/network/queries/removal.ts';
import type {FloatingAddress, GuestGateway} from '../../model/network/workload.types.ts';
import {usedGuests} from './users.ts';
import {UNTIL_REPAIR} from '../disruptions.ts';
import type {Disruption} from '../outcome.types.ts';
import type {Cause} from '../cause.types.ts';
import {cablesOfDevices, devicesJoinedBy} from '../../model/network/queries/cable-ends.ts';

export function forecastAddresses(network: Network, removal: Removal): readonly Disruption[] {
	return network.workload.addresses.flatMap((address): readonly Disruption[] => {
		const common = {subject: 'address', ids: [address.name], ...UNTIL_REPAIR} as const;
		const heard = listHeardGroups(network, address, removal);
		const before = findAnsweringServers(network, address);
		const holders = heard.filter(isReached).flatMap(({holders: [first]}) => first ?? []);
		if (holders.length > 1 && before.length < 2) {
			const cause: Cause = servesEachSide(network, address, removal)
				? {kind: 'gateway-per-side', holders}
				: twoHoldersOf(network, address, holders);
			return [{...common, state: 'held-twice', cause}];
		}
		return !isServed(network, address, {heard, removal}) && before.length > 0
			? [{...common, state: 'unheld', cause: {kind: 'no-holder'}}]
			: [];
	});
}

/** A holder that still sends keeps the address from the others, also if no packet gets to it. */
function isServed(
	network: Network,
	address: FloatingAddress,
	{heard, removal}: {readonly heard: readonly HolderGroup[]; readonly removal: Removal},
): boolean {
	const twoWay = silentBothWays(removal);
	const bothWays = twoWay === removal ? heard : listHeardGroups(network, address, twoWay);
	const isReachable = (id: DeviceId) => bothWays.some(({holders}) => holders.includes(id));
	return heard.some(({holders}) => holders.slice(0, 1).some(isReachable));
}

/**
 * The groups of holders that count. If several holders still hear each other and no user does, their network works. Then it is the address's only
 * user that is cut off, which is no loss of the address.
 */
export function listHeardGroups(
	network: Network,
	address: FloatingAddress,
	removal: Removal,
): readonly HolderGroup[] {
	const groups = groupHolders(network, address, removal);
	return groups.some(isReached)
		? groups.filter(isReached)
		: groups.filter(({holders}) => holders.length > 1);
}

export const twoHoldersOf = (
	network: Network,
	address: FloatingAddress,
	holders: readonly DeviceId[],
): Cause => ({kind: isGatewayAddress(network, address) ? 'two-gateways' : 'two-holders', holders});

/**
 * Whether the address is a gateway. Two routers with one gateway address cut users off, but two servers with one service
 * address both accept writes.
 */
export const isGatewayAddress = (network: Network, address: FloatingAddress): boolean =>
	isOfFirewalls(network, address) ||
	network.workload.services.some(({users}) => isAddress(users?.gateway, address.name));

export const isOfFirewalls = (network: Network, {holders}: FloatingAddress): boolean =>
	holders
		.map(({device}) => deviceOf(network, device))
		.every(device => device.kind === 'server' && device.isFirewall);

/** Whether the network is split so that each side has one of the firewalls, and no machine hears two of them. */
export function servesEachSide(
	network: Network,
	address: FloatingAddress,
	removal: Removal,
): boolean {
	if (!isOfFirewalls(network, address)) {
		return false;
	}
	const sides = groupHolders(network, address, removal).filter(isReached);
	const hearers = sides.flatMap(({heard}) => [...heard.keys()]);
	return sides.length > 1 && new Set(hearers).size === hearers.length;
}

const isAddress = (gateway: GuestGateway | null | undefined, name: string): boolean =>
	gateway?.kind === 'address' && gateway.address === name;

/** Whether users reach a guest through this address, according to the design or to the default route of the guest's node. */
export function leadsToGuests(network: Network, name: string): boolean {
	return usedGuests(network).some(guest => {
		const {basis, attachments} = accessOf(network, guest, guest.server);
		return basis !== 'unknown' && attachments.some(({gateway}) => isAddress(gateway, name));
	});
}

type HolderGroup = {
	readonly holders: readonly DeviceId[];
	/** Whether any user of the address reaches this group. */
	readonly isReached: boolean;
	/** The ports that hear its first holder. */
	readonly heard: ReadonlyMap<string, unknown>;
};

/** The servers that answer for the address while nothing has failed. More than one is a mistake in the design. */
export function findAnsweringServers(
	network: Network,
	address: FloatingAddress,
): readonly DeviceId[] {
	return groupHolders(network, address, NOTHING_REMOVED)
		.filter(isReached)
		.flatMap(({holders: [first]}) => first ?? []);
}

const isReached = (group: HolderGroup): boolean => group.isReached;

/** Groups the running holders by which of them hear each other. In each group, the highest priority gets the address. */
export function groupHolders(
	network: Network,
	address: FloatingAddress,
	removal: Removal,
): readonly HolderGroup[] {
	const running = rankedHolders(address).filter(({device}) => !removal.devices.has(device));
	const groups: (HolderGroup & {
		holders: DeviceId[];
		multicastHearers: ReadonlyMap<string, unknown>;
	})[] = [];
	for (const holder of running) {
		const group = groups.find(({multicastHearers}) => multicastHearers.has(portKey(holder)));
		if (group !== undefined) {
			group.holders.push(holder.device);
			continue;
		}
		const heard = hearersOf(network, holder, {removal, multicast: false});
		groups.push({
			holders: [holder.device],
			heard,
			// VRRP (RFC 5798, 5.1.1.2) and CARP speak to a multicast group, unless keepalived has `unicast_peer`.
			multicastHearers: hearersOf(network, holder, {removal, multicast: !address.unicast}),
			isReached: isUsed(network, holder, {heard, removal, holders: address.holders}),
		});
	}
	return groups;
}

type HolderContext = {
	readonly heard: ReadonlyMap<string, unknown>;
	readonly removal: Removal;
	readonly holders: FloatingAddress['holders'];
};

/**
 * Whether any server other than the holders hears this holder. If the design has no other server on that network, the users
 * are assumed to be behind the holder's switch.
 */
function isUsed(
	network: Network,
	holder: FloatingAddress['holders'][number],
	{heard, removal, holders}: HolderContext,
): boolean {
	const segment = network.segments.find(({ports}) =>
		ports.some(({device, port}) => device === holder.device && port === holder.port),
	);
	const others = (segment?.ports ?? []).filter(
		({device}) =>
			!holders.some(candidate => candidate.device === device) &&
			segment?.switches.includes(device) !== true,
	);
	if (others.length > 0) {
		return others.some(port => heard.has(portKey(port)));
	}
	const switches = segment?.switches ?? [];
	return (
		switches.length === 0 ||
		cablesOfDevices(network, [holder.device]).some(
			id =>
				!removal.cables.has(id) &&
				devicesJoinedBy(network, id).some(
					end => switches.includes(end) && !removal.devices.has(end),
				),
		)
	);
}
