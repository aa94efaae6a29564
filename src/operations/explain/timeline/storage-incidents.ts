/** Finds the periods in which a node had lost a storage or a path to one. corosync notices neither. */
import {groupBy} from '../../../core/group-by.ts';
import {maxOf} from '../../../core/lists.ts';
import type {Span} from '../../../engines/interface/timeline.ts';
import type {LogEventKind} from '../../../engines/logs/words/sign.types.ts';
import type {ClusterLog} from '../reading/cluster-log.ts';
import type {Observation} from '../reading/observation.types.ts';
import {itemsBetween} from '../reading/time-search.ts';
import {
	type StorageInterruption,
	findStorageInterruptions,
	isOfPath,
} from './storage-interruptions.ts';
import {lengthOf} from '../../../engines/interface/spans.ts';
import {byStart, earliestMs, groupNearby, isKind, onlyOfNode} from '../reading/lines.ts';

export type StorageIncident = Span & {
	/** The interruptions, in the order in which they began. */
	readonly interruptions: readonly StorageInterruption[];
	/** The interruptions that left a node without its storage. If there is one, the incident is an outage. */
	readonly losses: readonly StorageInterruption[];
	/** The errors that reached whoever was reading or writing. */
	readonly failures: readonly Observation[];
	/** Every line about storage in that time. */
	readonly lines: readonly Observation[];
};

/** Interruptions that are closer together belong to one incident. A hanging probe of pvestatd takes about two minutes. */
const PAUSE_MS = 180_000;
/** A storage that has been away for this long does not hide what happens to another one. */
const OPEN_MS_MAX = 900_000;

/** Groups the storage interruptions into incidents, the worst first. */
export function findStorageIncidents(log: ClusterLog): readonly StorageIncident[] {
	return groupNearby(findStorageInterruptions(log), ({fromMs, toMs}) =>
		Math.min(toMs + PAUSE_MS, fromMs + OPEN_MS_MAX),
	)
		.map(group => incidentOf(group, log))
		.sort((a, b) => severityOf(b) - severityOf(a) || lengthOf(b) - lengthOf(a));
}

/** Ranks an incident. It ranks lower if only Proxmox VE's probes missed the storage, which may hold no running guest. */
function severityOf({losses, failures}: StorageIncident): number {
	const hasWaited = losses.some(({first}) => first.detail !== 'proxmox');
	return Number(losses.length > 0) + Number(hasWaited) + Number(failures.length > 0);
}

const ERRORS: readonly LogEventKind[] = ['io-failed', 'disk-error'];

const ABOUT_STORAGE: readonly LogEventKind[] = [
	...ERRORS,
	'path-down',
	'path-given-up',
	'path-up',
	'connect-failed',
	'storage-away',
	'storage-back',
	'task-hangs',
];

function incidentOf(
	interruptions: readonly StorageInterruption[],
	log: ClusterLog,
): StorageIncident {
	const nodes = new Set(interruptions.map(({first}) => first.node));
	const beginMs = earliestMs(interruptions);
	const endMs = maxOf(interruptions.map(({toMs, isBack}) => toMs + (isBack ? 0 : PAUSE_MS)));
	const lines = ABOUT_STORAGE.flatMap(kind => itemsBetween(log.ofKind(kind), beginMs, endMs))
		.filter(({node}) => nodes.has(node))
		.sort((a, b) => a.atMs - b.atMs || a.quote.line - b.quote.line);
	const byNode = [...groupBy(interruptions, ({first}) => first.node)].map(
		([node, nodeInterruptions]) => effectsOn(nodeInterruptions, onlyOfNode(lines, node)),
	);
	const losses = byNode.flatMap(effects => effects.losses).sort(byStart);
	const failures = byNode.flatMap(effects => effects.failures);
	const worst = losses.length > 0 ? losses : interruptions;
	return {
		fromMs: earliestMs(worst),
		toMs: maxOf([...worst.map(({toMs}) => toMs), ...failures.map(({lastMs}) => lastMs)]),
		interruptions,
		losses,
		failures,
		lines,
	};
}

/** multipathd sets a session's recovery timeout to its `fast_io_fail_tmo`, which is this long by default. */
const MULTIPATH_TIMEOUT_MS = 5000;
/** The time after which a lost session matters. multipathd would have failed the path by then, and a shorter reconnect is hardly noticed. */
const SESSION_LOSS_MS = 10_000;

const showsMultipath = ({kind, detail, ms = Infinity}: Observation): boolean =>
	detail === 'multipath' ||
	detail === 'device-mapper' ||
	(kind === 'path-given-up' && ms <= MULTIPATH_TIMEOUT_MS);

/** Finds the storage losses and I/O errors that one node's interruptions caused. */
function effectsOn(
	interruptions: readonly StorageInterruption[],
	lines: readonly Observation[],
): Pick<StorageIncident, 'losses' | 'failures'> {
	const paths = interruptions.filter(isOfPath);
	const hasMultipath = lines.some(showsMultipath);
	const failures = lines.filter(
		line =>
			line.kind === 'io-failed' ||
			(line.kind === 'disk-error' && isErrorOf(paths, line, hasMultipath)),
	);
	const storages = interruptions
		.filter(
			interruption =>
				isLostStorage(interruption) || (paths.length === 0 && isLateStorage(interruption, lines)),
		)
		.map(interruption => sinceLastPath(interruption, paths));
	const isOnlySession = ({first, isGivenUp, isBack, fromMs, toMs}: StorageInterruption): boolean =>
		!hasMultipath &&
		first.detail === 'iscsi' &&
		(isGivenUp || (isBack && toMs - fromMs >= SESSION_LOSS_MS));
	const isUnaccounted =
		failures.length > 0 &&
		storages.every(({first}) => !['multipath', 'nvme'].includes(first.detail ?? ''));
	return {
		losses: [...storages, ...paths.filter(path => isUnaccounted || isOnlySession(path))],
		failures,
	};
}

/** Whether the lost paths explain a disk error. Multipath retries what fails on a single path's device, such as `sdb` or `nvme0c1n1`. */
function isErrorOf(
	paths: readonly StorageInterruption[],
	{what = '', detail}: Observation,
	hasMultipath: boolean,
): boolean {
	const isOfNvme = /^nvme\d+n\d/.test(what);
	const isOfScsi = !hasMultipath && /^(?:sd[a-z]|\d+:)/.test(what);
	return (
		detail !== 'medium' &&
		paths.some(
			({first}) => what.startsWith('dm-') || (first.detail === 'nvme' ? isOfNvme : isOfScsi),
		)
	);
}

/** A client reports that no path is left only after the last one's own timeout. */
const PATH_TIMEOUT_MS = 60_000;

/** Dates the loss of a multipath or NVMe storage back to when its last path was lost. */
function sinceLastPath(
	storage: StorageInterruption,
	paths: readonly StorageInterruption[],
): StorageInterruption {
	const transportMs = paths
		.filter(({first}) => first.detail === 'iscsi' || first.detail === 'nvme')
		.map(({fromMs}) => fromMs)
		.filter(fromMs => fromMs <= storage.fromMs && fromMs >= storage.fromMs - PATH_TIMEOUT_MS);
	const hasPaths = storage.first.detail === 'multipath' || storage.first.detail === 'nvme';
	return hasPaths && transportMs.length > 0 ? {...storage, fromMs: maxOf(transportMs)} : storage;
}

/**
 * Whether a node was without its storage: it failed to connect repeatedly and had no session until afterwards. Failed attempts
 * alone are not enough, as a spare portal may never answer.
 */
function isLateStorage(
	{first, count, toMs}: StorageInterruption,
	lines: readonly Observation[],
): boolean {
	const connectedMs = lines.find(isKind('path-up'))?.atMs ?? -Infinity;
	return first.kind === 'connect-failed' && count > 2 && connectedMs >= toMs;
}

/** Whether an interruption counts as lost storage. One failed probe may only be a slow answer, and no guest runs on a backup server. */
function isLostStorage({first: {kind, detail}, count}: StorageInterruption): boolean {
	return kind === 'storage-away' && detail !== 'backup' && (detail !== 'proxmox' || count > 1);
}
