/** Pairs each line that reports a lost storage or path with the line that reports its return. */
import type {Span} from '../../../engines/interface/timeline.ts';
import {type ClusterLog, linesBy, SHUTDOWN_MS, lastLineMs} from '../reading/cluster-log.ts';
import type {Observation} from '../reading/observation.types.ts';
import {byStart, isKind} from '../reading/lines.ts';

/** One node's time without one storage or path. Where no line shows the return, it ends with the last complaint. */
export type StorageInterruption = Span & {
	readonly first: Observation;
	/** The number of lines that reported the loss. */
	readonly count: number;
	readonly isBack: boolean;
	/** Whether the client's timeout ran out, and it stopped holding requests back for this path. */
	readonly isGivenUp: boolean;
};

type OpenInterruption = {-readonly [Key in keyof StorageInterruption]: StorageInterruption[Key]};

const beginsInterruption = isKind('storage-away', 'path-down', 'path-given-up', 'connect-failed');
const endsInterruption = isKind('storage-back', 'path-up', 'path-closed', 'boot');

export const isOfPath = ({first}: StorageInterruption): boolean =>
	first.kind === 'path-down' || first.kind === 'path-given-up';

/** Whether a probe reported the loss. A probe logs each failure, but logs nothing when it succeeds again. */
export const isProbed = ({first}: StorageInterruption): boolean =>
	first.kind === 'connect-failed' || first.detail === 'proxmox' || first.detail === 'backup';

/** These clients always log a return, so their silence means that the storage is still away. */
const LOGS_ITS_RETURN: ReadonlySet<string | undefined> = new Set([
	'nfs',
	'drbd',
	'multipath',
	'device-mapper',
	'nvme',
]);
/** Any other client that complains again after this time has had its storage in between. */
const SILENCE_MS = 600_000;

/** Lists the storage interruptions by their start, except those that belong to a boot, a shutdown or a logout. */
export function findStorageInterruptions(log: ClusterLog): readonly StorageInterruption[] {
	const all: OpenInterruption[] = [];
	const open = new Map<string, OpenInterruption>();
	for (const line of log.observations) {
		if (beginsInterruption(line)) {
			const key = `${line.node} ${line.kind === 'storage-away' ? 'storage' : 'path'} ${line.what ?? ''}`;
			let interruption = open.get(key);
			if (interruption === undefined || hasLapsed(interruption, line)) {
				interruption = {
					first: line,
					fromMs: beginOf(line),
					toMs: line.lastMs,
					count: 0,
					isBack: false,
					isGivenUp: false,
				};
				open.set(key, interruption);
				all.push(interruption);
			}
			interruption.toMs = Math.max(interruption.toMs, line.lastMs);
			interruption.count += line.count;
			interruption.isGivenUp ||= line.kind === 'path-given-up';
		} else if (endsInterruption(line)) {
			close(open, line);
		}
	}
	return all.filter(interruption => !isRoutine(interruption, log)).sort(byStart);
}

/** Returns when the loss began. A session that is given up was lost one timeout earlier. */
const beginOf = ({atMs, ms = 0}: Observation): number => atMs - ms;

const hasLapsed = ({first, toMs}: StorageInterruption, {atMs, isOnset}: Observation): boolean =>
	isOnset === true ? atMs > toMs : !LOGS_ITS_RETURN.has(first.detail) && atMs - toMs > SILENCE_MS;

function close(open: Map<string, OpenInterruption>, line: Observation): void {
	for (const [key, interruption] of open) {
		if (interruption.first.node === line.node && isEndedBy(interruption.first, line)) {
			open.delete(key);
			if (line.kind === 'storage-back' || line.kind === 'path-up') {
				interruption.isBack = true;
				interruption.toMs = line.atMs;
			}
		}
	}
}

/** Whether a line ends an interruption. An NVMe namespace returns with any of its controllers, and no line says which those are. */
function isEndedBy(first: Observation, {kind, what, detail}: Observation): boolean {
	const isNamespaceBack =
		kind === 'path-up' &&
		detail === 'nvme' &&
		first.kind === 'storage-away' &&
		first.detail === 'nvme';
	return kind === 'boot' || isNamespaceBack || what === first.what;
}

/** The time within which a booting node brings up its network and connects its storage. */
const BOOT_MS = 120_000;
/** The kernel reports the end of a session as an error just before iscsid reports the logout. */
const LOGOUT_MS = 3000;
/** A shutdown takes the network down within this time of the storage. */
const TEARDOWN_MS = 60_000;

function isRoutine(interruption: StorageInterruption, log: ClusterLog): boolean {
	const {first, fromMs, toMs} = interruption;
	const logged = linesBy(log, first.node);
	const isLogout = logged('path-closed', fromMs - LOGOUT_MS, fromMs + LOGOUT_MS).some(
		({what, detail}) => what === first.what || (detail === 'iscsi' && first.detail !== 'iscsi'),
	);
	// A DRBD resource that is taken down on purpose loses its quorum, for however long.
	if (
		first.detail === 'drbd' &&
		logged('path-closed', fromMs - LOGOUT_MS, fromMs).some(({what}) => what === first.what)
	)
		return true;
	const shutdown = logged('shutdown', fromMs - SHUTDOWN_MS, fromMs).at(-1);
	const isTeardown = shutdown !== undefined && logged('boot', shutdown.atMs, fromMs).length === 0;
	const bootMs = logged('boot', toMs - BOOT_MS, fromMs).at(-1)?.atMs;
	// A log that ends during the boot does not show that the storage came.
	const isEarly =
		isProbed(interruption) &&
		bootMs !== undefined &&
		lastLineMs(log, first.node) >= toMs + TEARDOWN_MS;
	return isEarly || ((isLogout || isTeardown) && toMs - fromMs <= TEARDOWN_MS);
}
