/** Finds the fault on the node that explains why it lost its storage: a network port, or a disk under a file system that stopped. */
import type {LoggedCause} from '../explanation.types.ts';
import type {ClusterLog} from '../reading/cluster-log.ts';
import {type StorageInterruption, isProbed} from '../timeline/storage-interruptions.ts';
import {itemsBetween} from '../reading/time-search.ts';
import {mayHold} from './context.ts';
import {SLACK_MS} from './fit.ts';
import {hasFailedOver} from './ports.ts';
import type {Suspicion} from './suspicion.types.ts';
import {PORT_FAULTS} from './causes.ts';

export type StorageCause = {
	readonly fault: Suspicion;
	/** Whether the cause is certain. No line says which port leads to the storage, so a port is certain only if both came back together. */
	readonly isSure: boolean;
};

const NETWORK: ReadonlySet<LoggedCause> = new Set([...PORT_FAULTS, 'port-missing']);

/** The time within which an iSCSI ping or an NVMe keep-alive times out, and pvestatd probes. */
const NOTICED_MS = 45_000;
/** NFS over TCP complains after three tries of 60 s, and SMB after three echoes of 60 s. */
const SHARE_NOTICED_MS = 200_000;
/** The time within which a probe fails if it began while the port was down. */
const PROBE_MS = 15_000;
/** A client has reconnected this long after its network is back. */
const RECONNECT_MS = 75_000;

export const isLocal = ({first}: StorageInterruption): boolean =>
	first.detail === 'file-system' || first.detail === 'pool';

export function findStorageCause(
	interruption: StorageInterruption,
	suspicions: readonly Suspicion[],
	log: ClusterLog,
): StorageCause | null {
	const {first, fromMs, toMs, isBack} = interruption;
	const leadMs = /^(?:nfs|smb|cephfs|proxmox|file-system|pool)/.test(first.detail ?? '')
		? SHARE_NOTICED_MS
		: NOTICED_MS;
	const before = suspicions.filter(
		fault =>
			fault.node === first.node &&
			fault.fromMs >= fromMs - leadMs &&
			fault.fromMs <= fromMs + SLACK_MS,
	);
	if (isLocal(interruption)) {
		const fault =
			before.find(({cause}) => cause === 'reservation-conflict') ??
			before.find(
				({cause}) => cause === 'thin-pool-full' && first.what?.startsWith('dm-') === true,
			) ??
			before.find(
				({cause, quote, what}) =>
					cause === 'disk-error' && quote.line !== first.quote.line && mayHold(what, first.what),
			);
		return fault === undefined ? null : {fault, isSure: false};
	}
	// Of faults in the same second, a lost link weighs more than the reset of the NIC that follows from it.
	const fault = before
		.toSorted((a, b) => a.fromMs - b.fromMs || b.rule.weight - a.rule.weight)
		.find(
			candidate =>
				NETWORK.has(candidate.cause) &&
				lastsUntil(candidate, interruption) &&
				!hasFailedOver(candidate, before, log),
		);
	if (fault === undefined) {
		return mediumErrorBehind(interruption, suspicions, log);
	}
	return {
		fault,
		isSure: isBack && fault.cause === 'port-down' && toMs <= fault.toMs + RECONNECT_MS,
	};
}

/**
 * Whether a fault lasted long enough to explain the interruption. A port is not the cause if it was up before the first
 * complaint or the last failed probe, or if the storage returned while it was down.
 */
function lastsUntil({cause, toMs}: Suspicion, interruption: StorageInterruption): boolean {
	if (cause !== 'port-down') {
		return toMs >= interruption.fromMs - NOTICED_MS;
	}
	return (
		toMs >=
			(isProbed(interruption) ? interruption.toMs - PROBE_MS : interruption.fromMs - SLACK_MS) &&
		(!interruption.isBack || toMs <= interruption.toMs + SLACK_MS)
	);
}

/** Multipath tries a bad sector over one path after the other. */
const RETRIES_MS = 30_000;

/** Finds a bad sector behind a lost multipath device. Older kernels fail a path whose disk reports one, although the path has delivered that report. */
function mediumErrorBehind(
	{first, fromMs}: StorageInterruption,
	suspicions: readonly Suspicion[],
	log: ClusterLog,
): StorageCause | null {
	if (first.detail !== 'multipath' && first.detail !== 'device-mapper') {
		return null;
	}
	const fault = suspicions.find(
		error =>
			error.detail === 'medium' &&
			error.node === first.node &&
			Math.abs(error.fromMs - fromMs) <= RETRIES_MS &&
			itemsBetween(log.ofKind('path-down'), error.fromMs - SLACK_MS, error.fromMs + SLACK_MS).some(
				path => path.node === error.node && mayHold(error.what, path.what),
			),
	);
	return fault === undefined ? null : {fault, isSure: false};
}
