/**
 * Packet sizes in tunnels that probe for the largest packet that they carry unfragmented, and pad it to the blocks of their cipher
 * (tinc 1.0, route.c, route_mac). Above that size, a packet with the don't-fragment bit is refused, and any other is fragmented.
 */
import type {Overlay} from './network.types.ts';

export type Padding = {
	readonly blockBytes: number;
	/** The fewest bytes that the cipher's blocks hold besides the inner IP packet. */
	readonly innerBytes: number;
	/** The bytes outside the cipher's blocks. */
	readonly outerBytes: number;
};

/** Returns an overlay's padding, or `null` if its kind pads nothing. */
export function paddingOf({padding, overheadBytes}: Overlay): Padding | null {
	if (padding === null) {
		return null;
	}
	const {blockBytes, innerBytes} = padding;
	// `overheadBytes` includes a whole block of padding. `innerBytes` includes one byte of that block, which must not be taken off twice.
	return {blockBytes, innerBytes, outerBytes: overheadBytes - blockBytes - (innerBytes - 1)};
}

/** Returns the size of the tunnel's own packet, with its padding. */
export function paddedBytes(
	{blockBytes, innerBytes, outerBytes}: Padding,
	packetBytes: number,
): number {
	return Math.ceil((packetBytes + innerBytes) / blockBytes) * blockBytes + outerBytes;
}

/** The largest inner packet whose tunnel packet is no larger than this. */
export function unfragmentedBytesMax(
	{blockBytes, innerBytes, outerBytes}: Padding,
	underneathBytes: number,
): number {
	return Math.floor((underneathBytes - outerBytes) / blockBytes) * blockBytes - innerBytes;
}
