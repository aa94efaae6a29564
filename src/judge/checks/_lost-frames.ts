/** Finds where the frames between two interfaces are lost while nothing has failed: in a server, at a switch port or in between. */
import {uniq} from 'es-toolkit/array';
import {listed, oneOrMany} from '../../core/text.ts';
import type {Network, PortRef} from '../../model/network/network.types.ts';
import {
	deviceOf,
	lookupOf,
	type Plug,
	portKey,
	portOf,
	segmentAt,
} from '../../model/network/queries/lookup.ts';
import {hearersOf} from '../../model/network/queries/path.ts';
import {portsBeneath, plugsBeneath} from '../../model/network/queries/ports-beneath.ts';
import {NOTHING_REMOVED} from '../../model/network/queries/removal.ts';
import {subnetOf} from '../../model/network/subnet.ts';
import {DEFAULT_VLAN, vlanInside} from '../../model/network/vlan.ts';
import {findMisconfiguredInterface} from './_misconfigured-interface.ts';
import {findProviderCause} from './_provider-cause.ts';

export type LostFrames = {
	/** A clause to follow "because". */
	readonly why: string;
	readonly remedy: string;
	/** Set if both interfaces are in the same subnet and VLAN, but no trunk carries that VLAN between their switches. */
	readonly isBetweenSwitches?: true;
};

/**
 * Returns `null` if neither interface has a fault that the design shows. `peers` are all interfaces of their network, so that
 * a fault that several have is named for all of them.
 */
export function findLostFrames(
	network: Network,
	pair: readonly [PortRef, PortRef],
	peers: readonly PortRef[] = pair,
): LostFrames | null {
	const [end, other] = pair;
	return (
		findLossAtPort(network, end, peers) ??
		findLossAtPort(network, other, peers) ??
		findProviderCause(network, pair) ??
		findLossBetweenPorts(network, pair) ??
		null
	);
}

/** Whether nothing is plugged into the NICs beneath an interface. */
export const hasNoCable = (network: Network, end: PortRef): boolean =>
	!isInTunnel(network, end) && plugsBeneath(network, end).length === 0;

/** Finds a fault at one interface alone: another VLAN interface takes its frames, it is misconfigured or unplugged, or its switch ports refuse its VLAN. */
export function findLossAtPort(
	network: Network,
	end: PortRef,
	peers: readonly PortRef[],
): LostFrames | undefined {
	const {device, port} = end;
	const taker = findInterceptingVlan(network, end);
	if (taker !== undefined) {
		return {
			why: `${taker.vlan} of ${device} takes the frames of VLAN ${taker.tag} before they reach ${port}`,
			remedy: `Move the address of ${port} to ${taker.receiver}.`,
		};
	}
	if (isInTunnel(network, end)) {
		return undefined;
	}
	const misconfiguration = findMisconfiguredInterface(network, end, peers);
	if (misconfiguration !== undefined) {
		return misconfiguration;
	}
	if (hasNoCable(network, end)) {
		const unplugged = peers.filter(peer => peer.port === port && hasNoCable(network, peer));
		const nodes = listed(uniq([device, ...unplugged.map(({device}) => device)]));
		return {why: `${port} of ${nodes} has no cable`, remedy: `Plug in ${port} of ${nodes}.`};
	}
	const tag = tagOf(network, end);
	const isRefused = (candidate: PortRef): boolean =>
		tagOf(network, candidate) === tag &&
		!isInTunnel(network, candidate) &&
		plugsBeneath(network, candidate).every(plug => vlanAt(network, plug, tag) === null);
	if (!isRefused(end)) {
		return undefined;
	}
	const plugs = [end, ...peers.filter(isRefused)].flatMap(refused =>
		plugsBeneath(network, refused),
	);
	const cables = uniq(plugs.map(({cable}) => cable.id));
	const ports = `the switch ${oneOrMany(cables, 'port', 'ports')} of ${listed(cables)}`;
	const frames = tag === 0 ? 'untagged frames' : `VLAN ${tag}`;
	return {
		why: `${ports} ${oneOrMany(cables, 'does', 'do')} not pass ${frames}`,
		remedy: `Allow ${frames} on ${ports}.`,
	};
}

/**
 * Returns the VLAN interface that gets this one's frames, and the interface where they end up. Linux gives a tagged frame to a
 * VLAN on the NIC before the NIC's bridge or bond sees it (net/core/dev.c, __netif_receive_skb_core).
 */
export function findInterceptingVlan(network: Network, end: PortRef) {
	const {masters, vlanPorts} = lookupOf(network);
	const tag = tagOf(network, end);
	const stack = portsBeneath(network, end);
	const keyOf = (port: string): string => portKey({...end, port});
	const [vlan] = stack
		.flatMap(({name}) => vlanPorts.get(`${keyOf(name)} ${tag}`) ?? [])
		.filter(taker => !stack.includes(taker));
	return vlan && {tag, vlan: vlan.name, receiver: masters.get(keyOf(vlan.name))?.name ?? vlan.name};
}

/** Finds a fault between two interfaces: different subnets without a route, different VLANs, or no trunk between their switches. */
export function findLossBetweenPorts(
	network: Network,
	ends: readonly [PortRef, PortRef],
): LostFrames | undefined {
	const [first, second] = ends;
	const [subnet, otherSubnet] = ends.map(end => portOf(network, end).addresses.map(subnetOf)[0]);
	const isOneSegment = segmentAt(network, first) === segmentAt(network, second);
	if (subnet !== otherSubnet) {
		return isOneSegment
			? {
					why: `${first.device} is in the subnet ${subnet ?? ''} and ${second.device} in ${otherSubnet ?? ''}, with no route between them`,
					remedy: `Give ${first.device} and ${second.device} addresses in one subnet.`,
				}
			: undefined;
	}
	const [here, there] = ends.map(end => switchPortOf(network, end));
	if (isOneSegment || here === undefined || there === undefined) {
		return undefined;
	}
	if (here.vlan !== there.vlan) {
		return {
			why: `the switch port of ${first.device} is in VLAN ${here.vlan}, and that of ${second.device} in VLAN ${there.vlan}`,
			remedy: `Put the switch ports of ${here.cable} and ${there.cable} into one VLAN.`,
		};
	}
	const frames = here.vlan === DEFAULT_VLAN ? 'their frames' : `VLAN ${here.vlan}`;
	return here.at === there.at
		? undefined
		: {
				why: `${first.device} is plugged into ${here.at} and ${second.device} into ${there.at}, and no trunk between them carries ${frames}`,
				remedy: `Plug both into one switch, or carry ${frames} between ${here.at} and ${there.at}.`,
				isBetweenSwitches: true,
			};
}

/**
 * Finds a bond whose switch ports are in different VLANs, and that loses frames before anything fails. One that uses all its
 * ports always does. An active-backup bond does if its active port misses some of its `peers`.
 */
export function findLossInBond(
	network: Network,
	end: PortRef,
	peers: readonly PortRef[],
): LostFrames | undefined {
	const bond = portsBeneath(network, end).find(({over}) => over?.kind === 'bond');
	const plugs = bond === undefined ? [] : plugsBeneath(network, {...end, port: bond.name});
	const vlans = plugs.flatMap(plug => vlanAt(network, plug, tagOf(network, end)) ?? []);
	if (
		bond?.over?.kind !== 'bond' ||
		new Set(vlans.map(vlan => (vlan === 0 ? DEFAULT_VLAN : vlan))).size < 2
	) {
		return undefined;
	}
	const heard = hearersAtRest(network, end);
	const isHeardByAll = peers.every(peer => peer.device === end.device || heard.has(portKey(peer)));
	const cables = listed(plugs.map(({cable}) => cable.id));
	return bond.over.mode === 'active-backup' && isHeardByAll
		? undefined
		: {
				why: `the switch ports of ${cables} are in different VLANs`,
				remedy: `Put the switch ports of ${cables} into the VLAN that the other nodes use.`,
			};
}

/** The first VLAN, other than the default one, in which the frames of these interfaces enter a switch. */
export const findVlanOf = (network: Network, ends: readonly PortRef[]): number | undefined =>
	ends.flatMap(end => switchPortOf(network, end)?.vlan ?? []).find(vlan => vlan !== DEFAULT_VLAN);

/** Where an interface's frames enter a switch, and in which VLAN. */
function switchPortOf(network: Network, end: PortRef) {
	const [plug] = isInTunnel(network, end) ? [] : plugsBeneath(network, end);
	if (plug === undefined || deviceOf(network, plug.to.device).kind !== 'switch') {
		return undefined;
	}
	const vlan = vlanAt(network, plug, tagOf(network, end)) ?? 0;
	return {at: plug.to.device, cable: plug.cable.id, vlan: vlan === 0 ? DEFAULT_VLAN : vlan};
}

const isInTunnel = (network: Network, end: PortRef): boolean =>
	portsBeneath(network, end).some(({overlay}) => overlay !== null);

/** The tag with which an interface's frames leave the server, or 0 for none. */
export const tagOf = (network: Network, end: PortRef): number =>
	portsBeneath(network, end).flatMap(({over}) => (over?.kind === 'vlan' ? over.tag : []))[0] ?? 0;

/** Returns the VLAN that frames with this tag enter at the far end, or `null` if refused. An uplink from a VLAN interface (end `a`) passes its tag. */
const vlanAt = (network: Network, {cable, to}: Plug, tag: number): number | null =>
	portOf(network, cable.a).over?.kind === 'vlan' ? tag : vlanInside(portOf(network, to).vlans, tag);

/** The interfaces that get this one's frames while nothing has failed. */
export const hearersAtRest = (network: Network, end: PortRef) =>
	hearersOf(network, end, {removal: NOTHING_REMOVED, multicast: false});
