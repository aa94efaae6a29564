/**
 * The BFD sessions of tunnels of Open vSwitch: their messages travel in the tunnels, past every spanning tree, and a
 * session that is down takes the tunnel's port from the bridge's RSTP as a lost link would (ofproto-dpif.c, port_run and
 * may_enable_port). Nothing else of Open vSwitch asks: a bridge without RSTP goes on using the port.
 */
import type {DeviceId} from '../../../core/ids.ts';
import {
	bfdDeadlineMs,
	type BfdEnd,
	type BfdMessage,
	createBfdEnd,
	expireBfd,
	isBfdUp,
	powerBfd,
	receiveBfd,
} from '../../../model/cluster/layer2/bfd.ts';
import type {Overlay} from '../../../model/network/network.types.ts';
import type {BfdOptions} from '../../../model/overlays/_bfd.ts';
import {overlayMemberOf} from '../../../model/overlays/_common.ts';
import {quantised} from '../clock.ts';
import type {PortEnd} from '../net/fabric.types.ts';
import {BARE, launch, type Packet, type RouteNode} from '../net/frames.ts';
import type {World} from '../world.ts';
import type {BfdNode, BfdSession} from './switching.types.ts';
import {wakeAt} from './wake.ts';

/** RFC 5880, 4.1, and the headers of UDP and IPv4. */
const BFD_BYTES = 24 + 8 + 20;

/** The end of a BFD route. Its place is never read, because a session has only one receiver. */
const OTHER_END: RouteNode = {kind: 'arrival', place: -1};

/** Returns the present route of a session's messages, through the tunnel from one of its ends to the other. */
function bfdWay(world: World, {overlay, nodes}: BfdSession, from: 0 | 1): RouteNode | null {
	const node = nodes[from];
	const {version} = world.fabric;
	if (node.way?.version !== version) {
		const ends = {from: node.end.device, to: nodes[from === 0 ? 1 : 0].end.device};
		const route = world.overlays.get(overlay)?.tunnel(ends, BARE, OTHER_END) ?? null;
		node.way = {version, route};
	}
	return node.way.route;
}

/** Until they have power, all sessions are off; `changed` is called when one has come up or gone down. */
export function createBfd(world: World, changed: () => void): readonly BfdSession[] {
	return world.network.overlays.flatMap(overlay => {
		const {bfd, tunnels} = overlay;
		return bfd === null
			? []
			: tunnels.map(tunnel => createSession(world, {overlay, bfd, ...tunnel, changed}));
	});
}

/** Whether the port's BFD session is up. A port without BFD counts as up, because nothing there would notice a dead tunnel. */
export function isBfdUpAt({switching}: World, end: PortEnd): boolean {
	const node = switching.bfdPorts.get(end.key);
	return node === undefined || isBfdUp(node.machine);
}

/** Starts or stops each session's ends after a change of power. */
export function noticeBfdPower(world: World): void {
	for (const session of world.switching.bfd) {
		for (const node of session.nodes) {
			const {powered} = node.end.device;
			act(world, {session, atMs: world.nowMs}, () => {
				// The first message comes within the second after the switch has started.
				powerBfd(node.machine, powered, world.nowMs + quantised(node.phase * 1000));
			});
		}
	}
}

type Plan = {
	readonly overlay: Overlay;
	readonly bfd: BfdOptions;
	readonly a: DeviceId;
	readonly b: DeviceId;
	readonly changed: () => void;
};

function createSession(world: World, {overlay, bfd, a, b, changed}: Plan): BfdSession {
	const outbox: BfdSession['outbox'] = [];
	const node = (device: DeviceId, index: 0 | 1): BfdNode => ({
		end: world.fabric.endOf(overlayMemberOf(overlay, device)),
		phase: world.prng.fork(`bfd ${overlay.id} ${device}`).next(),
		machine: createBfdEnd({
			settings: bfd,
			send: message => {
				outbox.push({from: index, message});
			},
		}),
		wasUp: false,
		way: null,
	});
	return {
		overlay: overlay.id,
		nodes: [node(a, 0), node(b, 1)],
		outbox,
		changed,
		wakeMs: Infinity,
	};
}

type Moment = {readonly session: BfdSession; readonly atMs: number};

/** Runs an action on a session's state machines. Then it records their changes, sends their messages and plans their next timer. */
function act(world: World, {session, atMs}: Moment, action: () => void): void {
	action();
	const changes = session.nodes.filter(node => node.wasUp !== isBfdUp(node.machine));
	if (changes.length > 0) {
		for (const node of changes) {
			node.wasUp = isBfdUp(node.machine);
			record(world, session, node);
		}
		session.changed();
	}
	for (const {from, message} of session.outbox.splice(0)) {
		send(world, {session, from, message}, atMs);
	}
	wake(world, session);
}

function record({journal}: World, {overlay, nodes}: BfdSession, node: BfdNode): void {
	const peer = nodes.find(other => other !== node);
	if (peer !== undefined && node.end.device.powered) {
		journal.record({
			kind: 'tunnel',
			node: node.end.device.device.id,
			overlay,
			peer: peer.end.device.device.id,
			state: node.wasUp ? 'up' : 'down',
		});
	}
}

type Outgoing = {
	readonly session: BfdSession;
	readonly from: 0 | 1;
	readonly message: BfdMessage;
};

function send(world: World, {session, from, message}: Outgoing, startMs: number): void {
	const to = session.nodes[from === 0 ? 1 : 0].machine;
	const packet: Packet<BfdMessage> = {
		sender: 'BFD',
		packetBytes: BFD_BYTES,
		multicast: false,
		body: message,
		arrive: (_place, body, atMs) => {
			act(world, {session, atMs}, () => {
				receiveBfd(to, body, atMs);
			});
		},
	};
	const route = bfdWay(world, session, from);
	if (route !== null) {
		launch(world.queue, packet, {route, startMs});
	}
}

function wake(world: World, session: BfdSession): void {
	const machines = session.nodes.map(({machine}) => machine);
	wakeAt(world, session, {
		dueMs: Math.min(...machines.map(bfdDeadlineMs)),
		wake: atMs => act(world, {session, atMs}, () => expireEnds(machines, atMs)),
	});
}

function expireEnds(ends: readonly BfdEnd[], atMs: number): void {
	for (const end of ends) {
		if (bfdDeadlineMs(end) <= atMs) {
			expireBfd(end, atMs);
		}
	}
}
