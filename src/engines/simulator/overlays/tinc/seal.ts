/** The key that encrypts frames which go straight to a node over UDP, and whether that node can decrypt them. */
import type {DeviceId} from '../../../../core/ids.ts';
import {hasAnsweredProbe} from './sizes.ts';
import type {TincPeer, TincNode} from './tinc.types.ts';

/** The key for frames that go straight to a node; `null` as long as none do (net_packet.c, send_udppacket). */
export function straightKey(peer: TincPeer): number | null {
	return hasAnsweredProbe(peer) ? peer.key : null;
}

/** Whether a node can decrypt what another one has encrypted with this key. */
export function opens({keysFor}: TincNode, from: DeviceId, key: number): boolean {
	return keysFor.get(from) === key;
}

/** Whether the receiver can decrypt the sender's frames. It always can if they go over the meta connection between the two. */
export function canDecryptFrames(from: TincNode | undefined, to: TincNode | undefined): boolean {
	const peer = to === undefined ? undefined : from?.peers.get(to.id);
	const key = peer === undefined ? null : straightKey(peer);
	return from === undefined || to === undefined || key === null || opens(to, from.id, key);
}
