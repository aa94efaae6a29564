/** Edits that add a firewall between the guests and the internet, a standby firewall, and their uplinks. */
import type {Network} from '../network/network.types.ts';
import {accessOf} from '../network/queries/users.ts';
import {guestPortsOf} from '../network/queries/guest-network.ts';
import type {DesignSpec, InterfaceSpec, ServerSpec} from '../design/design.types.ts';
import {providerScope} from '../design/presets/providers.ts';
import {nextAddress, routedAddress} from './addresses.ts';
import {removeCable, writeLine} from './cables.ts';
import {setSupplies, suppliesOf} from './power.ts';
import {deviceReferences} from './references.ts';
import {isInSubnet} from '../network/subnet.ts';
import {addBox, addServer} from './servers.ts';
import {
	applySetting,
	copyOf,
	drop,
	endsFrom,
	entryOf,
	freeName,
	hostOf,
	isSwitch,
	lineNames,
	linesAt,
	nextName,
	nicOf,
	refuseEdit,
	writtenDevices,
} from './spec.ts';

export const writtenFirewalls = ({servers}: DesignSpec): readonly string[] =>
	Object.keys(servers).filter(name => servers[name]?.role === 'firewall');

/** Adds a firewall that is wired like a node on the guests' network. It takes the nodes' gateway address. */
export function addFirewall(spec: DesignSpec, network: Network): string {
	const {device: like, port} = guestPort(network);
	const {gateway} = entryOf(entryOf(spec.servers, like).interfaces, port);
	const owner = network.devices.find(({ports}) =>
		ports.some(({addresses}) => addresses.some(({address}) => address === gateway)),
	);
	const moving = network.workload.addresses.find(({address}) => address === gateway);
	if (owner !== undefined || moving !== undefined) {
		refuseEdit(`The guests’ gateway is \`${owner?.id ?? moving?.name ?? ''}\` already.`);
	}
	const name = addBox(spec, {
		like,
		port,
		name: nextName('fw1', writtenDevices(spec)),
		role: 'bystander',
	});
	const firewall = entryOf(spec.servers, name);
	firewall.role = 'firewall';
	setSupplies(firewall, suppliesOf(entryOf(spec.servers, like)));
	Object.values(firewall.interfaces).forEach(settings => drop(settings, 'gateway'));
	const lan = entryOf(firewall.interfaces, port);
	lan.address =
		gateway === undefined
			? (lan.address ?? routedAddress(spec).address)
			: `${gateway}/${lan.address?.split('/')[1] ?? '24'}`;
	const line = plugIntoInternet(spec, name);
	moveUsersOutside(spec);
	return `Added ${name} on the network of ${like}’s ${port}, with the line ${line}. The guests’ users are now behind it.`;
}

/** Removes `users` from guests whose users were at a switch, so that they count as behind the new firewall. */
function moveUsersOutside(spec: DesignSpec): void {
	for (const guest of Object.values(spec.services ?? {})) {
		const users = [guest.users ?? []].flat();
		if (guest.gateway === undefined && users.every(at => isSwitch(spec, at))) {
			drop(guest, 'users');
		}
	}
}

function guestPort(network: Network) {
	const [guest] = network.workload.services;
	const [member] = network.cluster?.members ?? [];
	const [port] =
		guest === undefined
			? ((member && guestPortsOf(network, member.device).ports) ?? [])
			: accessOf(network, guest, guest.server).attachments.map(way => way.port);
	return (
		port ?? refuseEdit('No node under `servers` has a network for guests that leads to a switch.')
	);
}

/** Connects a firewall to the internet, and returns the name of the new uplink. */
function plugIntoInternet(spec: DesignSpec, name: string): string {
	const {interfaces} = entryOf(spec.servers, name);
	const [nic = freeName('wan', Object.keys(interfaces))] = wanOf(spec, name) ?? [];
	interfaces[nic] ??= routedAddress(spec);
	const [provider = freeName('internet', writtenDevices(spec))] = Object.entries(
		spec.providers ?? {},
	).flatMap(([id, entry]) =>
		providerScope(id, entry) === 'internet' && entry.kind !== 'switched' ? id : [],
	);
	(spec.providers ??= {})[provider] ??= {preset: 'internet'};
	const line = nextName('uplink1', lineNames(spec));
	return writeLine(spec, {ends: [`${name}.${nic}`, provider], settings: {}, name: line});
}

export const wanOf = (spec: DesignSpec, firewall: string) =>
	Object.entries(entryOf(spec.servers, firewall).interfaces).find(
		([, settings]) => settings.gateway !== undefined,
	);

/** Adds a dedicated uplink for a firewall that has none, or shares one through a switch. */
export function addUplink(spec: DesignSpec, firewall: string): string {
	const [nic, wan] = wanOf(spec, firewall) ?? [];
	const before = linesAt(spec, firewall).find(({ends}) =>
		ends.includes(`${firewall}.${nic ?? ''}`),
	);
	if (before?.section === 'uplinks') {
		refuseEdit(
			`\`${firewall}\` has the line \`${before.name}\`. For a second line, add a second firewall.`,
		);
	}
	if (before !== undefined) {
		removeCable(spec, before.name);
		Object.assign(wan ?? {}, routedAddress(spec));
		// On lines of their own, firewalls share no outside address, and each has to notice when its line dies.
		for (const [name, address] of Object.entries(spec.addresses ?? {})) {
			if (Object.hasOwn(address.holders, firewall) && address.over === nic) {
				drop(spec.addresses, name);
			} else if (Object.hasOwn(address.holders, firewall) && address.track === nic) {
				address.probe = true;
			}
		}
	}
	return `Added the line ${plugIntoInternet(spec, firewall)}.`;
}

/** Adds a standby firewall with an uplink like the first one's. The first firewall's address becomes their shared VRRP address. */
export function addSecondFirewall(spec: DesignSpec, first: string): string {
	if (Object.values(spec.addresses ?? {}).some(({holders}) => Object.hasOwn(holders, first))) {
		refuseEdit(`\`${first}\` is one of a pair already.`);
	}
	const [over, lan] = lanOf(spec, first);
	const shared = lan.address ?? '';
	const vip = freeName('vip', [...Object.keys(spec.addresses ?? {}), ...writtenDevices(spec)]);
	const second = nextName(first, writtenDevices(spec));
	const holders = {[first]: {priority: 150}, [second]: {priority: 100}};
	lan.address = nextAddress(spec, shared);
	// The shared address is reserved first, so that the copy does not take it.
	applySetting(spec, {
		path: ['addresses', vip],
		value: {kind: 'keepalived', address: shared, over, holders},
	});
	// The copy joins no tunnel, because the far end routes each subnet to one peer only.
	const {overlays} = copyOf({overlays: spec.overlays});
	addServer(spec, first, second);
	applySetting(spec, {path: ['overlays'], value: overlays});
	keepVpnOnFirst(spec, {first, second, shared, firstAddress: hostOf(lan.address)});
	const [track] = wanOf(spec, first) ?? [];
	applySetting(spec, {path: ['addresses', vip, 'track'], value: track});
	if (track !== undefined && linesAt(spec, second).some(({section}) => section === 'uplinks')) {
		applySetting(spec, {path: ['addresses', vip, 'probe'], value: true});
	}
	useOtherSide(spec, second);
	for (const guest of Object.values(spec.services ?? {})) {
		guest.gateway &&= guest.gateway === first ? vip : guest.gateway;
	}
	const covered = linesAt(spec, first).map(({section, name}) => `${section.slice(0, -1)}:${name}`);
	[`server:${first}`, ...covered].forEach(id => drop(spec.requirements?.accept, id));
	return `Added ${second}, wired like ${first}. Both share the address ${hostOf(shared)} by VRRP.${vpnNote(spec, first)}`;
}

const tunnelsOf = (spec: DesignSpec, firewall: string) =>
	Object.entries(spec.overlays ?? {}).filter(([name]) =>
		deviceReferences(spec, firewall).some(({path}) => path.startsWith(`overlays.${name}.`)),
	);

/** Says what the standby of this firewall does not take over. It is empty if no tunnel ends at the firewall. */
export const vpnNote = (spec: DesignSpec, first: string): string =>
	tunnelsOf(spec, first).length === 0
		? ''
		: ` The VPN does not fail over: route the subnets behind it through ${first}’s own address.`;

type Pair = Readonly<Record<'first' | 'second' | 'shared' | 'firstAddress', string>>;

/** Routes the subnets behind the VPN through the first firewall's own address, on the standby and on all that used the shared address. */
function keepVpnOnFirst(spec: DesignSpec, {first, second, shared, firstAddress}: Pair): void {
	const gateway = hostOf(shared);
	const tunnelSubnets = tunnelsOf(spec, first).flatMap(([, {subnet}]) => subnet ?? []);
	const farSubnets = Object.entries(entryOf(spec.servers, first).routes ?? {})
		.filter(([, hop]) => tunnelSubnets.some(subnet => isInSubnet(hop, subnet)))
		.map(([subnet]) => subnet);
	for (const [name, server] of Object.entries(spec.servers)) {
		const usesGateway = Object.values(server.interfaces).some(
			settings => settings.gateway === gateway,
		);
		for (const subnet of [...farSubnets, ...tunnelSubnets]) {
			const hop = server.routes?.[subnet];
			if (name === second || hop === gateway || (usesGateway && hop === undefined)) {
				(server.routes ??= {})[subnet] = firstAddress;
			}
		}
	}
}

/** Returns the firewall's LAN interface. If it has several, this is the one that other servers use as their gateway, or else the first. */
function lanOf(spec: DesignSpec, name: string): readonly [string, InterfaceSpec] {
	const outside = linesAt(spec, name)
		.filter(line => line.section === 'uplinks' && !isPrivate(spec, endsFrom(line, name)[1]))
		.map(line => nicOf(endsFrom(line, name)[0]));
	const inside = Object.entries(entryOf(spec.servers, name).interfaces).filter(
		([nic, settings]) =>
			settings.address !== undefined && settings.gateway === undefined && !outside.includes(nic),
	);
	const gateways = Object.values(spec.servers)
		.flatMap(({interfaces}: ServerSpec) => Object.values(interfaces))
		.map(({gateway}) => gateway);
	return (
		inside.find(([, settings]) => gateways.includes(hostOf(settings.address))) ??
		inside[0] ??
		refuseEdit(`\`${name}\` has no address on the guests’ side.`)
	);
}

/** At a hoster, the guests' side is an uplink too. */
function isPrivate({providers}: DesignSpec, provider: string): boolean {
	return providerScope(provider, entryOf(providers, provider)) === 'private';
}

/** Moves a standby with one cable to the other switch and its site, and one with one power supply to the other feed, if those exist. */
function useOtherSide(spec: DesignSpec, second: string): void {
	const copy = entryOf(spec.servers, second);
	const [feed, otherSupply] = suppliesOf(copy);
	const dual = Object.values(spec.servers)
		.map(suppliesOf)
		.find(feeds => feeds.length > 1 && feeds.includes(feed ?? ''));
	if (dual !== undefined && otherSupply === undefined) {
		setSupplies(
			copy,
			dual.filter(other => other !== feed),
		);
	}
	const [only, ...more] = linesAt(spec, second).filter(({section}) => section === 'cables');
	if (only === undefined || more.length > 0) {
		return;
	}
	const [firewallEnd, far] = endsFrom(only, second);
	const neighbours = linesAt(spec, far)
		.map(line => endsFrom(line, far)[1])
		.filter(end => isSwitch(spec, end));
	const siteOf = (name: string) => spec.switches?.[name]?.site;
	const neighbour = neighbours.find(name => siteOf(name) !== siteOf(far)) ?? neighbours[0];
	if (neighbour !== undefined && isSwitch(spec, far)) {
		entryOf(spec.cables, only.name).ends = [firewallEnd, neighbour];
		applySetting(spec, {
			path: ['servers', second, 'site'],
			value: entryOf(spec.switches, neighbour).site ?? copy.site,
		});
	}
}

/** Gives the shared address to the firewall that remains of a pair. Call this before the other firewall is removed. */
export function dissolvePair(spec: DesignSpec, leaving: string): void {
	for (const [name, {address, over, holders}] of Object.entries(spec.addresses ?? {})) {
		const [stays = '', ...others] = Object.keys(holders).filter(holder => holder !== leaving);
		if (
			Object.hasOwn(holders, leaving) &&
			others.length === 0 &&
			writtenFirewalls(spec).includes(stays)
		) {
			const port = typeof over === 'string' ? over : entryOf(over, stays);
			entryOf(entryOf(spec.servers, stays).interfaces, port).address = address;
			drop(spec.addresses, name);
			for (const guest of Object.values(spec.services ?? {})) {
				guest.gateway &&= guest.gateway === name ? stays : guest.gateway;
			}
		}
	}
}
