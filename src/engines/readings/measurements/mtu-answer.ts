/** Judges `mtu: fits` on the network as the faults leave it: between the servers of a subnet, and on every path that the proof checks. */
import type {Answer, MeasuredCase} from './measurement.types.ts';
import {NOTHING_REMOVED, type Removal} from '../../../model/network/queries/removal.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {
	type PacketSizes,
	listJumboTunnels,
	listTunnelPackets,
	losesPackets,
	packetSizes,
} from '../../../model/workload/packet-sizes.ts';
import {failedAnswer} from './answers.ts';
import {hasMtuPair, mtuGap} from '../mtu-gaps.ts';
import {networkUnder} from '../network-under.ts';
import {noticedRemoval} from '../remaining-network.ts';
import {pathTo} from '../../../model/network/queries/path.ts';
import {portKey} from '../../../model/network/queries/lookup.ts';
import {ringMtus} from '../../../model/network/queries/ring-mtu.ts';
import {situationAfter} from '../situation.ts';
import {storagePaths} from '../../../model/workload/storage-paths.ts';

export function judgeMtuClaim({network, events}: MeasuredCase): Answer {
	const now = situationAfter(network, events);
	const {effects} = now.broken;
	const gap = mtuGap(network, effects);
	const narrow = listPaths(networkUnder(network, effects), noticedRemoval(network, now)).find(
		losesPackets,
	);
	if (gap !== null) {
		const {from, to, sentBytes, part, bytes} = gap;
		return failedAnswer(
			`${portKey(from)} sent ${sentBytes} bytes to ${to.device}, but ${part} passed only ${bytes}: ` +
				'pings get through, and bulk transfers such as storage writes stall',
		);
	}
	return narrow === undefined
		? {status: 'pass', found: 'every path passed what the servers send'}
		: failedAnswer(
				`${narrow.title} sent ${narrow.sentBytes} bytes, but its path passed only ${narrow.passesBytes}`,
			);
}

/** Whether the design has any path that the claim is about. */
export const hasMtuPath = (network: Network): boolean =>
	hasMtuPair(network) || listPaths(network, NOTHING_REMOVED).length > 0;

function listPaths(
	network: Network,
	removal: Removal,
): readonly (PacketSizes & {readonly title: string})[] {
	return [
		...listJumboTunnels(network).map(sizes => ({
			...sizes,
			title: `the interface of ${sizes.overlay.id}`,
		})),
		...listTunnelPackets(network, removal).map(({overlay, a, b, ...sizes}) => ({
			...sizes,
			title: `the tunnel ${overlay.id} between ${a} and ${b}`,
		})),
		...storagePaths(network).flatMap(way => {
			const path = pathTo(network, {from: way.from.device, address: way.to.address}, removal);
			const title = `${way.title} between ${way.from.device} and ${way.to.device}`;
			return path === null ? [] : {...packetSizes(network, {...way, path}), title};
		}),
		...ringMtus(network, removal).map(({ring, from, to, sentBytes, pathBytes}) => ({
			title: `corosync’s link ${ring.linkNumber} between ${from.device} and ${to.device}`,
			sentBytes,
			passesBytes: pathBytes,
			splits: false,
		})),
	];
}
