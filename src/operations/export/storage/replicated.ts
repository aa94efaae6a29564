/** Replication jobs for guests on local ZFS. */
import {intersection, uniq} from 'es-toolkit/array';
import {groupBy, groupsOf} from '../../../core/group-by.ts';
import {formatDurationMs} from '../../../core/units.ts';
import type {StorageConfigs} from '../../../model/workload/storage/kind.ts';
import {forEach, formatNameRanges, when} from '../../procedures/blocks.ts';
import {scheduleOf} from '../../procedures/schedule.ts';
import {runOn, instruction, runOnFirst} from '../../procedures/shell.ts';
import {proxmoxVersion, guestsOf, namesOf, replicaHoldersOf} from '../../procedures/servers.ts';
import type {ExportContext, SetupStep} from '../export.types.ts';
import {memberIds} from '../../../model/network/queries/lookup.ts';
import {nodesFlag} from './_proxmox.ts';
import {leftToReader} from '../step-parts.ts';
import type {Network} from '../../../model/network/network.types.ts';

type Guest = StorageConfigs['replicated'];

const TITLE = 'Replication';

const POOL = 'replicated';

/** The step that creates the pool. It comes before the guests, whose disks are created on it. */
export function zfsPoolStep(guests: readonly Guest[], {network}: ExportContext): SetupStep {
	const nodes = uniq(guests.flatMap(replicaHoldersOf));
	const onEach = intersection(memberIds(network), nodes);
	return {
		title: 'ZFS pool',
		left: [
			`${formatNameRanges(nodes)} need a ZFS pool of the same name for the replicated guests’ disks.`,
		],
		text: 'Skip this step if the nodes were installed on ZFS and the guests are to use `local-zfs`.',
		commands: when(
			proxmoxVersion(network) > 0,
			...runOn(
				onEach,
				`zpool create -o ashift=12 ${POOL} mirror <DISK-1> <DISK-2>`,
				'with empty disks from /dev/disk/by-id',
			),
			...runOnFirst(
				onEach,
				`pvesm add zfspool ${POOL} --pool ${POOL} --content images,rootdir${nodesFlag(network, onEach)}`,
			),
		),
		check: instruction(`\`pvesm status\` shows \`${POOL}\` as active on each of them.`),
	};
}

export function replicationStep(network: Network): SetupStep | null {
	const guests = guestsOf(network).filter((guest): guest is Guest => guest.replication !== null);
	if (guests.length === 0) return null;
	const groupByReplication = (some: readonly Guest[]) =>
		groupsOf(some, ({replication}) => JSON.stringify(replication));
	if (proxmoxVersion(network) === 0) {
		const left = groupByReplication(guests).map(group => {
			const {devices, everyMs} = group[0].replication;
			return `Copy the disks of ${formatNameRanges(namesOf(group))} to ${formatNameRanges(devices)} every ${formatDurationMs(everyMs)}.`;
		});
		return leftToReader(TITLE, ...left);
	}
	return {
		title: TITLE,
		commands: [...groupBy(guests, ({server}) => server)].flatMap(([server, serverGuests]) =>
			runOn(
				[server],
				groupByReplication(serverGuests).flatMap(group =>
					jobs(group, network.traffic.replication.limitBps),
				),
			),
		),
		check: instruction('`pvesr status` shows `OK` for every job after its first run.'),
	};
}

/** `rate` is in MB/s, and at least 1. */
function jobs(guests: readonly [Guest, ...Guest[]], limitBps: number | null): readonly string[] {
	const {devices, everyMs} = guests[0].replication;
	const rate = limitBps === null ? '' : ` --rate ${Math.max(1, limitBps / 8e6)}`;
	return forEach('guest', namesOf(guests), name =>
		devices.map(
			(target, index) =>
				`pvesr create-local-job "$(sh apply.sh vmid ${name})-${index}" ${target} --schedule '${scheduleOf(everyMs).event}'${rate}`,
		),
	);
}
