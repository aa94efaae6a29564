import {counted} from '../../../core/text.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {distinctStorageDetours, storagePaths} from '../../../model/workload/storage-paths.ts';
import type {StoragePath} from '../../../model/network/queries/storage-paths.ts';
import type {Check, Subject, Cost} from '../check.types.ts';
import {failed, notApplicable, passed} from '../_outcome.ts';
import {failsFor, pairName, pathName, about} from '../_costs.ts';
import {withEquivalentFailures} from '../_caveats.ts';
import {sum} from 'es-toolkit/math';
import {minBy} from 'es-toolkit/array';
import {
	packetSizes,
	type PacketSizes,
	listJumboTunnels,
	listTunnelPackets,
	losesPackets,
} from '../../../model/workload/packet-sizes.ts';

const TEXT = {
	fits: (ways: number, split: number) =>
		`Full-size packets pass on ${counted(ways, 'path')}` +
		`${split === 0 ? '' : `; larger packets are fragmented by ${counted(split, 'tunnel')}, at the cost of a second packet`}.`,
	lost: ({title, sentBytes, passesBytes}: PacketPath) =>
		`${title} sends packets of up to ${sentBytes} bytes, but at most ${passesBytes} pass: large packets are lost, small ones get through.`,
};

type PacketPath = PacketSizes & {
	readonly title: string;
	/** Its name in a comparison. */
	readonly subject: Subject | string;
	readonly carriesStorage: boolean;
	readonly remedy?: string;
};

export const pathMtuCheck: Check = {
	id: 'path-mtu',
	titles: {
		pass: 'Full-size packets of tunnels and storage arrive',
		fail: 'Tunnels or storage exceed the path MTU',
	},
	category: 'configuration',
	source:
		'RFC 1191 and 4821: where nobody answers that a packet was too large, it vanishes while small ones pass. ' +
		'Overhead of tunnels: 24 to 80 bytes (their own documentation).',
	gate: true,
	costs: listCosts,
	judge({network}) {
		const ways = listPacketPaths(network);
		if (ways.length === 0) {
			return notApplicable('The design has neither tunnels nor network storage.');
		}
		const afterFailures = distinctStorageDetours(network).map(detour => {
			const way = toPacketPath(network, detour);
			return {
				...way,
				title: `${way.title}, after ${detour.failure.title} fails,`,
				equivalentCount: detour.equivalentCount,
			};
		});
		const lost = [...ways.map(way => ({...way, equivalentCount: 1})), ...afterFailures].filter(
			losesPackets,
		);
		const worst = minBy(lost, way => way.passesBytes - way.sentBytes);
		if (worst === undefined) {
			const split = ways.filter(
				({sentBytes, passesBytes, splits}) => splits && passesBytes < sentBytes,
			);

			return passed(TEXT.fits(ways.length, split.length), {
				ways: ways.length,
				split: split.length,
			});
		}
		const {title, sentBytes, passesBytes} = worst;
		return failed(
			{
				reason: TEXT.lost(worst),
				remedy:
					worst.remedy ??
					`Set the MTU at both ends to ${passesBytes}, or raise it on every cable and switch between them.`,
				// Only a storage path blocks: storage hangs, whereas guests behind a tunnel can be given a smaller MTU.
				gate: lost.some(({carriesStorage}) => carriesStorage),
			},
			{
				way: title,
				sentBytes,
				passesBytes,
				lost: sum(lost.map(({equivalentCount}) => equivalentCount)),
			},
		);
	},
};

const listJumboPaths = (network: Network): readonly PacketPath[] =>
	listJumboTunnels(network).map(({overlay, ...sizes}) => ({
		title: `The interface of ${overlay.id}`,
		subject: overlay.id,
		...sizes,
		carriesStorage: false,
		remedy: `Set the \`mtu\` of ${overlay.id} to 1500 or less: ${overlay.kind} carries no jumbo frames.`,
	}));

const listTunnelPaths = (network: Network): readonly PacketPath[] =>
	listTunnelPackets(network).map(({overlay, a, b, ...sizes}) => ({
		title: `The tunnel of ${overlay.id} from ${a} to ${b}`,
		subject: about`${overlay.id} between ${pairName(a, b)}`,
		...sizes,
		carriesStorage: false,
	}));

function listStoragePaths(network: Network): readonly PacketPath[] {
	return storagePaths(network).map(way => toPacketPath(network, way));
}

function toPacketPath(network: Network, way: StoragePath): PacketPath {
	return {
		title: `Traffic of ${way.title} from ${way.from.device} to ${way.to.device}`,
		subject: pathName(way),
		...packetSizes(network, way),
		carriesStorage: true,
	};
}

const listPacketPaths = (network: Network): readonly PacketPath[] => [
	...listJumboPaths(network),
	...listTunnelPaths(network),
	...listStoragePaths(network),
];

function listCosts(network: Network): readonly Cost[] {
	const lossyDetours = distinctStorageDetours(network).filter(detour =>
		losesPackets(toPacketPath(network, detour)),
	);
	return failsFor([
		...listPacketPaths(network)
			.filter(losesPackets)
			.map(({subject}) => subject),
		...lossyDetours.flatMap(({failure}) => withEquivalentFailures(network, failure.id)),
	]);
}
