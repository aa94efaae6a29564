/** The arrays that a design writes as servers: targets that do nothing else, one array for each site. */
import {groupBy} from '../core/group-by.ts';
import type {DeviceId} from '../core/ids.ts';
import {onceEach} from '../core/once-each.ts';
import type {Network} from '../network/network.types.ts';
import {controllersOf} from '../network/queries/disk-paths.ts';

export type StorageArray = {
	readonly name: string;
	readonly title: string;
	readonly controllers: readonly DeviceId[];
	readonly capacityBytes: number | null;
	readonly isDeclared: boolean;
};

export const arraysOf = onceEach(({devices, workload}: Network): readonly StorageArray[] => {
	const all: StorageArray[] = [];
	for (const disk of workload.sharedDisks) {
		const servers = devices
			.filter(device => device.kind === 'server')
			.filter(
				({id, role, forwards}) =>
					role === 'bystander' && !forwards && controllersOf(disk).includes(id),
			)
			.filter(({id}) => !all.some(({controllers}) => controllers.includes(id)));
		for (const own of groupBy(servers, ({site}) => site).values()) {
			const controllers = own.map(({id}) => id);
			const name = controllers.join(' and ');
			all.push({
				name,
				title: name,
				controllers,
				capacityBytes: own[0].resources?.diskBytes ?? null,
				isDeclared: false,
			});
		}
	}
	return all;
});

export const arrayOf = (network: Network, device: DeviceId): StorageArray | undefined =>
	arraysOf(network).find(({controllers}) => controllers.includes(device));
