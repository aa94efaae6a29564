/** Sends a tinc node's messages over its meta connections, and invalidates the cached routes of frames. */
import type {DeviceId} from '../../../../core/ids.ts';
import {noteChangeInTunnels} from '../../net/route-versions.ts';
import {after} from '../../world.ts';
import type {Meta, MetaMessage, Tinc, TincNode} from './tinc.types.ts';

/** A request about an edge takes about 50 bytes, and a TCP segment holds 1448. */
const MESSAGES_PER_SEGMENT = 28;

/** Marks the cached routes through tunnels as outdated. */
export function invalidateTincRoutes({world}: Tinc): void {
	noteChangeInTunnels(world.fabric);
}

export function isActive(node: TincNode | undefined, peer: DeviceId): boolean {
	return node?.active.has(peer) === true;
}

/** Messages wait in the connection's buffer until the daemon has handled all that is due (meta.c, send_meta and flush_meta). */
export function sendMeta(node: TincNode, meta: Meta, message: MetaMessage): void {
	const {world, unflushed} = node;
	if (unflushed.length === 0) {
		after(world, 0, () => {
			unflushed.splice(0).forEach(flush);
		});
	}
	if (meta.buffer.length === 0) {
		unflushed.push(meta);
	}
	meta.buffer.push(message);
}

function flush({buffer, connection}: Meta): void {
	while (buffer.length > 0) {
		connection.send(buffer.splice(0, MESSAGES_PER_SEGMENT));
	}
}

/** Sends a message over all active connections, except the one that it came from. */
export function broadcastMeta(
	node: TincNode,
	message: MetaMessage,
	source: Meta | null = null,
): void {
	for (const meta of node.active.values()) {
		if (meta !== source) {
			sendMeta(node, meta, message);
		}
	}
}

/** Hands a message on to the next hop towards a node; what cannot be handed on is lost. */
export function passOn(node: TincNode, message: MetaMessage & {readonly to: DeviceId}): void {
	const hop = node.hops.get(message.to);
	const meta = hop === undefined ? undefined : node.active.get(hop);
	if (meta !== undefined) {
		sendMeta(node, meta, message);
	}
}
