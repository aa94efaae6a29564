/**
 * Bulk flows as a fluid: no packet of theirs is simulated. They take the routes that packets would take now and share the wires
 * on them, and a wire whose queue they fill delays every frame.
 */
import {changedWireState, activeFlows, type WireState} from '../interface/effective.ts';
import type {CableId} from '../../core/ids.ts';
import type {CableDirection} from '../../model/network/queries/removal.ts';
import {queuesOf} from '../../model/network/queries/shared-queues.ts';
import type {Flow} from '../../model/network/traffic.types.ts';
import {skipsQueue} from '../../model/workload/traffic/channels.ts';
import {
	queueMs,
	shareCables,
	type Channel,
	type RoutedFlow,
} from '../../model/workload/traffic/share.ts';
import {settleFrames, type RouteNode} from './net/frames.ts';
import {noteReports} from './net/gates.ts';
import {isWireOpen, setWire, type SimulatedWire} from './net/wire.ts';
import {tunnelWiresOf} from './overlays/tunnel-wires.ts';
import {activeEffects, after, type World} from './world.ts';

/** Bonds, spanning trees and tunnels change routes by themselves; flows follow within this time. */
const FOLLOW_MS = 100;

/** TCP finds the size that fits, so a route is tried with the smallest packet that IPv4 guarantees. */
const SEGMENT = {packetBytes: 576, multicast: false};

type LoadState = {
	/** The wires with a full queue, as they were without it and as they are with it. */
	readonly wires: Map<SimulatedWire, {readonly idle: WireState; readonly full: WireState}>;
	/** The rate of each flow, by its id. */
	ratesBps: ReadonlyMap<string, number>;
	/** The version of the fabric for which the rates were calculated. */
	stamp: number;
	isFollowing: boolean;
};

const LOADED = new WeakMap<World, LoadState>();

const OWN_FLOWS = new WeakMap<World, readonly Flow[]>();

/** Replaces the flows that the simulated storage runs by itself, beside those of faults. */
export function setOwnFlows(world: World, flows: readonly Flow[]): void {
	const before = OWN_FLOWS.get(world) ?? [];
	if (flows.length !== before.length || flows.some((flow, index) => flow !== before[index])) {
		OWN_FLOWS.set(world, flows);
		updateMidway(world);
	}
}

/** Updates the load during a run. Frames in flight are first settled with the wires' old state. */
function updateMidway(world: World): void {
	settleFrames(world.queue, world.nowMs);
	noteReports(world);
	updateLoad(world);
}

/** Recalculates queues and rates from the active flows and the current routes. */
export function updateLoad(world: World): void {
	const simulatorLoad = {kind: 'load', flows: OWN_FLOWS.get(world) ?? []} as const;
	const flows = activeFlows([...activeEffects(world), simulatorLoad]);
	if (flows.length === 0 && !LOADED.has(world)) {
		return;
	}
	const loaded = LOADED.get(world) ?? {
		wires: new Map(),
		ratesBps: new Map(),
		stamp: 0,
		isFollowing: false,
	};
	LOADED.set(world, loaded);
	emptyQueues(world, loaded);
	fillQueues(world, loaded, flows);
	world.fabric.settings += 1;
	loaded.stamp = fabricVersionOf(world);
	if (!loaded.isFollowing) {
		follow(world, loaded);
	}
}

/** Returns a flow's current TCP payload rate, or `null` if nothing limits it. */
export function flowRateBps(world: World, flow: Flow): number | null {
	const rateBps = LOADED.get(world)?.ratesBps.get(flow.id) ?? 0;
	return rateBps === Infinity ? null : Math.round(rateBps);
}

const fabricVersionOf = ({fabric}: World): number => fabric.version + fabric.settings;

/** Checks every `FOLLOW_MS` whether the network has changed, and then updates the load. It stops when no flow is left. */
function follow(world: World, loaded: LoadState): void {
	loaded.isFollowing = loaded.ratesBps.size > 0;
	if (loaded.isFollowing) {
		after(world, FOLLOW_MS, () => {
			if (loaded.stamp !== fabricVersionOf(world)) {
				updateMidway(world);
			}
			follow(world, loaded);
		});
	}
}

function emptyQueues({nowMs}: World, {wires}: LoadState): void {
	for (const [wire, {idle, full}] of wires) {
		// A fault may have given the wire other settings meanwhile.
		if (wire.state === full) {
			setWire(wire, {state: idle, carrier: wire.carrier, nowMs});
		}
	}
	wires.clear();
}

/** A queue, with all the wires whose frames wait in it. */
type WireChannel = Channel & {
	readonly wires: SimulatedWire[];
	readonly queueBytes: number;
	/** Whether corosync's packets have priority there, so that a full queue does not delay the simulated frames. */
	readonly isSkipped: boolean;
};

/** Returns the queues that each wire's frames pass. */
function channelsOf(world: World): ReadonlyMap<SimulatedWire, readonly WireChannel[]> {
	const {fabric, network} = world;
	const along = (direction: CableDirection) =>
		new Map(
			fabric.lines.map(({cable, [direction]: wire}): [CableId, WireChannel] => [
				cable.id,
				{
					wires: [],
					cable: cable.id,
					rateBps: wire.state.rateBps,
					queueBytes: wire.state.queueBytes,
					isSkipped: skipsQueue(network, cable, direction),
				},
			]),
		);
	const byDirection = {aToB: along('aToB'), bToA: along('bToA')};
	const channels = new Map<SimulatedWire, readonly WireChannel[]>();
	for (const line of fabric.lines) {
		for (const direction of ['aToB', 'bToA'] as const) {
			const wire = line[direction];
			const queues = queuesOf(network, {cable: line.cable, direction}).flatMap(
				queue => byDirection[queue.direction].get(queue.cable.id) ?? [],
			);
			queues.forEach(({wires}) => wires.push(wire));
			channels.set(wire, queues);
		}
	}
	for (const [channel, wire] of tunnelWiresOf(world)) {
		channels.set(wire, [{...channel, wires: [wire], isSkipped: false}]);
	}
	return channels;
}

function fillQueues(world: World, loaded: LoadState, flows: readonly Flow[]): void {
	const channels = channelsOf(world);
	const routed = flows.flatMap(flow =>
		waysOf(routeOf(world, flow)).map((way, _, all): RoutedFlow<WireChannel> & {flow: Flow} => ({
			flow,
			channels: way.wires.flatMap(wire => channels.get(wire) ?? []),
			tunnelBytes: way.tunnelBytes,
			limitBps: flow.limitBps === null ? null : flow.limitBps / all.length,
		})),
	);
	const {ratesBps, queued} = shareCables(routed);
	const sums = new Map(flows.map(({id}) => [id, 0]));
	routed.forEach(({flow}, index) =>
		sums.set(flow.id, (sums.get(flow.id) ?? 0) + (ratesBps[index] ?? 0)),
	);
	loaded.ratesBps = sums;
	for (const [{wires, queueBytes, rateBps, isSkipped}, {lowRatio, highRatio}] of queued) {
		const fullMs = queueMs(queueBytes, rateBps);
		for (const wire of isSkipped ? [] : wires) {
			const {state} = wire;
			const idle = loaded.wires.get(wire)?.idle ?? state;
			const full = changedWireState(state, {
				oneWayDelayMs: state.oneWayDelayMs + (fullMs * (highRatio + lowRatio)) / 2,
				jitterMs: state.jitterMs + (fullMs * (highRatio - lowRatio)) / 2,
			});
			loaded.wires.set(wire, {idle, full});
			setWire(wire, {state: full, carrier: wire.carrier, nowMs: world.nowMs});
		}
	}
}

function routeOf({fabric, router}: World, {from, to, address}: Flow): RouteNode | null {
	const [start, end] = [fabric.endOf(from), fabric.endOf(to)];
	if (!start.device.powered || !end.device.powered) {
		return null;
	}
	return address === null ? router.neighbour(start, end) : router.unicast(start.device, address);
}

type WirePath = {readonly wires: readonly SimulatedWire[]; readonly tunnelBytes: number};

/** Returns a route's open paths. There is at most one, except with balance-rr, which has one for each NIC. */
function waysOf(node: RouteNode | null): readonly WirePath[] {
	if (node === null) {
		return [];
	}
	switch (node.kind) {
		case 'arrival':
			return [{wires: [], tunnelBytes: 0}];
		case 'turns':
			return node.next.flatMap(waysOf);
		case 'gate':
			return node.gate.counts || node.gate.passes(NaN, SEGMENT) ? waysOf(node.next[0] ?? null) : [];
		case 'wire':
			return waysOf(isWireOpen(node.wire, SEGMENT) ? node.next : null).map(way => ({
				wires: [node.wire, ...way.wires],
				tunnelBytes: Math.max(way.tunnelBytes, node.extraBytes),
			}));
	}
}
