/** Imports the networks and limits of migration, replication and backup. */
import {countBy} from 'es-toolkit/array';
import {withoutEmpty} from '../../../core/merge-patch.ts';
import {listed} from '../../../core/text.ts';
import {maxOf} from '../../../core/lists.ts';
import type {DesignSpec} from '../../../model/design/design.types.ts';
import type {ImportedCluster} from '../cluster/cluster.ts';
import {hasNoFiles, holderOf, interfaceOn, nodeWith} from '../cluster/stack.ts';
import {formatOverKey, settingOf} from '../cluster/ways.ts';
import type {BackupJob, MachineFacts, ClusterSetting} from '../facts.types.ts';
import {comment, formatOrigin, noteSerious, type Notes} from '../../../model/draft/import-notes.ts';
import {namesOf} from '../named.ts';
import {ask, cite} from '../notes.ts';
import {recordOf, stated} from '../stated.ts';

type TrafficSpec = NonNullable<DesignSpec['traffic']>;

export function importTraffic(cluster: ImportedCluster, notes: Notes): TrafficSpec {
	const {facts} = cluster;
	const parts = withoutEmpty({
		migration: stated<NonNullable<TrafficSpec['migration']>>({
			over: networkOf(cluster, 'migration', notes),
			limit: limitOf(1024 * Number(settingOf(facts, 'migration_bwlimit')?.value)),
			workers: workersOf(facts, notes),
			stoppedHaGuests: stoppedPerNodeMax(facts) || null,
		}),
		replication: stated<NonNullable<TrafficSpec['replication']>>({
			over: networkOf(cluster, 'replication', notes),
			limit: replicationLimit(facts),
		}),
	});
	return stated({...parts, backup: backupOf(cluster, notes)});
}

function networkOf(
	{facts, members}: ImportedCluster,
	kind: 'migration' | 'replication',
	notes: Notes,
): ReturnType<typeof formatOverKey> | null {
	const setting = settingOf(facts, `${kind}_network`);
	if (setting === undefined) return null;
	const ways = recordOf(members, node => [node.name, interfaceOn(node, setting.value)?.name]);
	const lacking = members.filter(({name}) => !Object.hasOwn(ways, name));
	// Of a node without files, nobody knows the addresses.
	const known = namesOf(lacking.filter(({isAssumed}) => !isAssumed));
	if (known.length > 0)
		noteSerious(
			notes,
			`The ${kind} network is ${setting.value}, but the files show no address in it on ${listed(known)}. Without one, ${kind} fails there.`,
			setting.from,
		);
	if (lacking.length > 0) return null;
	cite(notes, ['traffic', kind, 'over'], setting.from);
	return formatOverKey(ways);
}

function workersOf(facts: MachineFacts, notes: Notes): number | null {
	const setting = settingOf(facts, 'max_workers');
	if (setting === undefined || Number(setting.value) < 1) return null;
	comment(notes, ['traffic', 'migration', 'workers'], `max_workers, ${formatOrigin(setting.from)}`);
	return Math.min(Number(setting.value), 1000);
}

/** After a failure, one node may have the stopped HA guests of two. Those whose node is unknown may all be there. */
function stoppedPerNodeMax({haResources, haServices, guests}: MachineFacts): number {
	const states = new Map([
		...haServices.map(({id, state}) => [id, /^(disabled|stopped)/.test(state)] as const),
		...haResources.map(({id, isStopped}) => [id, isStopped] as const),
	]);
	const nodeOf = (id: string): string =>
		haServices.find(service => service.id === id)?.node ??
		guests.find(guest => guest.id === id.slice(3))?.node ??
		'';
	const {'': unplaced = 0, ...byNode} = countBy(
		[...states.keys()].filter(id => states.get(id) === true),
		nodeOf,
	);
	const [most = 0, second = 0] = Object.values(byNode).sort((a, b) => b - a);
	return unplaced + most + second;
}

/** Returns a setting from each node's vzdump.conf, with `undefined` for a node that does not set it. */
function nodeDefaults(
	{facts, members}: ImportedCluster,
	key: ClusterSetting['key'],
): readonly (string | undefined)[] {
	const memberValues = members.flatMap(node =>
		hasNoFiles(node) ? [] : [settingOf(node.facts, key)?.value],
	);
	// A single file that belongs to no node stands for all.
	return memberValues.some(value => value !== undefined)
		? memberValues
		: [settingOf(facts, key)?.value];
}

/** Returns the highest limit of any job, because a design has one limit for all. */
function replicationLimit({replication}: MachineFacts): string | null {
	const jobs = replication.filter(job => job.isActive);
	return limitOf(1e6 * maxOf(jobs.map(job => job.rateMegabytes ?? Infinity)));
}

/** Returns no limit for a rate that is unset (`NaN`), unlimited (0 or `Infinity`) or below 0.01 Mbit/s. */
function limitOf(bytesPerSecond: number): string | null {
	const megabits = Number(((8 * bytesPerSecond) / 1e6).toPrecision(3));
	return megabits >= 0.01 && megabits < 1e9 ? `${megabits}Mbit` : null;
}

function backupOf(cluster: ImportedCluster, notes: Notes): TrafficSpec['backup'] {
	const {backup, nodes} = cluster;
	const server = nodeWith(nodes, backup?.address);
	if (backup === null || server === undefined) {
		return undefined;
	}
	const {job} = backup;
	cite(notes, ['traffic', 'backup'], job.from);
	askAboutBackup(job, server.isAssumed ? server.name : null, notes);

	// A design has one setting for all nodes, so the one that loads the network most counts.
	const limitsKib =
		job.limitKib === null ? nodeDefaults(cluster, 'backup_bwlimit') : [job.limitKib];
	const modes =
		job.changeDetection === null
			? nodeDefaults(cluster, 'backup_change_detection')
			: [job.changeDetection];
	return stated<NonNullable<TrafficSpec['backup']>>({
		to: server.name,
		over: server.interfaces.length > 1 ? holderOf(server, backup.address)?.name : null,
		every: job.everyMinutes === null ? null : intervalText(job.everyMinutes),
		limit: limitOf(1024 * maxOf(limitsKib.map(kib => Number(kib) || Infinity))),
		incremental: backup.isIncremental || null,
		changeDetection: modes.every(mode => mode === 'metadata') ? 'metadata' : null,
	});
}

function askAboutBackup(job: BackupJob, assumedServer: string | null, notes: Notes): void {
	const doubts = [
		...(job.isOfAll ? [] : ['The job names some guests or one node only; all are assumed.']),
		...(job.everyMinutes === null ? ['Its schedule was not understood; daily is assumed.'] : []),
		...(assumedServer === null ? [] : [`One cable of 1 Gbit/s is assumed for ${assumedServer}.`]),
	];
	if (doubts.length > 0) {
		ask(notes, `Is the backup right? ${doubts.join(' ')}`, {
			weight: 20,
			path: ['traffic', 'backup'],
			worstCase: true,
			checks: ['jobs-finish-in-time'],
		});
	}
}

function intervalText(minutes: number): string {
	if (minutes % (24 * 60) === 0) {
		return `${minutes / (24 * 60)}d`;
	}
	return minutes % 60 === 0 ? `${minutes / 60}h` : `${minutes}min`;
}
