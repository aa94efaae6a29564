/** What the hardware is bought for, and how much room it leaves. */
import {counted, joined} from '../../core/text.ts';
import {groupBy} from '../../core/group-by.ts';
import type {DeviceId} from '../../core/ids.ts';
import {maxOf, sum} from '../../core/lists.ts';
import {isOfKind} from '../../model/network/failure-ids.ts';
import type {Network} from '../../model/network/network.types.ts';
import {arraysOf, arraysServing} from '../../model/network/queries/arrays.ts';
import {controllersOf} from '../../model/network/queries/disk-paths.ts';
import {guestHostsOf} from '../../model/network/queries/guest-network.ts';
import {deviceOf} from '../../model/network/queries/lookup.ts';
import {formatGiB, serverMemory} from '../../model/workload/capacity.ts';
import type {ReportInput} from '../report.types.ts';
import {
	cephReserveBytes,
	capacityWithOneNodeDown,
} from '../../judge/checks/storage/capacity-with-one-node-down.ts';

/** Describes the guests and their total size, or returns `null` if the design has none. */
export function workloadText(input: Pick<ReportInput, 'network' | 'result'>): string | null {
	const {network} = input;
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
	const ofSite =
		sites.length > 1 ? memoryReserve(input, memoryBytes, {kind: 'site', groups: sites}) : [];
	const nodes = hosts.map(host => [host]);
	const reserves = [
		...memoryReserve(input, memoryBytes, {kind: 'server', groups: nodes}),
		...cephReserve(network),
	];
	const onArrays = arrayReserves(network);
	return [
		`Workload: ${counted(services.length, 'guest')}${sizes.length === 0 ? '' : ` with ${joined(sizes)}`}.`,
		...ofSite.map(reserve => `Reserve with the largest site down: ${reserve}.`),
		...(reserves.length === 0
			? []
			: [`Reserve with the largest node down: ${reserves.join('; ')}.`]),
		...(onArrays.length === 0 ? [] : [`Reserve on ${onArrays.join('; on ')}.`]),
		...(reserves.length + onArrays.length === 0
			? ['The design gives too few sizes to calculate the reserve.']
			: []),
	].join(' ');
}

/** The memory that is left when the largest of these groups of hosts is down. */
function memoryReserve(
	{network, result}: Pick<ReportInput, 'network' | 'result'>,
	neededBytes: number,
	{
		kind,
		groups,
	}: {readonly kind: 'server' | 'site'; readonly groups: readonly (readonly DeviceId[])[]},
): readonly string[] {
	const memory = serverMemory(network);
	const usable = groups.map(hosts =>
		sum(
			hosts
				.flatMap(host => memory.get(host) ?? [])
				.map(({totalBytes, reservedBytes}) => totalBytes - reservedBytes),
		),
	);
	if (neededBytes === 0 || !groups.flat().every(host => memory.has(host))) {
		return [];
	}
	const freeBytes = sum(usable) - maxOf(usable) - neededBytes;
	// A guest has to fit on one node, and its replicas or the HA manager decide which.
	const isMisplaced =
		freeBytes >= 0 &&
		result.consequences.some(({id, cause}) => cause === 'memory' && isOfKind(id, kind));
	return [
		reserveText(
			freeBytes,
			isMisplaced ? 'of memory in total, but too little where the guests restart' : 'of memory',
		),
	];
}

function cephReserve(network: Network): readonly string[] {
	const bytes = cephReserveBytes(network);
	if (bytes === null) {
		return [];
	}
	// Free space that Ceph needs to rebuild lost copies is no reserve.
	const isTooFull = capacityWithOneNodeDown.judge({network, runs: []}).status === 'fail';
	return [
		isTooFull && bytes >= 0
			? 'none in Ceph, which is too full'
			: reserveText(bytes, 'of raw space in Ceph'),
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
						controllersOf(disk).some(id => array.controllers.includes(id)),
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
