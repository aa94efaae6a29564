import {uniq} from 'es-toolkit/array';
import {sum} from 'es-toolkit/math';
import {groupBy} from '../../../core/group-by.ts';
import type {DeviceId} from '../../../core/ids.ts';
import {arrayWithController} from '../../../model/design/arrays.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {diskUsage} from '../../../model/workload/capacity.ts';
import {
	rebuildGroups,
	cephStretchSites,
	usableBytes,
	usableWithoutOneOsd,
} from '../../../model/workload/storage/_ceph-capacity.ts';
import {capacityWithOneNodeDown} from '../../checks/storage/capacity-with-one-node-down.ts';
import {type RepairKind, type DesignAsWritten, isHome, type AnyRepair} from '../_change.ts';
import {applyEditToDesign} from '../_edited.ts';
import {type ProblemToRepair, NO_PROBLEM} from '../_problems.ts';
import {formatTerabytes} from '../_purchase.ts';
import {eachOf, followedBy} from '../_repair.ts';
import {statedDiskBytes} from '../../checks/_network.ts';
import {setKeys} from '../_sections.ts';

const GIB = 2 ** 30;
const TB = 1e12;
const ID_STEP_GIB = 500;
/** The highest fill level to plan for. ZFS slows down above it, and Ceph warns at 85 %. */
const FILL_RATIO = 0.8;

/** Raises the disk space of the servers or arrays that are too small for what the failed check needs. */
export const moreDisk: RepairKind = ({spec, network}, {cause}) => {
	const disks = statedDiskBytes(network);
	const small = (NEEDS[cause] ?? sizeForCeph)(network, disks).flatMap(({server, ...size}) => {
		const oldBytes = disks.get(server) ?? Infinity;
		// The controllers of an array have one capacity.
		const name = arrayWithController(spec, server) ?? server;
		return oldBytes < size.bytes ? {...size, name, oldBytes} : [];
	});
	const sentences = [...groupBy(small, ({bytes}) => bytes)].map(([bytes, same]) => {
		const names = uniq(same.map(({name}) => name));
		const [old, ...otherSizes] = uniq(same.map(({oldBytes}) => formatTerabytes(oldBytes)));
		const from = otherSizes.length === 0 ? `from ${old ?? ''} ` : '';
		return `Raise the disk space ${from}to ${formatTerabytes(bytes)} on ${eachOf(names)}.`;
	});
	return small.length === 0
		? []
		: [
				{
					id: `more-disk:${Math.max(...small.map(({idGiB}) => idGiB))}GiB`,
					title: sentences.join(' '),
					change(draft) {
						for (const {name, bytes} of small) {
							const size = `${bytes / TB}TB`;
							setKeys(draft.servers[name]?.resources, {disk: size});
							setKeys(draft.arrays?.[name], {capacity: size});
						}
					},
				},
			];
};

/**
 * Adds the disks that a repair needs if it makes Ceph keep more copies. A home cluster is only warned of the risk, and a shortage that blocks
 * gets a step of its own.
 */
export function withRoomForCopies(design: DesignAsWritten, proposal: AnyRepair): AnyRepair {
	const changed =
		proposal.addsCopies === true && !isHome(design) ? applyEditToDesign(design, proposal) : null;
	const room = changed && capacityWithOneNodeDown.judge({network: changed.network, runs: []});
	const [disks] =
		changed && room?.status === 'fail' && room.gate === false ? moreDisk(changed, NO_PROBLEM) : [];
	return disks === undefined ? proposal : followedBy(proposal, disks);
}

/** `idGiB` is the size in the repair's id, which programs may look for. */
type Need = {readonly server: DeviceId; readonly bytes: number; readonly idGiB: number};

/** Rounds up to whole TB, or to half a TB if that is enough. */
function sizeToHold(dataBytes: number): Omit<Need, 'server'> {
	const needBytes = dataBytes / FILL_RATIO;
	const stepBytes = needBytes > TB ? TB : TB / 2;
	return {
		bytes: Math.ceil(needBytes / stepBytes) * stepBytes,
		idGiB: Math.ceil(needBytes / GIB / ID_STEP_GIB) * ID_STEP_GIB,
	};
}

const NEEDS: Readonly<Partial<Record<ProblemToRepair['cause'], typeof sizeForCeph>>> = {
	'disks-fit': sizeForFullDisks,
	'stretch-sites-equal': sizeForEqualSites,
};

/** Returns the disk size for each host of the smaller site that gives both sites the same capacity. */
function sizeForEqualSites(network: Network): readonly Need[] {
	const sites = cephStretchSites(network).toSorted(
		(a, b) => (a.diskBytes ?? 0) - (b.diskBytes ?? 0),
	);
	const servers = sites[0]?.hosts ?? [];
	const bytes = Math.round((sites[1]?.diskBytes ?? 0) / servers.length / 1e6) * 1e6;
	return servers.map(server => ({server, bytes, idGiB: Math.round(bytes / GIB)}));
}

function sizeForFullDisks(network: Network): readonly Need[] {
	return diskUsage(network).flatMap(({server, totalBytes, localBytes, copyBytes}) => {
		const bytes = localBytes + copyBytes;
		return bytes > (totalBytes ?? Infinity) ? {server, ...sizeToHold(bytes)} : [];
	});
}

/** Returns the disk size at which equal OSD hosts would hold all the data. Usable space is proportional to that size. */
function sizeForCeph(network: Network, disks: ReadonlyMap<DeviceId, number>): readonly Need[] {
	const {ceph, services} = network.workload;
	const servers = (ceph?.osdHosts ?? [])
		.map(({device}) => device)
		.filter(device => disks.has(device));
	const dataBytes = sum(
		services.map(({storage, diskBytes}) => (storage === 'ceph' ? diskBytes : 0)),
	);
	const ofOneGiB = new Map(servers.map(server => [server, GIB]));
	const sizes = rebuildGroups(network).map(group => {
		const withoutOsdBytes = usableWithoutOneOsd(network, group, ofOneGiB)?.bytes ?? Infinity;
		const leftBytes = Math.min(usableBytes(group, ofOneGiB), withoutOsdBytes);
		return (GIB * group.copies * dataBytes) / Math.max(1, leftBytes);
	});
	return servers.map(server => ({server, ...sizeToHold(Math.max(0, ...sizes))}));
}
