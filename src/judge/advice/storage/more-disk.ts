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
import {oneOrMany} from '../../../core/text.ts';
import {sum} from '../../../core/lists.ts';
import {capacityWithOneNodeDown} from '../../checks/storage/capacity-with-one-node-down.ts';
import {type RepairKind, type DesignAsWritten, isHome, type AnyRepair} from '../_change.ts';
import {applyEditToDesign} from '../_edited.ts';
import {type ProblemToRepair, NO_PROBLEM} from '../_problems.ts';
import {formatNamesBriefly, defineRepair, titleOf, unique} from '../_repair.ts';

const GIB = 2 ** 30;
const STEP_GIB = 500;
/** The highest fill level to plan for. ZFS slows down above it, and Ceph warns at 85 %. */
const FILL_RATIO = 0.8;

/** Raises the disk space of the servers or arrays that are too small for what the failed check needs. */
export const moreDisk = {
	id: 'more-disk',
	propose({spec, network}, {cause}) {
		const disks = new Map(
			network.devices.flatMap(device => {
				const bytes = device.kind === 'server' ? device.resources?.diskBytes : null;
				return typeof bytes === 'number' ? [[device.id, bytes] as const] : [];
			}),
		);
		const small = (NEEDS[cause] ?? sizeForCeph)(network, disks)
			.filter(({server, sizeGiB}) => (disks.get(server) ?? Infinity) < sizeGiB * GIB)
			// The controllers of an array have one capacity.
			.map(({server, sizeGiB}) => ({name: arrayWithController(spec, server) ?? server, sizeGiB}));
		const sentences = [...groupBy(small, ({sizeGiB}) => sizeGiB)].map(([sizeGiB, same]) => {
			const names = unique(same.map(({name}) => name));
			return `Raise the disk space to ${sizeGiB} GiB on ${oneOrMany(names, '', 'each of ')}${formatNamesBriefly(names)}.`;
		});
		return small.length === 0
			? []
			: [
					defineRepair({
						id: `more-disk:${Math.max(...small.map(({sizeGiB}) => sizeGiB))}GiB`,
						title: sentences.join(' '),
						change(draft) {
							for (const {name, sizeGiB} of small) {
								Object.assign(draft.servers[name]?.resources ?? {}, {disk: `${sizeGiB}GiB`});
								Object.assign(draft.arrays?.[name] ?? {}, {capacity: `${sizeGiB}GiB`});
							}
						},
					}),
				];
	},
} satisfies RepairKind;

/**
 * Adds the disks that a repair needs if it makes Ceph keep more copies. A home cluster is only warned of the risk, and a shortage that blocks
 * gets a step of its own.
 */
export function withRoomForCopies(design: DesignAsWritten, proposal: AnyRepair): AnyRepair {
	const changed =
		proposal.addsCopies === true && !isHome(design) ? applyEditToDesign(design, proposal) : null;
	const room = changed && capacityWithOneNodeDown.judge({network: changed.network, runs: []});
	const [disks] =
		changed && room?.status === 'fail' && room.gate === false
			? moreDisk.propose(changed, NO_PROBLEM)
			: [];
	return disks === undefined
		? proposal
		: {
				...proposal,
				title: after => `${titleOf(proposal, after)} ${disks.title}`,
				change(draft) {
					proposal.change(draft);
					disks.change(draft);
				},
			};
}

type Need = {readonly server: DeviceId; readonly sizeGiB: number};

const roundedUp = (bytes: number): number =>
	Math.ceil(bytes / FILL_RATIO / GIB / STEP_GIB) * STEP_GIB;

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
	const sizeGiB = Math.round((sites[1]?.diskBytes ?? 0) / servers.length / GIB);
	return servers.map(server => ({server, sizeGiB}));
}

function sizeForFullDisks(network: Network): readonly Need[] {
	return diskUsage(network).flatMap(({server, totalBytes, localBytes, copyBytes}) => {
		const bytes = localBytes + copyBytes;
		return bytes > (totalBytes ?? Infinity) ? {server, sizeGiB: roundedUp(bytes)} : [];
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
	return servers.map(server => ({server, sizeGiB: roundedUp(Math.max(0, ...sizes))}));
}
