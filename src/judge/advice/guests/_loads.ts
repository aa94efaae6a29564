/** The memory that the nodes need after the failures of a problem. */
import type {DeviceId} from '../../../core/ids.ts';
import type {Network} from '../../../model/network/network.types.ts';
import type {MemoryLoad} from '../../../model/workload/capacity.ts';
import {loadsAfter} from '../../../model/workload/placement.ts';
import {isStatic} from '../../../model/workload/scheduler.ts';
import type {CausedLoss} from '../_caused-losses.ts';
import {fatesAfter} from '../../../outcome/forecast/guests.ts';

const SURPLUS_BYTES = 2 ** 50;

export type Loads = ReadonlyMap<DeviceId, MemoryLoad>;

/** Returns the memory that each node needs after each failure. All nodes get the same surplus, so that guests go where they would, and always fit. */
export function memoryAfterFailures(
	network: Network,
	losses: readonly CausedLoss[],
): readonly Loads[] {
	// The static scheduler goes by the nodes' real sizes.
	const unlimited = isStatic(network)
		? network
		: withMemory(network, (_, bytes) => bytes + SURPLUS_BYTES);
	return losses
		.flatMap(({after}) => after ?? [])
		.map(after => loadsAfter(network, fatesAfter(unlimited, after)));
}

/** Gives the servers that state their memory another size. */
export const withMemory = (
	network: Network,
	sizeOf: (server: DeviceId, bytes: number) => number,
): Network => ({
	...network,
	devices: network.devices.map(device =>
		device.kind === 'server' && typeof device.resources?.memoryBytes === 'number'
			? {
					...device,
					resources: {
						...device.resources,
						memoryBytes: sizeOf(device.id, device.resources.memoryBytes),
					},
				}
			: device,
	),
});
