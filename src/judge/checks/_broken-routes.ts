/** Finds the routes that a design needs, but that carry no packet even before anything fails. A leg is the part of a route up to the next router. */
import {memoize} from '../../core/memoize.ts';
import type {Network, PortRef} from '../../model/network/network.types.ts';
import {virtualGateways} from '../../model/network/queries/address-holders.ts';
import {arbiterReach} from '../../model/network/queries/arbiter.ts';
import {courseOf, type Leg} from '../../model/network/queries/legs.ts';
import {lookupOf, memberIds, overlayOf} from '../../model/network/queries/lookup.ts';
import {answerQuestion, underlayQuestion} from '../../model/network/queries/nat.ts';
import {pathTo} from '../../model/network/queries/path.ts';
import type {PathQuestion} from '../../model/network/queries/path.types.ts';
import {routeOf, sourceAddress} from '../../model/network/queries/routes.ts';
import {unjoinedPairs} from '../../model/network/queries/unjoined-pairs.ts';
import {storageGaps} from '../../model/workload/storage-gaps.ts';
import {hasNoCable, type LostFrames, findLostFrames} from './_lost-frames.ts';
import {findProviderCause} from './_provider-cause.ts';
import {corosyncLinks} from './_network.ts';

/** Lists each sender and destination between which no packet arrives: for corosync, storage, routers that share an address, and the QDevice. */
export const listBrokenRoutes = memoize((network: Network): readonly PathQuestion[] => {
	const ringEnds = corosyncLinks(network).flatMap(ring =>
		unjoinedPairs(network)(ring).map(pair =>
			ring.addresses.filter(({device}) => pair.includes(device)),
		),
	);
	const routerEnds = [...virtualGateways(network).values()].map(({holders}) => holders);
	const between = [
		...ringEnds,
		...routerEnds,
		...storageGaps(network).flatMap(({pairs}) => pairs),
	].flatMap(ends => ends.flatMap(({device}) => ends.map(({address}) => ({from: device, address}))));
	const {serverPorts} = lookupOf(network);
	return [...between, ...listQdeviceRoutes(network), ...listStandbyRoutes(network)].filter(
		question =>
			serverPorts.get(question.address)?.device !== question.from &&
			pathTo(network, question) === null,
	);
});

function listQdeviceRoutes(network: Network): readonly PathQuestion[] {
	const qdevice = network.cluster?.qdevice;
	if (!qdevice) {
		return [];
	}
	const connectedNodes = arbiterReach(network);
	return memberIds(network)
		.filter(node => !connectedNodes.has(node))
		.flatMap(from => {
			const outbound = {from, address: qdevice.address};
			const source = senderAddress(network, outbound);
			return source === null
				? [outbound]
				: [outbound, answerQuestion(network, qdevice.device, source)];
		});
}

/** Each router that may become the nodes' gateway has to reach the QDevice. */
function listStandbyRoutes(network: Network): readonly PathQuestion[] {
	const address = network.cluster?.qdevice?.address;
	if (address === undefined) {
		return [];
	}
	const gateways = new Set(
		memberIds(network).map(node => routeOf(network, node, address)?.gateway),
	);
	return [...virtualGateways(network).values()]
		.filter(gateway => gateways.has(gateway.address))
		.flatMap(({holders}) => holders.map(({device}) => ({from: device, address})));
}

export function senderAddress(network: Network, {from, address}: PathQuestion): string | null {
	const route = routeOf(network, from, address);
	return route && sourceAddress(route.port, address, route.gateway);
}

export const portsOfLeg = ({from, route, target}: Leg): readonly [PortRef, PortRef] => [
	{device: from, port: route.port.name},
	target,
];

/** Lists the legs of a route that carry no packet. A leg through a tunnel is replaced by the legs that the tunnel's own packets take. */
export function listDeadLegs(network: Network, question: PathQuestion): readonly Leg[] {
	const beneath = (leg: Leg): readonly Leg[] => {
		const overlay = leg.route.port.overlay && overlayOf(network, leg.route.port.overlay);
		const ends = {from: leg.from, to: leg.target.device};
		return overlay?.members.some(({device}) => device === ends.to) === true
			? courseOf(network, underlayQuestion(network, overlay, ends)).legs
			: [leg];
	};
	return courseOf(network, question)
		.legs.flatMap(beneath)
		.filter(
			({from, address, target}) =>
				from !== target.device && pathTo(network, {from, address}) === null,
		);
}

/** Names a missing uplink or cable, a wrong VLAN, or a provider that leads no further, anywhere on a route that leaves the sender's subnet. */
export function findLossOnRoute(network: Network, question: PathQuestion): LostFrames | undefined {
	const route = routeOf(network, question.from, question.address);
	const isLocal = route?.gateway === null && route.port.overlay === null;
	return (isLocal ? [] : listDeadLegs(network, question)).flatMap(leg => {
		if (leg.route.gateway === null) {
			return findLostFrames(network, portsOfLeg(leg)) ?? [];
		}
		const unplugged = portsOfLeg(leg)
			.filter(end => hasNoCable(network, end))
			.map(({device, port}) => ({
				why: `${port} of ${device} has no uplink or cable`,
				remedy: `Connect ${port} of ${device}.`,
			}));
		return unplugged[0] ?? findProviderCause(network, portsOfLeg(leg)) ?? [];
	})[0];
}
