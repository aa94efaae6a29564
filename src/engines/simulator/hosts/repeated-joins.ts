/**
 * A node that looks for members repeats its JOIN to all others every 50 ms, for as long as the consensus timeout: most of all
 * packets in a large cluster. On a fast path a repeat is delivered only to those in whom it would change something.
 */
import type {KnetPeer} from '../../../model/cluster/knet/state.ts';
import {ignoresJoin} from '../../../model/cluster/totem/join.ts';
import type {JoinMessage} from '../../../model/cluster/totem/messages.ts';
import type {Cluster} from '../../../model/network/cluster.types.ts';
import type {Corosync, TransportOptions} from './corosync.types.ts';
import type {KnetLinks} from './knet-links.ts';

/** Returns the peers that need a JOIN, or `null` if all do. It must see every JOIN that the node sends. */
export type JoinFilter = (join: JoinMessage, atMs: number) => readonly KnetPeer[] | null;

/** A JOIN that follows another sooner is an answer, not a repeat. */
const REPEAT_MS_MIN = 20;

export function createJoinFilter(
	{processes}: TransportOptions,
	{members}: Cluster,
	{peers, links}: {readonly peers: readonly KnetPeer[]; readonly links: KnetLinks},
): JoinFilter {
	const devices = peers.map(peer => members.find(({nodeid}) => nodeid === peer.nodeid)?.device);
	/** For each of `peers`, the process that ignored the last repeat and its `revision` then. It goes on ignoring until that changes. */
	let ignoring: ({readonly process: Corosync; readonly revision: number} | undefined)[] = [];
	let last: JoinMessage | null = null;
	let lastMs = -Infinity;
	const stillIgnores = (index: number): boolean => {
		const known = ignoring[index];
		return known !== undefined && known.revision === known.process.revision;
	};
	const needs = (join: JoinMessage, {nodeid, active}: KnetPeer, index: number): boolean => {
		const link = active[0];
		if (link === undefined) {
			return false;
		}
		const device = devices[index];
		const process = device === undefined ? undefined : processes.get(device);
		if (
			process === undefined ||
			!links.isNear(nodeid, link.number) ||
			!ignoresJoin(process.totem, join)
		) {
			return true;
		}
		ignoring[index] = {process, revision: process.revision};
		return false;
	};
	return (join, atMs) => {
		const isRepeat =
			last?.proc === join.proc &&
			last.failed === join.failed &&
			last.ringSeq === join.ringSeq &&
			atMs - lastMs >= REPEAT_MS_MIN;
		last = join;
		lastMs = atMs;
		if (!isRepeat) {
			ignoring = [];
			return null;
		}
		return peers.filter((peer, index) => !stillIgnores(index) && needs(join, peer, index));
	};
}
