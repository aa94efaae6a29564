/** Finds how much memory the guests of a draft take on one node, by the placement that judges the design later. */
import type {DeviceId} from '../../core/ids.ts';
import {maxOf} from '../../core/lists.ts';
import type {Network} from '../../model/network/network.types.ts';
import {serverMemory} from '../../model/workload/capacity.ts';
import {overflowsInAnyOrder} from '../../model/workload/other-orders.ts';
import {fatesWithout, loadsAfter} from '../../model/workload/placement.ts';
import {judgedLosses} from '../../model/workload/judged-losses.ts';

/** The most after any failure that is judged. The guests have no VMIDs yet, so it holds for every order in which they may restart. */
export function busiestNodeBytes(network: Network): number {
	const losses = judgedLosses(network);
	const reservedBytes = (id: DeviceId): number => serverMemory(network).get(id)?.reservedBytes ?? 0;
	const withRoomFor = (guestBytes: number): Network => ({
		...network,
		devices: network.devices.map(device =>
			device.kind === 'server' && device.resources !== null
				? {
						...device,
						resources: {...device.resources, memoryBytes: reservedBytes(device.id) + guestBytes},
					}
				: device,
		),
	});
	const unlimited = withRoomFor(2 ** 50);
	const inOrderBytes = maxOf(
		[[], ...losses].flatMap(lost =>
			[...loadsAfter(network, fatesWithout(unlimited, lost))].map(
				([id, {bytes}]) => bytes - reservedBytes(id),
			),
		),
	);
	const full = withRoomFor(inOrderBytes);
	const overflows = losses.flatMap(lost => overflowsInAnyOrder(full, lost));
	return (
		inOrderBytes +
		maxOf(
			overflows.map(({lackingBytes}) => lackingBytes),
			0,
		)
	);
}
