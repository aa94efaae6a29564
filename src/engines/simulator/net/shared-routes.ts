/**
 * A cache of unicast routes that all simulations of one network share. Every scenario starts its own simulation, and most of
 * its routes are those of the scenario before. A route is stored as the numbers of its wires and switches, under the state of
 * everything that decides it: the core of the network, and the two servers at its ends if they are leaves.
 */
import {uniq} from 'es-toolkit/array';
import {bug} from '../../../core/errors.ts';
import {memoize} from '../../../core/memoize.ts';
import {leavesOf} from '../../../model/network/queries/leaves.ts';
import type {FabricBond} from './bond.ts';
import type {LayerTwo} from './explore.types.ts';
import {cableState, type Fabric, isDropped, isParted, mlagText} from './fabric.ts';
import type {FabricDevice} from './fabric.types.ts';
import type {PacketGate, RouteNode} from './frames.ts';
import type {SimulatedWire} from './wire.ts';

export type FindRoute = (from: FabricDevice, address: string) => RouteNode | null;

/** The numbers of a route's parts from its end to its start, or `null` if there is no route. */
type StoredRoute = readonly number[] | null;

/** The routes of one server in one state, by receiver and address. The receiver's own `SenderRoutes` object is the key for it and its state. */
type SenderRoutes = Map<SenderRoutes, Map<string, StoredRoute>>;

/** Limits the memory of a search through thousands of failures. A full cache is emptied when the next simulation starts. */
const STORED_ROUTES_MAX = 100_000;

const storeOf = memoize(() => ({byState: new Map<string, Map<string, SenderRoutes>>(), count: 0}));

/** Returns a function that answers as `find` does, but asks it only for routes that no simulation has found yet. */
export function withSharedRoutes(net: LayerTwo, find: FindRoute): FindRoute {
	const {fabric} = net;
	const {network} = fabric;
	// Routes through tunnels and routing daemons also depend on the state of those daemons.
	if (network.overlays.length > 0 || (network.routing ?? null) !== null) {
		return find;
	}
	const store = storeOf(network);
	if (store.count > STORED_ROUTES_MAX) {
		store.byState.clear();
		store.count = 0;
	}
	const routesOf = followStates(fabric, store.byState);
	const parts = numberParts(net);
	return (from, address) => {
		const to = fabric.owners.get(address)?.device;
		if (
			to === undefined ||
			fabric.plugged !== network ||
			isParted(fabric, from, to) ||
			isDropped(fabric, from, address)
		) {
			return find(from, address);
		}
		const byAddress = getOrAdd(routesOf(from), routesOf(to));
		const known = byAddress.get(address);
		if (known !== undefined) {
			return known && parts.restore(known, to);
		}
		const route = find(from, address);
		const stored = route && parts.store(route);
		if (stored !== undefined) {
			byAddress.set(address, stored);
		}
		store.count += 1;
		return route;
	};
}

/** Returns a function that gives a server's routes for the present state. It reads a state again only after that has changed. */
function followStates(
	fabric: Fabric,
	byState: Map<string, Map<string, SenderRoutes>>,
): (server: FabricDevice) => SenderRoutes {
	const {servers: leaves} = leavesOf(fabric.network);
	const isInCore = ({device}: FabricDevice): boolean => !leaves.has(device.id);
	const bonds = uniq([...fabric.bonds.values()]);
	const coreState = (): string =>
		[
			...fabric.lines.filter(({a, b}) => isInCore(a.device) && isInCore(b.device)).map(cableState),
			...bonds.filter(({device}) => isInCore(device)).map(bondState),
			mlagText(fabric.mlag),
			...fabric.blockedPorts,
			...fabric.gatewayHolders.map(({address}) => address),
		].join();
	const serverState = (server: FabricDevice): string =>
		[
			server.index,
			...fabric.lines
				.filter(({a, b}) => a.device === server || b.device === server)
				.map(cableState),
			...bonds.filter(({device}) => device === server).map(bondState),
		].join();
	let coreVersion = -1;
	let byServerState = new Map<string, SenderRoutes>();
	let current: ({readonly changes: number; readonly routes: SenderRoutes} | undefined)[] = [];
	return server => {
		if (coreVersion !== fabric.version - fabric.changesAtLeaves) {
			coreVersion = fabric.version - fabric.changesAtLeaves;
			byServerState = getOrAdd(byState, coreState());
			current = [];
		}
		let known = current[server.index];
		if (known?.changes !== server.changes) {
			known = {changes: server.changes, routes: getOrAdd(byServerState, serverState(server))};
			current[server.index] = known;
		}
		return known.routes;
	};
}

const bondState = ({nics, inUse, favourite}: FabricBond): string =>
	nics
		.map(nic => [nic.up, nic.isStaleAtSwitch, inUse.indexOf(nic), nic === favourite].join())
		.join();

function getOrAdd<Key, InnerKey, Value>(
	maps: Map<Key, Map<InnerKey, Value>>,
	key: Key,
): Map<InnerKey, Value> {
	let map = maps.get(key);
	if (map === undefined) {
		map = new Map();
		maps.set(key, map);
	}
	return map;
}

/** Numbers the wires and the devices' gates in the design's order, which is the same in every simulation. */
function numberParts({fabric, gates}: LayerTwo) {
	const parts: readonly (SimulatedWire | PacketGate)[] = [
		...fabric.lines.flatMap(({aToB, bToA}) => [aToB, bToA]),
		...fabric.devices.map(gates.device),
	];
	const numbers = new Map(parts.map((part, number) => [part, number]));
	/** Returns `undefined` for a route that forks or has a gate of another kind. */
	const store = (node: RouteNode | undefined): readonly number[] | undefined => {
		if (node?.kind === 'wire') {
			return append(store(node.next), numbers.get(node.wire));
		}
		if (node?.kind === 'gate' && node.next.length === 1) {
			return append(store(node.next[0]), numbers.get(node.gate));
		}
		return node?.kind === 'arrival' ? [] : undefined;
	};
	const restore = (stored: readonly number[], to: FabricDevice): RouteNode => {
		let node: RouteNode = {kind: 'arrival', place: to.index};
		for (const number of stored) {
			const part = parts[number] ?? bug(`The network has no part ${number}`);
			node =
				'passes' in part
					? {kind: 'gate', gate: part, next: [node]}
					: {kind: 'wire', wire: part, extraBytes: 0, pieceBytesMax: Infinity, next: node};
		}
		return node;
	};
	return {store, restore};
}

const append = (list: readonly number[] | undefined, number: number | undefined) =>
	list === undefined || number === undefined ? undefined : [...list, number];
