/** Decides whether a removal only breaks paths and opens no new ones. If so, every path that avoids the removed parts stays as it is. */
import type {Network, PortRef} from '../network.types.ts';
import {passesFramesOn} from './flooded-ports.ts';
import {deviceOf, lookupOf, masterOf, plugAt} from './lookup.ts';
import {isAggregated} from './mlag.ts';
import {broadcastLoops} from './path.ts';
import {NOTHING_REMOVED, type Removal} from './removal.ts';
import {speakingPorts} from './spanning-tree.ts';
import {viewOf} from './view.ts';
import {memoize} from '../../../core/memoize.ts';

/**
 * New paths open when a loop that flooded the network is broken, when a spanning tree settles on other ports, and when a bond moves to
 * its next NIC. That NIC may lead elsewhere, or into a loop if its server passes frames on. A split MLAG pair also breaks paths that never
 * used its peer link. `reachesAll` says that no path is missing in the healthy network, so that a bond's next NIC cannot add one.
 */
export function opensNoNewPaths(
	network: Network,
	removal: Removal,
	{reachesAll}: {readonly reachesAll: boolean},
): boolean {
	const bonds = bondsHit(network, removal);
	const {mlag} = viewOf(network, removal);
	return (
		!mlag.isDualActive &&
		mlag.suspended.size === 0 &&
		!hasLoops(network) &&
		!(removal.silentCables.size > 0 && bonds.some(nic => isStaticAggregate(network, nic))) &&
		(bonds.length === 0 || (reachesAll && !bonds.some(bond => mayMoveOthers(network, bond)))) &&
		keepsTrees(network, removal)
	);
}

/** A router that forwards multicast can close a loop that broadcasts do not find. */
const hasLoops = memoize(
	(network: Network) =>
		network.devices.some(device => device.kind === 'router' && device.carriesMulticast) ||
		broadcastLoops(network).length > 0,
);

/** The NICs of bonds that lose their link. */
function bondsHit(network: Network, {cables, oneWayCuts, devices}: Removal): readonly PortRef[] {
	const lookup = lookupOf(network);
	const cut = [...cables, ...oneWayCuts.keys()]
		.flatMap(id => lookup.cables.get(id) ?? [])
		.flatMap(({a, b}) => [a, b]);
	const unplugged = [...devices].flatMap(device =>
		(lookup.devices.get(device)?.ports ?? []).flatMap(
			({name: port}) => plugAt(network, {device, port})?.to ?? [],
		),
	);
	return [...cut, ...unplugged].filter(nic => masterOf(network, nic)?.over?.kind === 'bond');
}

/** Such a bond goes on sending through a silent cable, even if no path of the intact network has it. */
function isStaticAggregate(network: Network, nic: PortRef): boolean {
	const over = masterOf(network, nic)?.over;
	return over?.kind === 'bond' && over.lacpRate === null && isAggregated(over);
}

/** Whether a NIC's failure may move other traffic. A bond of three or more NICs may leave a working one for a larger aggregator. */
function mayMoveOthers(network: Network, nic: PortRef): boolean {
	const over = masterOf(network, nic)?.over;
	return (
		passesFramesOn(deviceOf(network, nic.device)) ||
		(over?.kind === 'bond' && over.ports.length > 2)
	);
}

/** Whether the spanning trees block the same ports as before. The ports of dead cables do not count, because they carry nothing anyway. */
function keepsTrees(network: Network, removal: Removal): boolean {
	if (speakingPorts(network).size === 0) {
		return true;
	}
	const before = viewOf(network, NOTHING_REMOVED).blockedPorts;
	const after = viewOf(network, removal).blockedPorts;
	const {plugs} = lookupOf(network);
	const isDead = (port: string): boolean => {
		const plug = plugs.get(port);
		return (
			plug !== undefined &&
			(removal.cables.has(plug.cable.id) ||
				removal.devices.has(plug.cable.a.device) ||
				removal.devices.has(plug.cable.b.device))
		);
	};
	return [...before, ...after].every(port => (before.has(port) && after.has(port)) || isDead(port));
}
