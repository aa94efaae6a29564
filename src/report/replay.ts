/** A moment of a run as its events tell it: the active faults, the states of the parts, and each node's own view. */
import {intersection} from 'es-toolkit/array';
import {applyToBelief, type Belief, beliefSubjectOf, DOWN} from '../engines/interface/beliefs.ts';
import type {Effect} from '../engines/interface/effect.types.ts';
import {effectiveCable, touchedCables, type WireState} from '../engines/interface/effective.ts';
import type {HistoryEvent} from '../engines/interface/history.types.ts';
import type {ScenarioRun} from '../engines/interface/run.types.ts';
import {inTimeOrder, runTimeline} from '../engines/interface/timeline.ts';
import type {Cable, Network} from '../model/network/network.types.ts';
import type {Disruption} from '../outcome/outcome.types.ts';

/** A link's state. `one-way` passes frames in one direction only, and `worse` has another delay, loss or rate than designed. */
export type ReplayLinkState = 'up' | 'worse' | 'one-way' | 'down';

export type NodeView = Belief & {
	/** The number of the node's membership. It is 0 for the whole cluster, and `null` if the node is in none. */
	readonly partition: number | null;
	/** Node ids that no link of knet reaches, as this node sees it. */
	readonly linksDownTo: readonly number[];
};

export type ContainersView = {
	/** Such as `db unhealthy, api running`. */
	readonly text: string;
	/** One word for the first container that is not well, or an empty text. */
	readonly trouble: string;
};

export type Moment = {
	/** The time since the scenario began. */
	readonly atMs: number;
	/** Cluster members in nodeid order. */
	readonly nodes: readonly NodeView[];
	/** The states of the cables, in the network's order. `tunnels` follows the order of all overlays' tunnels. */
	readonly cables: readonly ReplayLinkState[];
	readonly tunnels: readonly ReplayLinkState[];
	/** The states of the devices, in the network's order. `down` means without power. */
	readonly devices: readonly ('running' | 'frozen' | 'down')[];
	readonly faults: readonly string[];
	/** The resets and split brains that cover this moment. Only a replay has them. */
	readonly disruptions?: readonly Disruption[];
	/** What the user's containers do on each device, in the network's order. */
	readonly containers?: readonly ContainersView[];
};

type Follower = {
	readonly see: (event: HistoryEvent) => void;
	readonly moment: (atMs: number) => Moment;
};

/** Applies events one by one, starting from the state before the run's first event. */
export function followRun(network: Network, run: Pick<ScenarioRun, 'events'>): Follower {
	const members = network.cluster?.members ?? [];
	const views = followViews(members.map(({nodeid}) => nodeid));
	const beliefs = new Map(
		runTimeline(network, run).nodes.map(({node, spans}) => [node, beliefOf(spans[0])]),
	);
	const faults = new Map<string, FaultEvent>();
	const devices = new Map<string, Moment['devices'][number]>();
	const downTunnels = new Set<string>();
	let cables = cablesUnder(network, []);
	let hung: ReadonlySet<string> = new Set();
	return {
		see: event => {
			const about = beliefSubjectOf(event);
			for (const [node, belief] of about === null ? [] : beliefs) {
				if (about === 'everybody' || about === node) {
					beliefs.set(node, applyToBelief(belief, event, node));
				}
			}
			if (event.kind === 'fault') {
				followFault(faults, event);
				// The engines cut the cables of a switch that hangs. The picture marks the switch.
				const isHang = ({fault}: FaultEvent): boolean => fault === 'switch-hang';
				const active = [...faults.values()];
				hung = new Set(active.filter(isHang).flatMap(fault => hungSwitches(network, fault)));
				cables = cablesUnder(
					network,
					active.filter(fault => !isHang(fault)).flatMap(({effects}) => effects),
				);
			} else if (event.kind === 'device') {
				const {device, state} = event;
				devices.set(device, state === 'killed' || state === 'stopped' ? 'down' : state);
			} else if (event.kind === 'tunnel') {
				const tunnel = tunnelKey(event.overlay, event.node, event.peer);
				downTunnels[event.state === 'down' ? 'add' : 'delete'](tunnel);
			} else if (event.kind === 'knet-link') {
				views.see(event);
			}
		},
		moment: atMs => ({
			atMs,
			nodes: members.map(({device}) => views.of(device, beliefs.get(device) ?? DOWN)),
			cables,
			tunnels: network.overlays.flatMap(overlay =>
				overlay.tunnels.map(({a, b}) =>
					downTunnels.has(tunnelKey(overlay.id, a, b)) ? 'down' : 'up',
				),
			),
			devices: network.devices.map(({id}) =>
				hung.has(id) && devices.get(id) !== 'down' ? 'frozen' : (devices.get(id) ?? 'running'),
			),
			faults: [...faults.values()].map(({title}) => title),
		}),
	};
}

/** The moment after the last event of a run. */
export function lastMomentOf(network: Network, run: ScenarioRun, atMs: number): Moment {
	const follower = followRun(network, {events: []});
	inTimeOrder(run.events).forEach(follower.see);
	return follower.moment(atMs);
}

/** Follows the nodes' corosync links. A node's view stays the same object until it changes, so that it is drawn only once. */
function followViews(nodeids: readonly number[]) {
	const partitions = partitionNumbers(nodeids);
	const linksDown = new Map<string, Map<string, number>>();
	const views = new Map<string, {readonly belief: Belief; readonly view: NodeView}>();
	return {
		see: ({node, peer, link, state}: HistoryEvent & {kind: 'knet-link'}): void => {
			const down = linksDown.get(node) ?? new Map<string, number>();
			linksDown.set(node, down);
			views.delete(node);
			if (state === 'down') {
				down.set(`${peer}/${link}`, peer);
			} else {
				down.delete(`${peer}/${link}`);
			}
		},
		of: (node: string, belief: Belief): NodeView => {
			const known = views.get(node);
			if (known?.belief === belief) {
				return known.view;
			}
			const linksDownTo = [...new Set(linksDown.get(node)?.values())].sort((a, b) => a - b);
			const view = {...belief, partition: partitions(belief), linksDownTo};
			views.set(node, {belief, view});
			return view;
		},
	};
}

function beliefOf(belief: Belief | undefined): Belief {
	const {state, quorum, members} = belief ?? DOWN;
	return {state, quorum, members};
}

type FaultEvent = HistoryEvent & {kind: 'fault'};

function followFault(faults: Map<string, FaultEvent>, event: FaultEvent): void {
	if (event.action === 'start') {
		faults.set(event.id, event);
	} else {
		faults.delete(event.id);
	}
}

/** The switches that the fault was aimed at. If it names none, every switch counts whose cables are all cut. */
function hungSwitches(network: Network, {targets = [], effects}: FaultEvent): readonly string[] {
	const cut = new Set(touchedCables(network, effects).map(({id}) => id));
	const silent = network.devices
		.filter(
			({kind, ports}) =>
				kind !== 'server' && ports.every(({cable}) => cable === null || cut.has(cable)),
		)
		.map(({id}) => id);
	const named = intersection(silent, targets);
	return named.length > 0 ? named : silent;
}

/** Returns the same key for both ends of a tunnel, since either end may be the only one to notice that it is down. */
function tunnelKey(overlay: string, from: string, to: string): string {
	return [overlay, ...[from, to].sort()].join('\u0000');
}

/** Numbers the memberships in the order of their first appearance. The whole cluster is 0. */
function partitionNumbers(everyone: readonly number[]): (belief: Belief) => number | null {
	const numbers = new Map([[everyone.toSorted((a, b) => a - b).join(' '), 0]]);
	return ({state, members}) => {
		if (state === 'down' || members.length === 0) {
			return null;
		}
		const key = members.toSorted((a, b) => a - b).join(' ');
		const known = numbers.get(key) ?? numbers.size;
		numbers.set(key, known);
		return known;
	};
}

function cablesUnder(network: Network, active: readonly Effect[]): readonly ReplayLinkState[] {
	const touched = new Set(touchedCables(network, active));
	return network.cables.map(cable =>
		touched.has(cable) ? cableState(network, cable, active) : 'up',
	);
}

function cableState(network: Network, cable: Cable, active: readonly Effect[]): ReplayLinkState {
	const {carrier, aToB, bToA} = effectiveCable(network, cable, active);
	if (!carrier || (aToB.cut && bToA.cut)) {
		return 'down';
	}
	if (aToB.cut || bToA.cut) {
		return 'one-way';
	}
	const usual = effectiveCable(network, cable, []);
	return sameWire(aToB, usual.aToB) && sameWire(bToA, usual.bToA) ? 'up' : 'worse';
}

/** Whether the cable is intact, but has no link because a device at its end has no power. */
export function isDark(network: Network, moment: Moment, index: number): boolean {
	const cable = network.cables[index];
	return (
		moment.cables[index] !== 'down' &&
		moment.devices.includes('down') &&
		network.devices.some(
			({id}, place) =>
				moment.devices[place] === 'down' && (id === cable?.a.device || id === cable?.b.device),
		)
	);
}

function sameWire(a: WireState, b: WireState): boolean {
	return JSON.stringify(a) === JSON.stringify(b);
}

/** Describes a node's own view, such as `no quorum, alone` or `corosync down`, with the links that it has lost. */
export function viewWords(view: NodeView): string {
	const {state, linksDownTo} = view;
	const links = linksDownTo.length === 0 ? '' : `, no link to ${idsText(linksDownTo)}`;
	return beliefWords(view) + (state === 'down' ? '' : links);
}

/** Describes a node's quorum and membership, without its links. */
export function beliefWords({state, quorum, members}: Belief): string {
	if (state === 'down') {
		return 'corosync down';
	}
	const word = {yes: 'quorate', no: 'no quorum', counting: 'counting votes'}[quorum];
	const company = members.length > 1 ? `with ${idsText(members)}` : 'alone';
	return `${state === 'frozen' ? 'frozen; ' : ''}${word}, ${company}`;
}

const IDS_MAX = 8;

const idsText = (ids: readonly number[]): string =>
	ids.length > IDS_MAX ? `${ids.length} nodes` : ids.join(' ');
