/** Disks and folders that one machine or array holds for others: iSCSI, NVMe/TCP, Fibre Channel, SAS, NFS and SMB. */
import {uniq} from 'es-toolkit/array';
import type {DocumentPath} from '../../../core/places.ts';
import type {StackSpec} from '../../design/design.types.ts';
import {
	type DiskKind,
	HBA_KINDS,
	SHARE_KINDS,
	type ShareKind,
	type WrittenDisk,
	writtenDisks,
} from '../../design/storage.ts';
import type {DiskPath, SharedDisk, StackEnd} from '../workload.types.ts';
import {type Compilation, isAlreadyReported, reportKey, reportMistake} from './compilation.ts';
import {compilePaths} from './disk-paths.ts';
import type {DraftDevices} from './draft.types.ts';

/** open-iscsi, etc/iscsid.conf: node.session.timeo.replacement_timeout, in s. */
const REPLACEMENT_TIMEOUT_S = 120;

/**
 * multipath-tools, libmultipath/defaults.h: DEFAULT_FAST_IO_FAIL and DEFAULT_CHECKINT, in s. discovery.c, sysfs_set_session_tmo:
 * multipathd makes the former the session's replacement timeout, whatever iscsid.conf says.
 */
const FAST_IO_FAIL_S = 5;
const POLLING_INTERVAL_S = 5;

/** Linux, drivers/nvme/host/fabrics.h: NVMF_DEF_CTRL_LOSS_TMO, in s. */
const CTRL_LOSS_TMO_S = 600;

/** The kernel uses an NVMe path as soon as it has reconnected; nothing polls. */
const NVME_PATH_BACK_MS = 1000;

/** Assumed for a single path over an HBA: the `dev_loss_tmo` of common drivers, in s. */
const DEV_LOSS_TMO_S = 30;

/** The keys of all kinds of disk; the schema of each has only its own. */
type DiskKeys = NonNullable<StackSpec['iscsi']>[string] & NonNullable<StackSpec['nvme']>[string];

type Session = Pick<SharedDisk, 'initiator' | 'replacementTimeoutMs' | 'multipath'>;

type Written = {
	readonly spec: DiskKeys;
	readonly path: DocumentPath;
	readonly paths: readonly DiskPath[];
};

export function compileSharedDisks(
	compilation: Compilation,
	devices: DraftDevices,
): readonly SharedDisk[] {
	return [
		...writtenDisks(compilation.spec).flatMap(disk => compileDisk(compilation, devices, disk)),
		...SHARE_KINDS.flatMap(kind => shares(compilation, devices, kind)),
	];
}

function compileDisk(
	compilation: Compilation,
	devices: DraftDevices,
	{kind, name, disk: spec}: WrittenDisk,
): readonly SharedDisk[] {
	const path = ['stack', kind, name];
	const paths = compilePaths(compilation, devices, {
		path,
		target: spec.target,
		targetKey: 'target',
		hosts: spec.initiators,
		hostsKey: 'initiators',
		over: spec.over,
		zoning: spec.zoning,
		usesHbas: HBA_KINDS.includes(kind),
	});
	const session = sessionOf(compilation, kind, {spec, path, paths});
	const {keepsTrying}: DiskKeys = spec;
	const ends = paths.flatMap(({initiators}) => initiators);
	const firstEnd = (host: string): readonly StackEnd[] =>
		ends.filter(({device}) => device === host).slice(0, 1);
	return paths.slice(0, 1).map(({target}) => ({
		name,
		store: `${kind}:${name}`,
		target,
		initiators: uniq(spec.initiators).flatMap(firstEnd),
		protection: spec.protection ?? 'none',
		...session,
		...(keepsTrying !== undefined && {keepsTrying}),
		standby: [],
	}));
}

function sessionOf(compilation: Compilation, kind: DiskKind, written: Written): Session {
	const {spec, path, paths} = written;
	if (kind === 'nvme') {
		return nvmeSession(written);
	}
	const initiator = kind === 'iscsi' ? (spec.initiator ?? 'open-iscsi') : kind;
	if (paths.length > 1) {
		return {initiator, ...multipathSession(compilation, written)};
	}
	if (spec.multipath !== undefined && paths.length === 1 && !isAlreadyReported(compilation, path)) {
		reportKey(compilation, [...path, 'multipath'], {
			code: 'multipath-without-paths',
			message: 'The disk has one path, which `multipath` has no use for.',
			remedy: 'List the paths under `over`, or the controllers under `target`.',
		});
	}
	const replacementTimeoutMs =
		kind === 'iscsi' ? replacementTimeout(compilation, written) : 1000 * DEV_LOSS_TMO_S;
	return {initiator, replacementTimeoutMs, multipath: null};
}

/** With the kernel's NVMe multipath, requests leave a lost path at once, and wait while any controller still tries to reconnect. */
function nvmeSession({spec: {ctrl_loss_tmo: lossS = CTRL_LOSS_TMO_S}, paths}: Written): Session {
	const noPathWaitMs = lossS === -1 ? null : 1000 * lossS;
	return paths.length > 1
		? {
				initiator: 'nvme-tcp',
				replacementTimeoutMs: 0,
				multipath: {paths, idlePorts: [], pollingIntervalMs: NVME_PATH_BACK_MS, noPathWaitMs},
			}
		: {initiator: 'nvme-tcp', replacementTimeoutMs: noPathWaitMs, multipath: null};
}

function multipathSession(
	compilation: Compilation,
	{spec, path, paths}: Written,
): Omit<Session, 'initiator'> {
	if (spec.initiator === 'libiscsi') {
		reportMistake(compilation, [...path, 'initiator'], {
			code: 'multipath-with-libiscsi',
			message: 'libiscsi has one session for each disk: it cannot use several paths.',
			remedy: 'Let the initiator be `open-iscsi`, or name one target and one path.',
		});
	}
	if (spec.replacement_timeout !== undefined) {
		reportKey(compilation, [...path, 'replacement_timeout'], {
			code: 'no-replacement-timeout',
			message: 'With several paths multipathd overrides `replacement_timeout`.',
			remedy: 'Write `multipath: {fast_io_fail_tmo: …}` instead.',
		});
	}
	const {
		polling_interval: pollingS = POLLING_INTERVAL_S,
		no_path_retry: retry = 'fail',
		fast_io_fail_tmo: failS = FAST_IO_FAIL_S,
	} = spec.multipath ?? {};
	return {
		replacementTimeoutMs: 1000 * failS,
		multipath: {
			paths,
			idlePorts: [],
			pollingIntervalMs: 1000 * pollingS,
			noPathWaitMs: retry === 'queue' ? null : retry === 'fail' ? 0 : 1000 * pollingS * retry,
		},
	};
}

function replacementTimeout(compilation: Compilation, {spec, path}: Written): number | null {
	const {initiator, replacement_timeout: written} = spec;
	if (initiator !== 'libiscsi') {
		return 1000 * (written ?? REPLACEMENT_TIMEOUT_S);
	}
	if (written !== undefined) {
		reportKey(compilation, [...path, 'replacement_timeout'], {
			code: 'no-replacement-timeout',
			message: 'libiscsi has no `replacement_timeout`: its requests wait forever.',
			remedy: 'Leave it out, or let the initiator be `open-iscsi`.',
		});
	}
	return null;
}

/**
 * nfs(5): `hard`, the default, tries again for ever. mount.cifs(8): `soft`, the default, returns an error once the session is
 * given up.
 */
function shares(
	compilation: Compilation,
	devices: DraftDevices,
	kind: ShareKind,
): readonly SharedDisk[] {
	return Object.entries(compilation.spec.stack[kind] ?? {}).flatMap(([name, spec]) => {
		const path = ['stack', kind, name];
		const [first, ...standby] = compilePaths(compilation, devices, {
			path,
			target: spec.server,
			targetKey: 'server',
			address: spec.address,
			hosts: spec.clients,
			hostsKey: 'clients',
			over: spec.over,
			usesHbas: false,
		});
		if (first === undefined) {
			return [];
		}
		if (standby.some(({initiators}) => initiators.length < spec.clients.length)) {
			refuseSubnets(compilation, path);
		}
		return {
			name,
			store: `${kind}:${name}`,
			...first,
			protection: 'files',
			initiator: kind,
			replacementTimeoutMs: kind === 'nfs' ? null : 0,
			multipath: null,
			standby,
		};
	});
}

function refuseSubnets(compilation: Compilation, path: DocumentPath): void {
	if (!isAlreadyReported(compilation, path) && !isAlreadyReported(compilation, ['servers'])) {
		reportMistake(compilation, [...path, 'over'], {
			code: 'share-in-several-subnets',
			message: 'The clients are in different subnets, but a share has one address.',
			remedy: 'Put them into one subnet, or name the controllers’ port under `over`.',
		});
	}
}
