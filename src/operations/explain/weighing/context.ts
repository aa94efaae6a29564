/** Refines a suspicion by looking at the log lines around it. */
import {uniq} from 'es-toolkit/array';
import {isClusterDaemon} from '../../../engines/logs/words/kernel.ts';
import type {LogEventKind} from '../../../engines/logs/words/sign.types.ts';
import type {Observation} from '../reading/observation.types.ts';
import type {ReconstructedCluster} from '../timeline/onset.ts';
import {type ClusterLog, linesBy, bootCovering, nodeidOf} from '../reading/cluster-log.ts';
import type {Suspicion} from './suspicion.types.ts';
import {describeObservation} from '../wording/describe.ts';
import {itemsBetween} from '../reading/time-search.ts';
import {oneOrMany} from '../../../core/text.ts';
import {INFERRED_WEIGHTS} from './factors.ts';

type Refine = (suspicion: Suspicion, line: Observation, state: ReconstructedCluster) => Suspicion;

export const refineByContext: Refine = (suspicion, line, state) =>
	REFINE[line.kind]?.(suspicion, line, state) ?? suspicion;

/** corosync unloads its services within this time. */
export const STOP_MS = 5000;

const withWeight = (suspicion: Suspicion, weight: number): Suspicion => ({
	...suspicion,
	rule: {...suspicion.rule, weight},
});

/** Adds as the reason the error that a daemon or resource agent logged just before it failed, even if no rule knows that error. */
const withLastError: Refine = (suspicion, {atMs, what = '', quote}, {log}) => {
	const [daemon = ''] = what.split(':');
	// What a daemon writes as it aborts is stamped when journald reads it.
	const errors = linesBy(log, suspicion.node)('unknown-error', atMs - STOP_MS, atMs + 1000).filter(
		other =>
			other.what?.startsWith(`${daemon}: `) === true &&
			(other.quote.file === quote.file ? other.quote.line < quote.line : other.atMs <= atMs),
	);
	const [error] = errors;
	// An agent's own verdict often stands before the error of the program that it called.
	const shown = suspicion.cause === 'resource-failed' ? AGENT_ERRORS_MAX : 1;
	const words = uniq(
		errors.map(({what: text = ''}) => text.slice(daemon.length + 2).replace(/\.$/, '')),
	).slice(0, shown);
	const lead = oneOrMany(words, 'this error', 'these errors');
	return error === undefined
		? suspicion
		: {
				...suspicion,
				quote: error.quote,
				text: () => `${suspicion.text()}, after ${lead}: ${words.join('; ')}`,
			};
};

const AGENT_ERRORS_MAX = 3;

/** Makes a failed start or probe explain no loss, because Pacemaker only moves that resource. With `on-fail=fence`, its scheduler says so in another line. */
const asReasonToFence: Refine = (suspicion, line, state) => {
	const withError = withLastError(suspicion, line, state);
	return /^(?:start|probe)/.test(line.detail ?? '')
		? {...withError, rule: {...withError.rule, explains: []}}
		: withError;
};

/** Rewords a lost link that was not up since the boot. A driver also logs a link as down when it sets up a port that has no cable. */
const sinceBoot: Refine = (suspicion, {node, what = '', atMs}, {log}) => {
	const before = (kind: LogEventKind) => linesBy(log, node)(kind, atMs - EARLY_BOOT_MS, atMs);
	return before('boot').length > 0 && before('port-up').every(other => other.what !== what)
		? {...suspicion, text: () => `the network port ${what} of ${node} had no link after the boot`}
		: suspicion;
};

/** Discounts a NIC's reset in the line after its lost link. Intel's drivers reset a NIC that loses its link with frames queued (e1000_watchdog). */
const unlessLinkWasLost: Refine = (suspicion, {node, what, atMs, quote, ms}, {log}) =>
	ms === undefined &&
	linesBy(log, node)('port-down', atMs - 1000, atMs).some(
		line =>
			line.what === what && line.quote.file === quote.file && line.quote.line === quote.line - 1,
	)
		? withWeight(suspicion, INFERRED_WEIGHTS.afterEarlierFault)
		: suspicion;

/** Adds whether the port's bond failed over to another port or had none left. */
const withBondOutcome: Refine = (suspicion, {node, what = '', atMs}, {log}) => {
	const near = (kind: LogEventKind) =>
		linesBy(log, node)(kind, atMs - 1000, atMs + 1000).filter(other => other.what !== what);
	const bond = near('port-down').find(other => other.what?.startsWith('bond') === true);
	const [failover] = near('bond-failover');
	if (what.startsWith('bond') || (bond ?? failover) === undefined) {
		return suspicion;
	}
	const outcome =
		bond === undefined
			? `and its bond switched to ${failover?.what ?? 'another port'}`
			: `which left ${bond.what ?? ''} without a working port`;
	return {...suspicion, text: () => `${suspicion.text()}, ${outcome}`};
};

const asDeath: Refine = (suspicion, line, {log}) =>
	endedAbruptly(line, log)
		? {
				...withWeight(suspicion, INFERRED_WEIGHTS.daemonLostWithoutStop),
				cause: 'daemon-died',
				text: () =>
					`${describeObservation({...line, kind: 'daemon-died'}, log)}: other daemons lost it, and no line shows a stop`,
			}
		: suspicion;

/** Whether corosync ended abruptly. On an orderly stop, it logs the stop and notifies its peers. */
function endedAbruptly({node, atMs}: Observation, log: ClusterLog): boolean {
	const {ofKind, detectionMs} = log;
	const id = nodeidOf(log, node);
	const missed = itemsBetween(ofKind('went-silent'), atMs, atMs + detectionMs + 2000);
	return (
		missed.some(({nodes = []}) => nodes.includes(id)) ||
		bootCovering(log, node, [atMs - STOP_MS, atMs + STOP_MS])?.sources.has('corosync') === true
	);
}

/** The kernel reads the processors’ and the firmware’s error records as it starts. */
export const EARLY_BOOT_MS = 30_000;

/** Dates a hardware error that a boot reports back to the crash before it. A fatal error leaves no time to log it. */
const ofTheBootBefore: Refine = (suspicion, {node, atMs}, {ends}) => {
	const end = ends.find(
		({node: who, bootMs, how}) =>
			who === node &&
			how !== 'shutdown' &&
			bootMs !== null &&
			atMs >= bootMs &&
			atMs <= bootMs + EARLY_BOOT_MS,
	);
	return end === undefined
		? suspicion
		: {
				...withWeight(suspicion, INFERRED_WEIGHTS.hardwareErrorAtBoot),
				fromMs: end.atMs,
				toMs: end.atMs,
				text: () => `${node} went down, and its next boot reported a hardware error`,
			};
};

/** Discounts a slow loop after a clock step, because the HA manager times its loop by the wall clock. */
const unlessClockJumped: Refine = (suspicion, {node, atMs, ms = 0}, {log}) =>
	linesBy(log, node)('clock-stepped', atMs - 30_000, atMs).some(other => (other.ms ?? 0) > ms / 2)
		? withWeight(suspicion, 0)
		: suspicion;

/** A session is given up after 120 s, an NVMe controller after 600 s, and only then do the errors begin. */
const STORAGE_LEAD_MS = 660_000;

/** Blames a failed or hanging disk on the storage that its node lost before. There is then no drive to replace. */
const unlessStorageWasLost: Refine = (suspicion, {node, atMs, what, detail}, {log}) => {
	const earlier = (kind: LogEventKind) => linesBy(log, node)(kind, atMs - STORAGE_LEAD_MS, atMs);
	const returns = [...earlier('path-up'), ...earlier('storage-back')];
	const path = [
		...earlier('path-down'),
		...earlier('path-given-up'),
		...earlier('storage-away'),
	].find(
		line =>
			NETWORK_STORAGE.has(line.detail) &&
			!returns.some(
				back => back.what === line.what && back.atMs > line.lastMs && back.atMs < suspicion.fromMs,
			),
	);
	const transport = earlier('transport-failed').find(
		line => line.lastMs >= suspicion.fromMs - STOP_MS && mayHold(line.what, what),
	);
	const lost = path ?? transport;
	return lost === undefined || detail === 'medium'
		? suspicion
		: {
				...suspicion,
				cause: lost.kind,
				quote: lost.quote,
				text: () => describeObservation(lost, log),
			};
};

const DRIVE = /^(?:[sv]d[a-z]+|nvme\d+)/;

/** Whether a device may lie on the disk. A volume or a pool may lie on any drive, but a partition lies only on the drive in its name. */
export function mayHold(disk = '', device = ''): boolean {
	const [failed, needed] = [disk, device].map(name => DRIVE.exec(name)?.[0]);
	return failed === undefined || needed === undefined || failed === needed;
}

/** A client tries to reconnect every 10 s. */
const RECONNECT_MS = 15_000;

/** Blames disk errors on a lost NVMe connection if one returns soon after them. An excerpt may begin after the line about its loss. */
const unlessReconnected: Refine = (suspicion, line, {log}) => {
	const {node, what = '', detail, atMs, lastMs} = line;
	const hasReturned = linesBy(log, node)('path-up', atMs + 1, lastMs + RECONNECT_MS).some(
		back => back.detail === 'nvme' && what.startsWith(`${back.what ?? ''}n`),
	);
	return hasReturned && suspicion.cause === 'disk-error' && detail !== 'medium'
		? {
				...suspicion,
				cause: 'transport-failed',
				text: () => describeObservation({...line, kind: 'transport-failed'}, log),
			}
		: suspicion;
};

const NETWORK_STORAGE: ReadonlySet<string | undefined> = new Set([
	'iscsi',
	'nvme',
	'fc',
	'multipath',
	'nfs',
	'nfs-timeout',
	'smb',
]);

const REFINE: Partial<Record<LogEventKind, Refine>> = {
	'daemon-died': withLastError,
	'start-failed': withLastError,
	'daemon-missing': withLastError,
	'resource-failed': asReasonToFence,
	'daemon-away': asDeath,
	'disk-error': (suspicion, line, state) =>
		unlessReconnected(unlessStorageWasLost(suspicion, line, state), line, state),
	'transport-failed': unlessStorageWasLost,
	'task-hangs': unlessStorageWasLost,
	'port-down': (suspicion, line, state) =>
		withBondOutcome(sinceBoot(suspicion, line, state), line, state),
	'card-hangs': unlessLinkWasLost,
	'hardware-error': ofTheBootBefore,
	'loop-slow': unlessClockJumped,
	'out-of-memory': (suspicion, {what = ''}) =>
		isClusterDaemon(what) ? withWeight(suspicion, INFERRED_WEIGHTS.clusterDaemonKilled) : suspicion,
};
