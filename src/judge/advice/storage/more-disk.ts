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
import {formatNamesBriefly, defineRepair, titleOf} from '../_repair.ts';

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
		const {servers, sizeGiB} = (NEEDS[cause] ?? sizeForCeph)(network, disks);
		const small = servers.filter(server => (disks.get(server) ?? Infinity) < sizeGiB * GIB);
		// The controllers of an array have one capacity.
		const owners = new Map(
			small.map(server => [arrayWithController(spec, server) ?? server, server]),
		);
		return small.length === 0
			? []
			: [
					defineRepair({
						id: `more-disk:${sizeGiB}GiB`,
						title: `Raise the disk space to ${sizeGiB} GiB on ${oneOrMany(owners.size, '', 'each of ')}${formatNamesBriefly([...owners.keys()])}.`,
						change(draft) {
							for (const name of owners.keys()) {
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

type Need = {readonly servers: readonly DeviceId[]; readonly sizeGiB: number};

const roundedUp = (bytes: number): number =>
	Math.ceil(bytes / FILL_RATIO / GIB / STEP_GIB) * STEP_GIB;

const NEEDS: Readonly<Partial<Record<ProblemToRepair['cause'], typeof sizeForCeph>>> = {
	'disks-fit': sizeForFullDisks,
	'stretch-sites-equal': sizeForEqualSites,
};

/** Returns the disk size for each host of the smaller site that gives both sites the same capacity. */
function sizeForEqualSites(network: Network): Need {
	const sites = cephStretchSites(network).toSorted(
		(a, b) => (a.diskBytes ?? 0) - (b.diskBytes ?? 0),
	);
	const servers = sites[0]?.hosts ?? [];
	return {servers, sizeGiB: Math.round((sites[1]?.diskBytes ?? 0) / servers.length / GIB)};
}

function sizeForFullDisks(network: Network): Need {
	const full = diskUsage(network).filter(
		({totalBytes, localBytes, copyBytes}) => localBytes + copyBytes > (totalBytes ?? Infinity),
	);
	const bytes = Math.max(0, ...full.map(({localBytes, copyBytes}) => localBytes + copyBytes));
	return {servers: full.map(({server}) => server), sizeGiB: roundedUp(bytes)};
}

/** Returns the disk size at which equal OSD hosts would hold all the data. Usable space is proportional to that size. */
function sizeForCeph(network: Network, disks: ReadonlyMap<DeviceId, number>): Need {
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
	return {servers, sizeGiB: roundedUp(Math.max(0, ...sizes))};
}
