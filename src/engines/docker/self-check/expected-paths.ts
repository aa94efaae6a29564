/** The paths that carry packets in the forecast while nothing has failed. One that the forecast lacks is the design's flaw, and is not listed. */
import type {DeviceId} from '../../../core/ids.ts';
import {unorderedPairs} from '../../../core/lists.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {arbiterReach} from '../../../model/network/queries/arbiter.ts';
import {areEndsJoined} from '../../../model/network/queries/joined-ends.ts';
import {broadcastLoops} from '../../../model/network/queries/path.ts';
import {NOTHING_REMOVED} from '../../../model/network/queries/removal.ts';
import {whyUnreached} from '../../../model/network/queries/users.ts';
import type {EndPair} from '../../../model/network/workload.types.ts';
import {storeTrafficOf} from '../../../model/workload/storage-gaps.ts';
import {sharedStores} from '../../../model/workload/storage/index.ts';
import {storeText} from '../../../model/workload/store-text.ts';
import {type UserPath, userPaths} from '../workload/user-paths.ts';

export type PathEnd = {
	readonly device: DeviceId;
	/** `null` for a client, whose kernel chooses its address. */
	readonly address: string | null;
};

/** A path between two daemons. An answered probe from either end shows that it works both ways. */
export type DaemonPath = {
	/** The network's name, to follow "on". */
	readonly title: string;
	readonly ends: readonly [PathEnd, PathEnd];
};

export type ExpectedPaths = {
	readonly corosync: readonly DaemonPath[];
	readonly storage: readonly DaemonPath[];
	readonly users: readonly UserPath[];
};

/** A broadcast storm may drown any path, so a design with a loop has none to expect. */
export function expectedPaths(network: Network): ExpectedPaths {
	return broadcastLoops(network).length > 0
		? {corosync: [], storage: [], users: []}
		: {
				corosync: [...linkPaths(network), ...qdevicePaths(network)],
				storage: storagePaths(network),
				users: userPaths(network).filter(path => isReached(network, path)),
			};
}

function linkPaths(network: Network): readonly DaemonPath[] {
	return (network.cluster?.rings ?? []).flatMap(({linkNumber, addresses}) =>
		joinedPaths(network, `corosync’s link ${linkNumber}`, unorderedPairs(addresses)),
	);
}

function qdevicePaths(network: Network): readonly DaemonPath[] {
	const qdevice = network.cluster?.qdevice ?? null;
	return qdevice === null
		? []
		: [...arbiterReach(network)].map(device => ({
				title: 'the path to the QDevice',
				ends: [{device, address: null}, qdevice],
			}));
}

function storagePaths(network: Network): readonly DaemonPath[] {
	return sharedStores(network).flatMap(store => {
		const pairs = storeTrafficOf(store).flatMap(({froms, tos}) =>
			froms.flatMap(from => tos.map((to): EndPair => [from, to])),
		);
		return joinedPaths(network, `the network of ${storeText(store.name)}`, pairs);
	});
}

/** Keeps each pair of two servers once. */
function joinedPaths(
	network: Network,
	title: string,
	pairs: readonly EndPair[],
): readonly DaemonPath[] {
	const keyOf = (pair: EndPair): string =>
		pair
			.map(({device, address}) => `${device} ${address}`)
			.sort()
			.join();
	return [...new Map(pairs.map(pair => [keyOf(pair), pair])).values()]
		.filter(pair => pair[0].device !== pair[1].device && areEndsJoined(network, pair))
		.map(ends => ({title, ends}));
}

function isReached(network: Network, {services: [name], guest: {device}}: UserPath): boolean {
	const guest = network.workload.services.find(service => service.name === name);
	return (
		guest !== undefined &&
		whyUnreached(network, {guest, server: device, removal: NOTHING_REMOVED}) === null
	);
}
