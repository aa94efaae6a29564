/** Explains storage that stalls because its path drops large packets. The forecast misses that, as it checks only whether a path exists. */
import type {Network} from '../../model/network/network.types.ts';
import {storageDetours} from '../../model/workload/storage-paths.ts';
import {rootOf} from '../causes.ts';
import {isLasting} from '../disruptions.ts';
import type {Disruption} from '../outcome.types.ts';
import {losesPackets, packetSizes} from '../../model/workload/packet-sizes.ts';

/** Looks for an MTU mismatch as the cause of what a run showed and the forecast did not. */
export function withMtuCause(network: Network, failureId: string, entry: Disruption): Disruption {
	const lacksPath = isLasting(entry) && rootOf(entry.cause) === 'storage-path';
	const narrow = (lacksPath ? storageDetours(network) : [])
		.filter(({failure}) => failure.id === failureId)
		.map(detour => packetSizes(network, detour))
		.find(losesPackets);
	if (narrow === undefined) {
		return entry;
	}
	const mtu = {passesBytes: narrow.passesBytes, sentBytes: narrow.sentBytes};
	return {...entry, cause: entry.subject === 'store' ? {kind: 'mtu', mtu} : {...entry.cause, mtu}};
}
