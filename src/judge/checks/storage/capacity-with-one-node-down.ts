import {sum} from 'es-toolkit/math';
import type {DeviceId} from '../../../core/ids.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {formatGiB} from '../../../model/workload/capacity.ts';
import {guestsOn} from '../../../model/workload/storage/kind.ts';
import type {Check, CheckOutcome, Cost} from '../check.types.ts';
import {failed, notApplicable, passed, unknown, withOutcomeTitle} from '../_outcome.ts';
import {
	BACKFILL_FULL_RATIO,
	NEARFULL_RATIO,
	rawBytes,
	type RebuildGroup,
	rebuildGroups,
	usableBytes,
	usableWithoutOneOsd,
} from '../../../model/workload/storage/_ceph-capacity.ts';
import {figures} from '../_figures.ts';
import {costOf} from '../_costs.ts';
import {osdDiskBytes} from '../_network.ts';
import {minBy} from 'es-toolkit/array';

const TEXT = {
	noDisks: 'The design has no Ceph with disks.',
	figures: ({neededGiB, thereGiB, isRebuilt, site}: Figures) =>
		`${isRebuilt ? 'With the largest host down, guest' : 'Guest'} disks need ${formatGiB(neededGiB * GIB)} ` +
		`including replicas; Ceph${site === null ? '' : ` at ${site}`} is full at ${formatGiB(thereGiB * GIB)}`,
	remedy: 'Add disks, to the smallest nodes first, or a node, or store less data.',
};

const percent = (ratio: number): string => `${Math.round(100 * ratio)} %`;

type Figures = {
	readonly neededGiB: number;
	/** The raw space at which Ceph is full. If `isRebuilt`, that is after the worst loss of one host. */
	readonly thereGiB: number;
	/** Whether the remaining hosts can hold all copies after the loss of some host. */
	readonly isRebuilt: boolean;
	/** The site, if each has a fixed share of the copies and is therefore judged by itself. */
	readonly site: string | null;
};

/** The fill level at which an OSD, and every pool on it, refuses writes (Ceph documentation, mon_osd_full_ratio). */
const FULL_RATIO = 0.95;

const GIB = 2 ** 30;

export const capacityWithOneNodeDown: Check = {
	id: 'capacity-with-one-node-down',
	titles: {
		pass: 'Ceph has room for a lost disk or node',
		fail: 'Ceph has no room to rebuild lost copies',
	},
	category: 'storage',
	source:
		'Ceph documentation, mon_osd_full_ratio: the copies of a lost host are rebuilt on the others, ' +
		'and at 95 % all writes stop. Ceph warns at 85 %, and stops rebuilding at 90 %.',
	gate: true,
	figures: {neededGiB: 'size'},
	costs: listCosts,
	judge({network}) {
		const {ceph} = network.workload;
		if (ceph === null || ceph.osdHosts.length === 0) {
			return notApplicable(TEXT.noDisks);
		}
		const disks = osdDiskBytes(network);
		const groups = rebuildGroups(network);
		if (disks === null) {
			if (guestsOn(network.workload, 'ceph').every(({diskBytes}) => diskBytes === 0)) {
				return notApplicable('The design gives the size of neither Ceph’s disks nor the guests’.');
			}
			return groups.some(({spareHosts}) => spareHosts.length > 0)
				? {
						...unknown(
							'The design does not give the disk size of every Ceph node.',
							'Add `resources` to every node with OSDs.',
						),
						gate: false,
					}
				: notApplicable('Ceph has no spare node on which to rebuild lost copies.');
		}
		const tightest = minBy(
			listCapacities(network, disks),
			({diskBytes, neededBytes}) => diskBytes - neededBytes,
		);
		if (tightest === undefined) {
			return notApplicable(TEXT.noDisks);
		}
		const outcome = judgeCapacity(tightest);
		const [risk] =
			outcome.status === 'pass' ? groups.flatMap(group => fillRisks(network, group, disks)) : [];
		return risk === undefined ? outcome : {...failed(risk, outcome.values), gate: false};
	},
};

/**
 * The raw space that guests can still take before this check fails, on the nodes that are left when the largest is down. It is negative if Ceph
 * would be full, and `null` without sizes. A node whose copies are not rebuilt takes its share of the free space with it.
 */
export function cephReserveBytes(network: Network): number | null {
	const disks = osdDiskBytes(network);
	const capacities = disks
		? rebuildGroups(network).map(group => ({
				...capacityOf(network, group, disks),
				safeBytes: safeBytesOf(network, group, disks),
			}))
		: [];
	const freeIn = ({diskBytes, neededBytes, safeBytes}: (typeof capacities)[number]): number =>
		Math.min(diskBytes * FULL_RATIO - neededBytes, Math.max(0, safeBytes - neededBytes));
	const tightest = minBy(capacities, capacity => freeIn(capacity) / capacity.copies);
	if (tightest === undefined) {
		return null;
	}
	// Every site gets its copies of new data, so the fullest one limits them all. Its room for one copy is multiplied by the copies that are left.
	const copiesLeft =
		sum(capacities.map(({copies}) => copies)) -
		Number(!capacities.every(({isRebuilt}) => isRebuilt));
	const freeBytes = freeIn(tightest);
	return freeBytes < 0 ? freeBytes : (freeBytes * copiesLeft) / tightest.copies;
}

/** The most raw space with which Ceph neither warns, nor lacks room to rebuild a lost disk or host. */
function safeBytesOf(
	network: Network,
	group: RebuildGroup,
	disks: ReadonlyMap<DeviceId, number>,
): number {
	const {diskBytes, isRebuilt} = capacityOf(network, group, disks);
	return Math.min(
		rawBytes(group, disks) * NEARFULL_RATIO,
		(usableWithoutOneOsd(network, group, disks)?.bytes ?? Infinity) * BACKFILL_FULL_RATIO,
		isRebuilt ? diskBytes * BACKFILL_FULL_RATIO : Infinity,
	);
}

/** The raw space of one group of hosts within which Ceph rebuilds: a site, or the whole cluster. */
type Capacity = Pick<Figures, 'site' | 'isRebuilt'> & {
	readonly copies: number;
	readonly neededBytes: number;
	/** The usable space before `FULL_RATIO` is applied. If `isRebuilt`, that is after the worst loss of one host. */
	readonly diskBytes: number;
};

const listCapacities = (network: Network, disks: ReadonlyMap<DeviceId, number>) =>
	rebuildGroups(network).map(group => capacityOf(network, group, disks));

function capacityOf(
	{workload}: Network,
	group: RebuildGroup,
	disks: ReadonlyMap<DeviceId, number>,
): Capacity {
	const guests = guestsOn(workload, 'ceph');
	return {
		site: group.site,
		copies: group.copies,
		isRebuilt: group.spareHosts.length > 0,
		neededBytes: group.copies * sum(guests.map(({diskBytes}) => diskBytes)),
		diskBytes: usableBytes(group, disks),
	};
}

/** Finds the risks that exist with all nodes up: a failed disk cannot be rebuilt, or Ceph warns all the time. */
function fillRisks(network: Network, group: RebuildGroup, disks: ReadonlyMap<DeviceId, number>) {
	const {neededBytes} = capacityOf(network, group, disks);
	const allBytes = rawBytes(group, disks);
	const fillRatio = neededBytes / allBytes;
	const lost = usableWithoutOneOsd(network, group, disks);
	if (fillRatio > NEARFULL_RATIO) {
		return {
			reason:
				`Guest disks fill Ceph to ${percent(fillRatio)}. ` +
				`It warns from ${percent(NEARFULL_RATIO)} (nearfull), and rebuilds nothing from ${percent(BACKFILL_FULL_RATIO)}.`,
			remedy: TEXT.remedy,
		};
	}
	return lost !== null && neededBytes > lost.bytes * BACKFILL_FULL_RATIO
		? {
				reason:
					`Guest disks fill Ceph to ${percent(fillRatio)}. When one of the ${lost.osds} OSDs of ${lost.host} fails, ` +
					`Ceph rebuilds its copies on the same node, which has room for them only up to ${percent((lost.bytes * BACKFILL_FULL_RATIO) / allBytes)}.`,
				gist: `If a disk of ${lost.host} fails, Ceph has no room to rebuild its data.`,
				remedy:
					'Add disks to each node, or spread its space over more and smaller OSDs, or add a node.',
			}
		: [];
}

/** Blocks if Ceph is full. If it is only too full to rebuild lost copies, that is a risk. */
function judgeCapacity({neededBytes, diskBytes, isRebuilt, site}: Capacity): CheckOutcome {
	const neededGiB = Math.ceil(neededBytes / GIB);
	const thereGiB = Math.floor((diskBytes * FULL_RATIO) / GIB);
	const values = figures({neededGiB, thereGiB});
	const summary = TEXT.figures({neededGiB, thereGiB, isRebuilt, site});
	const {remedy} = TEXT;
	if (neededBytes > diskBytes * FULL_RATIO) {
		return failed({reason: `${summary} and stops all writes.`, remedy}, values);
	}
	if (isRebuilt && neededBytes > diskBytes * BACKFILL_FULL_RATIO) {
		const rebuiltGiB = Math.floor((diskBytes * BACKFILL_FULL_RATIO) / GIB);
		const reason = `${summary}. It stops rebuilding at ${formatGiB(rebuiltGiB * GIB)} (backfillfull), so lost copies stay missing.`;
		return failed({reason, remedy, gate: false}, values);
	}
	return isRebuilt
		? passed(`${summary}.`, values)
		: withOutcomeTitle(
				'Ceph has room for the guests’ disks',
				passed(
					summary + ', and stays degraded until a lost node is back, as there is no spare one.',
					values,
				),
			);
}

function listCosts(network: Network): readonly Cost[] {
	const disks = osdDiskBytes(network);
	// The amount is the share of the space that the copies need.
	return disks === null
		? []
		: rebuildGroups(network).flatMap(group => {
				const capacity = capacityOf(network, group, disks);
				const isTight =
					judgeCapacity(capacity).status === 'fail' ||
					[fillRisks(network, group, disks)].flat().length > 0;
				return isTight
					? costOf(
							group.site ?? 'ceph',
							'size',
							capacity.neededBytes / Math.max(1, capacity.diskBytes),
						)
					: [];
			});
}
