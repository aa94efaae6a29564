/** The bulk flows that follow from a design. The guests of a node share its flows, so their number grows with the nodes only. */
import {groupBy} from '../../../core/group-by.ts';
import type {DeviceId} from '../../../core/ids.ts';
import {memoize} from '../../../core/memoize.ts';
import type {Network, PortRef} from '../../network/network.types.ts';
import {pathFigures} from '../../network/queries/figures.ts';
import {guestPortsOf} from '../../network/queries/guest-network.ts';
import {portKey, portOf, memberIds} from '../../network/queries/lookup.ts';
import {pathTo} from '../../network/queries/path.ts';
import {routeOf} from '../../network/queries/routes.ts';
import type {Flow, TrafficKind} from '../../network/traffic.types.ts';
import {wayOutOf} from '../../network/queries/routed-bridge.ts';
import type {Guest, StackEnd} from '../../network/workload.types.ts';
import {backupEnd, migrationEnds, replicationEnds} from './networks.ts';
import {storageExchanges} from './storage-flows.ts';

export const flowsOf = memoize((network: Network): readonly Flow[] => {
	const flows = [
		...[...guestsByNode(network)].flatMap(([node, guests]) => [
			...migrationFlows(network, node, guests),
			...backupFlows(network, node),
			...replicationFlows(network, node, guests),
			...guestFlows(network, node, guests),
		]),
		...storageFlows(network),
	];
	return [...new Map(flows.map(flow => [flow.id, flow])).values()];
});

export const guestsByNode = memoize(
	({workload}: Network): ReadonlyMap<DeviceId, readonly Guest[]> =>
		groupBy(workload.services, ({server}) => server),
);

/** Returns the other nodes that may take one of these guests. */
export function migrationTargets(
	network: Network,
	node: DeviceId,
	guests: readonly Guest[],
): readonly StackEnd[] {
	const allowed = new Set(guests.flatMap(({group}) => group));
	return migrationEnds(network).filter(({device}) => device !== node && allowed.has(device));
}

/** Returns the flows that empty a node. Guests may go to any node, so it assumes the targets behind the slowest cables. */
function migrationFlows(
	network: Network,
	node: DeviceId,
	guests: readonly Guest[],
): readonly Flow[] {
	const targets = migrationTargets(network, node, guests)
		.flatMap(end => {
			const path = pathTo(network, {from: node, address: end.address});
			return path === null ? [] : [{end, ...pathFigures(network, path)}];
		})
		.sort(
			(a, b) =>
				(a.rateBps ?? Number.MAX_VALUE) - (b.rateBps ?? Number.MAX_VALUE) ||
				b.oneWayDelayMs - a.oneWayDelayMs,
		);
	const {limitBps} = network.traffic.migration;
	return guests.slice(0, network.traffic.migrationsAtOnce).flatMap((_, index) => {
		const to = targets[index % targets.length]?.end;
		const flow = to && flowTo(network, {kind: 'migration', node, to, limitBps});
		return flow ? [{...flow, id: `${flow.id} #${index + 1}`}] : [];
	});
}

function backupFlows(network: Network, node: DeviceId): readonly Flow[] {
	const to = backupEnd(network, node);
	const limitBps = network.traffic.backup?.limitBps ?? null;
	const flow = to && flowTo(network, {kind: 'backup', node, to, limitBps});
	return flow ? [flow] : [];
}

function replicationFlows(
	network: Network,
	node: DeviceId,
	guests: readonly Guest[],
): readonly Flow[] {
	const targets = new Set(guests.flatMap(({replication}) => replication?.devices ?? []));
	const {limitBps} = network.traffic.replication;
	return replicationEnds(network)
		.filter(({device}) => targets.has(device))
		.flatMap(to => flowTo(network, {kind: 'replication', node, to, limitBps}) ?? []);
}

/** Guests send to their users. The next node that has guests stands in for those, as a witness is not where users are. */
function guestFlows(network: Network, node: DeviceId, guests: readonly Guest[]): readonly Flow[] {
	const {guestLimitBps} = network.traffic;
	const members = memberIds(network);
	const place = members.indexOf(node);
	const others = [...members.slice(place + 1), ...members.slice(0, Math.max(0, place))];
	const next = others.find(other => guestsByNode(network).has(other)) ?? others[0] ?? node;
	const attached = guests.flatMap(guest => {
		const peers = guestPorts(network, guest, next);
		return guestPorts(network, guest, node).flatMap(from => {
			const to = peers.find(({port}) => port === from.port) ?? peers[0];
			return to === undefined || next === node ? [] : {from, to};
		});
	});
	return [...groupBy(attached, ({from}) => from.port).values()].map(sharing => {
		const [{from, to}] = sharing;
		const address = portOf(network, to).addresses[0]?.address;
		const isRouted =
			address !== undefined && routeOf(network, node, address)?.port.name === from.port;
		return {
			id: `guests ${portKey(from)} > ${portKey(to)}`,
			kind: 'guests',
			from,
			to,
			address: isRouted ? address : null,
			limitBps: guestLimitBps === null ? null : guestLimitBps * sharing.length,
		};
	});
}

/** The ports that a guest uses on a node. There are none if the design does not show which interface guests use. */
function guestPorts(network: Network, guest: Guest, node: DeviceId): readonly PortRef[] {
	const stated = (guest.users?.ports ?? [])
		.filter(({device}) => device === node)
		.map(port => wayOutOf(network, port, guest.users?.at ?? []) ?? port);
	const {ports, isKnown} = guestPortsOf(network, node);
	return stated.length > 0 || !isKnown ? stated : ports;
}

/** Returns the ports that a node's guests may use, if the design does not show which they do. Their traffic then has no flow. */
export function possibleGuestPorts(network: Network, node: DeviceId): readonly PortRef[] {
	const guests = guestsByNode(network).get(node) ?? [];
	return guests.some(guest => guestPorts(network, guest, node).length === 0)
		? guestPortsOf(network, node).ports
		: [];
}

function storageFlows(network: Network): readonly Flow[] {
	return storageExchanges(network).flatMap(({kind, ones, others}) => {
		const between = (senders: readonly StackEnd[], receivers: readonly StackEnd[]): Flow[] =>
			senders.flatMap(({device: node}) =>
				receivers.flatMap(to => flowTo(network, {kind, node, to, limitBps: null}) ?? []),
			);
		return ones === others
			? between(ones, others)
			: [...between(ones, others), ...between(others, ones)];
	});
}

type Wanted = {
	readonly kind: TrafficKind;
	readonly node: DeviceId;
	readonly to: StackEnd;
	readonly limitBps: number | null;
};

/** The flow from a node to a target, or `null` if it would stay within the node or has no route. */
export function flowTo(network: Network, {kind, node, to, limitBps}: Wanted): Flow | null {
	const path = to.device === node ? null : pathTo(network, {from: node, address: to.address});
	return (
		path && {
			id: `${kind} ${node} > ${portKey(to)}`,
			kind,
			from: path.fromPort,
			to: {device: to.device, port: to.port},
			address: to.address,
			limitBps,
		}
	);
}
