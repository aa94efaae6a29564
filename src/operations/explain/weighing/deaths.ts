/** A node or daemon that dies logs nothing about it: what shows it is a log that breaks off, or a start without a stop. */
import type {Absence} from '../timeline/absences.ts';
import {CAUSE_RULES} from './causes.ts';
import {type NodeStop, WATCHDOG_RESET_MS} from '../timeline/node-stops.ts';
import type {Observation, BootSpan} from '../reading/observation.types.ts';
import type {ReconstructedCluster} from '../timeline/onset.ts';
import {type ClusterLog, bootCovering, bootsOf, linesOfNode} from '../reading/cluster-log.ts';
import type {Suspicion} from './suspicion.types.ts';
import {itemsBetween} from '../reading/time-search.ts';
import type {LogEventKind} from '../../../engines/logs/words/sign.types.ts';
import {INFERRED_WEIGHTS} from './factors.ts';
import {earliestMs, isKind} from '../reading/lines.ts';

export function findUnloggedDeaths(state: ReconstructedCluster): readonly Suspicion[] {
	const seenByPeers = silentRestarts(state);
	const quoted = new Set(seenByPeers.map(({quote}) => quote));
	return [
		...state.ends.flatMap(end => (end.how === 'abrupt' ? [brokeOff(end)] : [])),
		...seenByPeers,
		...startsWithoutStop(state.log).filter(({quote}) => !quoted.has(quote)),
		...logsThatEnd(state),
	];
}

type Death = Pick<Suspicion, 'fromMs' | 'toMs' | 'node' | 'quote'>;

const gone = (death: Death, weight: number, text: string): Suspicion => ({
	...death,
	cause: 'machine-gone',
	rule: {weight, explains: ['dead'], lateMs: 5000},
	what: '',
	text: () => text,
});

const brokeOff = ({node, atMs, last}: NodeStop): Suspicion =>
	gone(
		{node, quote: last, fromMs: atMs, toMs: atMs},
		INFERRED_WEIGHTS.logBreaksOff,
		`${node} went down without a shutdown: its log stops in the middle. Power, a reset, a crash or a hang; its log does not say which`,
	);

/** Finds nodes that started again after their peers lost them, without having logged that loss or a stop. */
function silentRestarts({log, absences}: ReconstructedCluster): readonly Suspicion[] {
	return absences.flatMap((loss): readonly Suspicion[] => {
		const {node, status, fromMs, toMs, isPlanned} = loss;
		const start =
			status === 'out' && !isPlanned
				? linesOfNode(log, node)(fromMs, toMs).find(isKind('daemon-started', 'boot', 'membership'))
				: undefined;
		if (start?.kind === 'boot' && earliestMs(bootsOf(log, node)) >= fromMs) {
			return [bootedSoon(start, loss, log)];
		}
		const span = start?.kind === 'daemon-started' ? spanWithoutStop(start, loss, log) : undefined;
		return start === undefined || span === undefined
			? []
			: [restarted(start, span, {fromMs: fromMs - log.detectionMs, toMs: fromMs})];
	});
}

/**
 * Finds the boot whose log runs from before the loss to corosync's start, or returns `undefined`. The log of a quiet node may begin
 * only with that start. It counts too if the start came too soon after the loss for a watchdog or fencing to have reset the node.
 */
function spanWithoutStop(
	{node, atMs}: Observation,
	loss: Absence,
	log: ClusterLog,
): Pick<BootSpan, 'sources'> | undefined {
	const before = bootsOf(log, node).findLast(span => span.fromMs < loss.fromMs);
	if (before !== undefined) {
		return before.toMs >= atMs ? before : undefined;
	}
	// Such a log does not show whether the node ran on.
	return mayHaveBeenReset(atMs, loss, log) ? undefined : {sources: new Set()};
}

const mayHaveBeenReset = (startMs: number, {fromMs}: Absence, log: ClusterLog): boolean =>
	startMs - fromMs >= WATCHDOG_RESET_MS.min ||
	itemsBetween(log.ofKind('fencing'), fromMs - WATCHDOG_RESET_MS.max, startMs).length > 0;

/** Builds the suspicion for a node whose log begins with its boot. It may only have been cut off, and then reset by a watchdog or by fencing. */
function bootedSoon({node, atMs, quote}: Observation, loss: Absence, log: ClusterLog): Suspicion {
	const death = {node, quote, fromMs: loss.fromMs - log.detectionMs, toMs: loss.fromMs};
	return mayHaveBeenReset(atMs, loss, log)
		? gone(
				death,
				INFERRED_WEIGHTS.bootedMaybeReset,
				`${node} booted after its peers had lost it: it went down by itself, or was cut off and then reset`,
			)
		: gone(
				death,
				INFERRED_WEIGHTS.bootedSoon,
				`${node} went down without a shutdown: its peers lost it, and it booted before a watchdog would have reset it`,
			);
}

function restarted(
	{node, quote}: Observation,
	{sources}: Pick<BootSpan, 'sources'>,
	when: Pick<Suspicion, 'fromMs' | 'toMs'>,
): Suspicion {
	const weight = INFERRED_WEIGHTS.startedWithoutStop;
	const again = 'it was started again without having been stopped';
	const death = {
		...gone(
			{...when, node, quote},
			weight,
			`corosync on ${node}, or the whole node, died: ${again}`,
		),
		what: 'corosync',
	};
	// A log of some daemons alone does not show a boot.
	return sources.has('services') || sources.has('kernel')
		? {
				...death,
				cause: 'daemon-died',
				rule: {...death.rule, ...CAUSE_RULES.get('daemon-died'), weight},
				text: () => `corosync on ${node} died: ${again}, while the node stayed up`,
			}
		: death;
}

const ENDS: ReadonlySet<LogEventKind> = new Set([
	'boot',
	'shutdown',
	'daemon-started',
	'daemon-stopped',
	'daemon-died',
	'daemon-away',
	'daemon-missing',
	'start-failed',
	'settings-refused',
	'watchdog-expired',
	'was-fenced',
]);
/** A node that has lost a peer may be reset for it, or restarted by hand. */
const TROUBLES: ReadonlySet<LogEventKind> = new Set(['quorum-lost', 'token-lost', 'link-down']);
const RUNS: ReadonlySet<LogEventKind> = new Set(['synced', 'link-up', 'retransmit', 'quorum']);

/** Finds where a node's own log shows corosync running well and then starting, with no stop in between. */
function startsWithoutStop(log: ClusterLog): readonly Suspicion[] {
	const found: Suspicion[] = [];
	const running = new Map<string, Observation>();
	const troubled = new Set<string>();
	for (const line of log.observations) {
		const {node, kind, atMs} = line;
		const last = running.get(node);
		const bootSpan =
			kind === 'daemon-started' && last !== undefined && !troubled.has(node)
				? bootCovering(log, node, [last.atMs, atMs])
				: undefined;
		if (bootSpan !== undefined) {
			found.push(restarted(line, bootSpan, {fromMs: atMs, toMs: atMs}));
		}
		if (ENDS.has(kind)) {
			running.delete(node);
		} else if (RUNS.has(kind)) {
			running.set(node, line);
		}
		if (TROUBLES.has(kind)) {
			troubled.add(node);
		} else if (kind === 'link-up' || kind === 'quorum') {
			troubled.delete(node);
		}
	}
	return found;
}

/** A log that ends so shortly before its peers lose the node, while theirs go on, hardly ends there by chance. */
const LAST_LINE_MS = 1_800_000;

function logsThatEnd({log, absences}: ReconstructedCluster): readonly Suspicion[] {
	const lost = absences.filter(
		({status, isPlanned, isBack, fromMs, toMs}) =>
			status === 'out' && !isPlanned && !isBack && toMs - fromMs >= 60_000,
	);
	return lost.flatMap(({node, fromMs}) => {
		const last = bootsOf(log, node).at(-1);
		if (last === undefined || last.toMs > fromMs - 2000 || last.toMs < fromMs - LAST_LINE_MS) {
			return [];
		}
		// corosync and the kernel alone are silent for days.
		if (!last.sources.has('system') && !last.sources.has('cluster')) {
			return [];
		}
		const death = {
			node,
			quote: last.last,
			fromMs: Math.max(last.toMs, fromMs - log.detectionMs),
			toMs: fromMs,
		};
		return gone(
			death,
			INFERRED_WEIGHTS.logEndsBeforeLoss,
			`${node} seems to have gone down without a shutdown: its log ends before its peers lost it, and theirs continue`,
		);
	});
}
