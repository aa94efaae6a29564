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
import {failedAnswer, unknownAnswer} from './answers.ts';
import type {StackEnd} from '../../../model/network/workload.types.ts';
import {groupBy} from '../../../core/group-by.ts';
import {pathEnds} from '../../interface/probe-ends.ts';
import {unorderedPairs} from '../../../core/lists.ts';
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
	if (narrow !== undefined) {
		return failedAnswer(
			`${narrow.title} sent ${narrow.sentBytes} bytes, but its path passed only ${narrow.passesBytes}`,
		);
	}
	const lost = findLostPath(network, noticedRemoval(network, now));
	return lost === undefined
		? {status: 'pass', found: 'every path passed what the servers send'}
		: unknownAnswer(`${lost} had no path, so nothing shows what size it passes`);
}

/** Names two running servers that have lost all their paths for corosync, for a store, or else for anything. One of several paths may be down. */
function findLostPath(network: Network, removal: Removal): string | undefined {
	const endsOf = (title: string, ends: readonly StackEnd[]) =>
		unorderedPairs(ends).map(([from, to]) => ({title, from, to}));
	const ways = [
		...storagePaths(network).map(({store, title, from, to}) => ({title: store ?? title, from, to})),
		...(network.cluster?.rings.flatMap(({addresses}) => endsOf('corosync', addresses)) ??
			endsOf('the network', pathEnds(network, 'servers'))),
	].filter(({from, to}) => !removal.devices.has(from.device) && !removal.devices.has(to.device));
	const byPair = groupBy(
		ways,
		({title, from, to}) => `${title} between ${from.device} and ${to.device}`,
	);
	const hasPath = (own: typeof ways, without: Removal): boolean =>
		own.some(({from, to}) => pathTo(network, {from: from.device, address: to.address}, without));
	return [...byPair].find(
		([, own]) => !hasPath(own, removal) && hasPath(own, NOTHING_REMOVED),
	)?.[0];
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
