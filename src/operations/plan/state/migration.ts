/** The obstacles to each guest's migration that the reports of a running cluster show. Finding none promises nothing. */
import {uniq} from 'es-toolkit/array';
import type {DeviceId} from '../../../core/ids.ts';
import {naturalOrder} from '../../../core/name-ranges.ts';
import {listed} from '../../../core/text.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {memberIds} from '../../../model/network/queries/lookup.ts';
import {guestNamed} from '../../../model/network/queries/moved-guests.ts';
import type {MachineFacts, GuestConfig, GuestTie, HeldVolume} from '../../import/facts.types.ts';
import {isLeftBehind} from '../../import/parts/guest-needs.ts';
import {storageScope} from '../../import/storage-scope.ts';
import type {Migratability, MigrationTarget} from './live.types.ts';
import {serverAt} from './members.ts';
import {
	hasLocalSnapshot,
	tiesOfVolume,
	type VolumeContext,
	volumeLabel,
	blocks,
	unsure,
	storageNamed,
} from './migration-volumes.ts';
import {replicaHoldersOf} from '../../procedures/servers.ts';

export type ClusterFacts = {
	readonly design: Network;
	readonly facts: MachineFacts;
	/** The facts of each server that gave its own. */
	readonly reports: ReadonlyMap<DeviceId, MachineFacts>;
};

export type PlacedGuest = {
	readonly guest: GuestConfig;
	/** The guest's name in the design. */
	readonly name: string;
	readonly node: DeviceId;
	readonly isManaged: boolean;
};

type Context = ClusterFacts &
	PlacedGuest &
	VolumeContext & {
		/** The other nodes to which it is replicated. */
		readonly replicas: readonly DeviceId[];
	};

function findingsOf(ties: readonly (GuestTie | null)[]): Pick<Migratability, 'refusal' | 'doubts'> {
	const whyOf = (effect: GuestTie['effect']) =>
		uniq(ties.flatMap(tie => (tie?.effect === effect ? tie.why : [])));
	return {refusal: whyOf('blocks')[0] ?? null, doubts: whyOf('unsure')};
}

export function migratabilityOf(placed: PlacedGuest, cluster: ClusterFacts): Migratability {
	const {guest, node: home} = placed;
	const replicas = replicasOf(placed, cluster);
	const context = {...cluster, ...placed, replicas, isReplicated: replicas.length > 0};
	const ties = [
		...guest.migration.ties,
		...guest.migration.volumes.flatMap(volume => tiesOfVolume(volume, context)),
		...inactiveJobTies(context),
	];
	const others = memberIds(cluster.design).filter(node => node !== home);
	// Where no node has a fitting processor, nothing can be fixed, and the plan shuts the guest down.
	const byProcessor = others.map(node =>
		processorTie(guest, [cluster.reports.get(home), cluster.reports.get(node)]),
	);
	const hasNoPeer = byProcessor.every(tie => tie?.effect === 'blocks');
	return {
		...findingsOf([...ties, ...(hasNoPeer ? byProcessor : [])]),
		targetAt: node => targetOf(node, context),
	};
}

/** `pvereport` of Proxmox VE 8 lacks replication.cfg, and the design stands in for it then. */
function replicasOf(
	{guest, name, node: home}: PlacedGuest,
	{design, facts}: ClusterFacts,
): readonly DeviceId[] {
	const designed = guestNamed(design, name);
	const ends = facts.formats.includes('replication.cfg')
		? facts.replication
				.filter(job => job.guest === guest.id)
				.flatMap(({source, target}) => [source ?? target, target])
				.flatMap(node => serverAt(design, node) ?? [])
		: replicaHoldersOf(designed);
	return ends.filter(node => node !== home);
}

function inactiveJobTies({guest, facts}: Context): readonly GuestTie[] {
	const why = 'one of its replication jobs is disabled or marked for removal';
	return facts.replication.some(job => job.guest === guest.id && !job.isActive)
		? [unsure(why)]
		: [];
}

function targetOf(target: DeviceId, context: Context): MigrationTarget {
	const {guest, node: home, facts, reports, replicas} = context;
	const copies = guest.migration.volumes.flatMap(volume => {
		const {storage, kind, sizeBytes} = volume;
		const isThere = replicas.includes(target) && !isLeftBehind(volume, facts);
		return storage !== null &&
			kind === 'disk' &&
			storageScope(storage, facts) === 'local' &&
			!isThere
			? {storage, sizeBytes}
			: [];
	});
	const ends = [reports.get(home), reports.get(target)] as const;
	const ties = [
		...guest.migration.volumes.map(volume => storageTie(volume, target, context)),
		processorTie(guest, ends),
		versionTie(guest, ends),
		coresTie(target, context),
	];
	return {
		...findingsOf(ties),
		needsReplica: needsReplica(target, context),
		copies,
	};
}

function storageTie(
	volume: HeldVolume,
	target: DeviceId,
	{design, facts, reports}: Context,
): GuestTie | null {
	const name = volume.storage ?? '';
	const nodes = storageNamed(name, facts)?.nodes ?? null;
	const where = `${volumeLabel(volume)} is on the storage ${name}`;
	if (nodes !== null && !nodes.some(node => (serverAt(design, node) ?? node) === target)) {
		return blocks(`${where}, which storage.cfg limits to ${listed(nodes)}`);
	}
	return reports.get(target)?.inactiveStorages.includes(name) === true
		? blocks(`${where}, which is inactive there`)
		: null;
}

/** A replicated VM migrates live only to a replica. The HA manager forces it elsewhere too, which fails if it has a snapshot. */
function needsReplica(target: DeviceId, context: Context): boolean {
	const {guest, replicas, isReplicated, isManaged} = context;
	if (guest.kind !== 'vm' || !isReplicated || replicas.includes(target)) {
		return false;
	}
	return !isManaged || guest.migration.volumes.some(volume => hasLocalSnapshot(volume, context));
}

/** qemu-server starts no VM that has more virtual CPUs than its node has threads. */
function coresTie(target: DeviceId, {guest, design, facts}: Context): GuestTie | null {
	const node = facts.resources.find(entry => serverAt(design, entry.node) === target);
	return guest.kind === 'vm' && node !== undefined && (guest.cpuCores ?? 0) > node.cpuCores
		? blocks(`it has ${guest.cpuCores ?? 0} CPUs, and that node has ${node.cpuCores}`)
		: null;
}

/**
 * The reports of a guest's node and of its target. Either may be missing. They show what Proxmox VE's own check does not: a live migration
 * needs processors of one vendor, and packages on the target that are at least as new (pve-docs, qm.adoc, "Online Migration" and "CPU Type").
 */
type Reports = readonly [source: MachineFacts | undefined, target: MachineFacts | undefined];

/** Models that every server of the last 15 years can run, if no flag is added. Without a model, a VM has `kvm64`. */
const PORTABLE = /^(cputype=)?(kvm64|kvm32|qemu64|qemu32|x86-64-v2(-AES)?)(,hidden=\w+)?$/;

/** These CPU types pass on every feature of the node's own processor. */
const PASSED_THROUGH = /(^|,|cputype=)(host|max)(,|$)/;

function processorTie({kind, migration}: GuestConfig, reports: Reports): GuestTie | null {
	const [source, target] = reports.map(report => report?.processors[0]);
	const cpu = migration.cpu ?? 'kvm64';
	if (kind !== 'vm' || source === undefined || target === undefined) {
		return null;
	}
	if (source.vendor !== target.vendor) {
		const between = `between processors of ${[source.vendor, target.vendor].sort().join(' and ')}`;
		return PASSED_THROUGH.test(cpu)
			? blocks(`\`cpu: ${cpu}\` can crash a running VM that moves ${between}`)
			: unsure(`a live migration ${between} is not guaranteed to work, whatever the CPU type`);
	}
	const why = `\`cpu: ${cpu}\` needs the same features of the processors ${source.model} and ${target.model}`;
	return source.model === target.model || PORTABLE.test(cpu) ? null : unsure(why);
}

/** The packages that run a guest, the most telling first. */
const PACKAGES: Readonly<Record<GuestConfig['kind'], readonly string[]>> = {
	vm: ['pve-qemu-kvm', 'qemu-server', 'pve-manager'],
	container: ['pve-container', 'pve-manager'],
};

function versionTie({kind}: GuestConfig, reports: Reports): GuestTie | null {
	const differences = PACKAGES[kind].flatMap(name => {
		const [sourceVersion, targetVersion] = reports.map(
			report => report?.versions.find(entry => entry.name === name)?.version,
		);
		return sourceVersion === undefined ||
			targetVersion === undefined ||
			sourceVersion === targetVersion
			? []
			: {
					versions: `${name}, ${targetVersion} instead of ${sourceVersion}`,
					isOlder: naturalOrder(targetVersion, sourceVersion) < 0,
				};
	});
	const found = differences.find(({isOlder}) => isOlder) ?? differences[0];
	if (found === undefined) {
		return null;
	}
	const {isOlder, versions} = found;
	return unsure(
		isOlder
			? `a target has an older version of ${versions}`
			: `a target has a newer version of ${versions}, so the way back leads to an older one`,
	);
}
