/** Whether the guests still fit, also after a failure, when each host or each OSD takes more memory. */
import {formatBytes} from '../../core/quantity-text.ts';
import type {DeviceId} from '../../core/ids.ts';
import {maxOf} from '../../core/lists.ts';
import {ASSUMPTIONS} from '../../model/network/assumptions.ts';
import {isOfKind} from '../../model/network/failure-ids.ts';
import type {Network, Server} from '../../model/network/network.types.ts';
import {
	formatGiB,
	freeMemoryBytes,
	highestHostBytes,
	serverMemory,
	typicalHostBytes,
} from '../../model/workload/capacity.ts';
import {fatesWithout, lacksMemory} from '../../model/workload/placement.ts';
import {guestsFitInMemory} from '../checks/configuration/guests-fit-in-memory.ts';
import type {AssumptionThreshold} from './assumed.schema.ts';
import {bisectThreshold} from './threshold.ts';
import {tableFailuresOf} from '../../outcome/catalogue/failures.ts';
import {forecastFailures} from '../../outcome/forecast/forecast.ts';
import {judgeForecast} from '../impact/row.ts';
import {buildImpactTable} from '../impact/table.ts';
import {withStatus} from '../../core/named-items.ts';
import {judgedLosses} from '../../model/workload/judged-losses.ts';

const {typical} = ASSUMPTIONS['host-memory'];

const GIB = 2 ** 30;

/** Returns the servers that state their memory but not the host's share. The list is empty if no guest states its memory. */
export function guessedHosts({devices, workload}: Network): readonly Server[] {
	return workload.services.some(({memoryBytes}) => memoryBytes > 0)
		? devices
				.filter(device => device.kind === 'server')
				.filter(
					({resources}) => resources?.hostMemoryBytes === null && resources.memoryBytes !== null,
				)
		: [];
}

/** Finds the most memory that a host may keep for itself without harm. Each host's share is tried between its own typical and highest value. */
export function findHostMemoryThreshold(network: Network): AssumptionThreshold | null {
	const highest = new Map(
		guessedHosts(network).map(host => [host.id, highestHostBytes(network, host)]),
	);
	if (highest.size === 0) {
		return null;
	}
	const withHostMemory = (bytes: number): Network => ({
		...network,
		devices: network.devices.map(device => {
			const hostMemoryBytes = Math.min(
				Math.max(bytes, typicalHostBytes(network, device.id)),
				highest.get(device.id) ?? NaN,
			);
			return device.kind === 'server' && device.resources !== null && highest.has(device.id)
				? {...device, resources: {...device.resources, hostMemoryBytes}}
				: device;
		}),
	});
	const worstBytes = maxOf([...highest.values()]);
	const changesAt = lastFitting(network, withHostMemory, [typical, worstBytes]);
	if (changesAt === null) {
		return null;
	}
	const keeper = network.workload.ceph === null ? 'itself' : 'itself and any Ceph monitor';
	return {
		check: guestsFitInMemory.id,
		isDemanded: false,
		changesAt,
		...flagIfOnlyAfterFailure(withHostMemory(worstBytes)),
		text: `${describeLimit(network, 'a node keeps')} ${formatBytes(changesAt)} of memory for ${keeper}.`,
		question:
			network.workload.ceph === null
				? 'Add memory, or limit ZFS’s cache and write the host’s share as `resources.hostMemory`.'
				: 'Add memory, or write the host’s share, with its Ceph monitor, as `resources.hostMemory`.',
	};
}

/** Whether guests of a known size share a server's memory with OSDs of an unknown size. */
export function guessesOsdMemory(network: Network): boolean {
	const {ceph, services} = network.workload;
	return (
		ceph?.osdMemoryBytes === null &&
		services.some(({memoryBytes}) => memoryBytes > 0) &&
		ceph.osdHosts.some(({device}) => serverMemory(network).has(device))
	);
}

export function findOsdMemoryThreshold(network: Network): AssumptionThreshold | null {
	const {workload} = network;
	const {ceph} = workload;
	if (ceph === null || !guessesOsdMemory(network)) {
		return null;
	}
	const withOsdGib = (gib: number): Network => ({
		...network,
		workload: {...workload, ceph: {...ceph, osdMemoryBytes: gib * GIB}},
	});
	const [lowestBytes, highestOsdBytes] = ASSUMPTIONS['osd-memory'].range;
	const fittingGib = lastFitting(network, withOsdGib, [lowestBytes / GIB, highestOsdBytes / GIB]);
	if (fittingGib === null) {
		return null;
	}
	const changesAt = Math.floor(fittingGib * GIB);
	return {
		check: guestsFitInMemory.id,
		isDemanded: false,
		changesAt,
		...flagIfOnlyAfterFailure(withOsdGib(highestOsdBytes / GIB)),
		text:
			`${describeLimit(network, 'an OSD takes')} ${formatGiB(changesAt)} of memory. ` +
			`Proxmox recommends ${formatGiB(highestOsdBytes)}.`,
		question: 'Add memory, or write what each OSD gets as `stack.ceph.osd_memory_target`.',
	};
}

/** Begins the sentence on a threshold. It promises that the guests fit below it only if they fit on the guess. */
const describeLimit = (network: Network, taker: string): string =>
	countShortages(network, judgedLosses(network)) === 0
		? `The guests fit, also after a failure, only if ${taker} at most`
		: `Even fewer guests fit if ${taker} more than`;

/** Sets the flag if, even at the worst value, the guests fit while nothing has failed. */
const flagIfOnlyAfterFailure = (worst: Network): Pick<AssumptionThreshold, 'isAfterFailure'> =>
	guestsFitInMemory.judge({network: worst, runs: []}).status === 'fail'
		? {}
		: {isAfterFailure: true};

/** Returns the highest value at which the guests fit as well as on the guess, or `null` if no value in the range does harm. */
function lastFitting(
	network: Network,
	networkWith: (value: number) => Network,
	[guess, worst]: readonly [number, number],
): number | null {
	const losses = judgedLosses(network);
	const before = countShortages(network, losses);
	const holds = (value: number): boolean => countShortages(networkWith(value), losses) <= before;
	return holds(worst) || !isWorse(networkWith(worst), network)
		? null
		: bisectThreshold(guess, worst, holds);
}

/**
 * Counts overcommitted servers, and losses after which a guest finds no memory. This uses only placement, which is
 * much cheaper than the impact table.
 */
function countShortages(network: Network, losses: readonly (readonly DeviceId[])[]): number {
	const overcommitted = network.devices.filter(({id}) => freeMemoryBytes(network, id) < 0);
	const withoutMemory = losses.filter(lost => lacksMemory(fatesWithout(network, lost)));
	return overcommitted.length + withoutMemory.length;
}

/** Whether `worse` violates more of the design's requirements than `network` does. */
function isWorse(worse: Network, network: Network): boolean {
	const countViolations = (candidate: Network): number =>
		withStatus(buildImpactTable(candidate, []) ?? [], 'violated').length +
		Number(guestsFitInMemory.judge({network: candidate, runs: []}).status === 'fail');
	return missesServerFailure(worse, network) || countViolations(worse) > countViolations(network);
}

/** Whether `worse` does not survive the loss of a server that `network` survives. That is the usual case, and needs no whole table. */
function missesServerFailure(worse: Network, network: Network): boolean {
	const survived = new Set(
		buildImpactTable(network, [])?.flatMap(({id, status}) => (status === 'survived' ? id : [])),
	);
	const failures = tableFailuresOf(network).filter(
		({id}) => isOfKind(id, 'server') && survived.has(id),
	);
	return (forecastFailures(worse, failures) ?? []).some(
		forecast => judgeForecast(worse, forecast).status === 'violated',
	);
}
