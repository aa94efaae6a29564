/** What the hardware is bought for, and how much room it leaves. */
import {sum} from 'es-toolkit/math';
import {counted, joined} from '../../core/text.ts';
import {groupBy} from '../../core/group-by.ts';
import type {DeviceId} from '../../core/ids.ts';
import {intersects} from '../../core/lists.ts';
import type {Network} from '../../model/network/network.types.ts';
import {arraysOf, arraysServing} from '../../model/network/queries/arrays.ts';
import {controllersOf} from '../../model/network/queries/disk-paths.ts';
import {guestHostsOf} from '../../model/network/queries/guest-network.ts';
import {deviceOf} from '../../model/network/queries/lookup.ts';
import {formatGiB} from '../../model/workload/capacity.ts';
import {findLeastMemoryLeft, statesMemory} from '../../model/workload/memory-left.ts';
import type {ReportInput} from '../report.types.ts';
import {cephReserveBytes} from '../../judge/checks/storage/capacity-with-one-node-down.ts';

/** Describes the guests and their total size, or returns `null` if the design has none. */
export function workloadText({network}: Pick<ReportInput, 'network'>): string | null {
	const {services} = network.workload;
	if (services.length === 0) {
		return null;
	}
	const cores = sum(services.map(({cpuCores}) => cpuCores));
	const memoryBytes = sum(services.map(guest => guest.memoryBytes));
	const diskBytes = sum(services.map(guest => guest.diskBytes));
	const sizes = [
		...(cores === 0 ? [] : [counted(cores, 'core')]),
		...(memoryBytes === 0 ? [] : [`${formatGiB(memoryBytes)} of memory`]),
		...(diskBytes === 0 ? [] : [`${formatGiB(diskBytes)} of disks`]),
	];
	const hosts = guestHostsOf(network);
	const sites = [...groupBy(hosts, host => deviceOf(network, host).site).values()];
	const ofSite = sites.length > 1 ? memoryReserve(network, sites) : [];
	const nodes = hosts.map(host => [host]);
	const reserves = [...memoryReserve(network, nodes), ...cephReserve(network)];
	const onArrays = arrayReserves(network);
	return [
		`Workload: ${counted(services.length, 'guest')}${sizes.length === 0 ? '' : ` with ${joined(sizes)}`}.`,
		...ofSite.map(reserve => `Reserve with any one site down: ${reserve}.`),
		...(reserves.length === 0 ? [] : [`Reserve with any one node down: ${reserves.join('; ')}.`]),
		...(onArrays.length === 0
			? []
			: [`Reserve on ${onArrays.join('; on ')}, not counting backups or snapshots.`]),
		...(reserves.length + onArrays.length === 0
			? ['The design gives too few sizes to calculate the reserve.']
			: []),
	].join(' ');
}

function memoryReserve(
	network: Network,
	groups: readonly (readonly DeviceId[])[],
): readonly string[] {
	if (!statesMemory(network)) {
		return [];
	}
	const fullest = findLeastMemoryLeft(network, groups);
	return [
		fullest ? reserveText(fullest.bytes, `of memory on the fullest node, ${fullest.node}`) : 'none',
	];
}

function cephReserve(network: Network): readonly string[] {
	const bytes = cephReserveBytes(network);
	if (bytes === null) {
		return [];
	}
	return [
		bytes === 0 ? 'none in Ceph, which is too full' : reserveText(bytes, 'of raw space in Ceph'),
	];
}

function arrayReserves(network: Network): readonly string[] {
	const {workload} = network;
	return arraysOf(network).flatMap(array => {
		const stores = new Set<string>(
			workload.sharedDisks
				.filter(
					disk =>
						arraysServing(workload, disk).includes(array) ||
						intersects(controllersOf(disk), array.controllers),
				)
				.map(({store}) => store),
		);
		const neededBytes = sum(
			workload.services.filter(({storage}) => stores.has(storage)).map(({diskBytes}) => diskBytes),
		);
		return array.capacityBytes === null || neededBytes === 0
			? []
			: `${array.name}: ${reserveText(array.capacityBytes - neededBytes, 'of disk space')}`;
	});
}

const reserveText = (bytes: number, what: string): string =>
	bytes < 0
		? `none, as the guests need another ${formatGiB(-bytes)} ${what}`
		: `${formatGiB(bytes)} ${what}`;
