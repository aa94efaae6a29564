/** How large the packets of storage and tunnels are, and how large their paths let them be. */
import {NOTHING_REMOVED} from '../network/queries/removal.ts';
import type {Network} from '../network/network.types.ts';
import type {StoragePath} from '../network/queries/storage-paths.ts';
import {carriedBytesMax, pieceBytesMax} from '../overlays/index.ts';
import {losesNoSize, pathFigures} from '../network/queries/figures.ts';
import {overlayOf, portOf} from '../network/queries/lookup.ts';
import {pathTo} from '../network/queries/path.ts';
import {underlayQuestion} from '../network/queries/nat.ts';

export type PacketSizes = {
	readonly sentBytes: number;
	/** The largest packet that arrives unfragmented. */
	readonly passesBytes: number;
	/** Whether the sender fragments oversized packets, so that none is lost. */
	readonly splits: boolean;
};

export const losesPackets = ({sentBytes, passesBytes, splits}: PacketSizes): boolean =>
	!splits && passesBytes < sentBytes;

export function packetSizes(network: Network, {to, path}: StoragePath): PacketSizes {
	return {
		// Each end announces its segment size in the TCP handshake, so packets have the smaller of the two MTUs.
		sentBytes: Math.min(portOf(network, path.fromPort).mtuBytes, portOf(network, to).mtuBytes),
		passesBytes: pathFigures(network, path).mtuBytes,
		// TCP adapts if a router or a tunnel reports the path's MTU to the sender.
		splits:
			losesNoSize(network, path) ||
			path.steps.some(
				step => step.kind === 'tunnel' && overlayOf(network, step.overlay).honoursDontFragment,
			),
	};
}

/** Returns the underlay path of each tunnel, with the size of its largest packet after encapsulation. */
export function listTunnelPackets(network: Network, removal = NOTHING_REMOVED) {
	return network.overlays.flatMap(overlay =>
		overlay.tunnels.flatMap(({a, b}) => {
			const path = pathTo(network, underlayQuestion(network, overlay, {from: a, to: b}), removal);
			return path === null
				? []
				: {
						overlay,
						a,
						b,
						sentBytes: Math.min(
							overlay.innerMtuBytes + overlay.overheadBytes,
							pieceBytesMax(overlay),
						),
						passesBytes: pathFigures(network, path).mtuBytes,
						splits: overlay.splitsLargePackets && losesNoSize(network, path),
					};
		}),
	);
}

/** Returns the tunnels whose MTU is more than their software carries. */
export const listJumboTunnels = ({overlays}: Network) =>
	overlays
		.map(overlay => ({
			overlay,
			sentBytes: overlay.innerMtuBytes,
			passesBytes: carriedBytesMax(overlay),
			splits: false,
		}))
		.filter(losesPackets);
