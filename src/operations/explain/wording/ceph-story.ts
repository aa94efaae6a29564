/** An incident of Ceph in words: what it cost, what began it, and what to do. */
import {uniq, uniqBy, compact, partition} from 'es-toolkit/array';
import {groupBy} from '../../../core/group-by.ts';
import type {LogEventKind} from '../../../engines/logs/words/sign.types.ts';
import {formatNameList} from '../../../engines/readings/words.ts';
import type {FirstCause, PlannedPeriod, OutageStory} from '../explanation.types.ts';
import {type ClusterLog, SHUTDOWN_MS} from '../reading/cluster-log.ts';
import type {Observation} from '../reading/observation.types.ts';
import {itemsBetween} from '../reading/time-search.ts';
import {blocksIo, type CephIncident, osdHostsOf, stopBefore} from '../timeline/ceph-incidents.ts';
import {type CephCause, findCephCause} from '../weighing/ceph-cause.ts';
import type {Suspicion} from '../weighing/suspicion.types.ts';
import {describeObservation, capitalizeClause, stepOf, stepAt} from './describe.ts';
import {findCauseRemedies} from './remedies.ts';
import {isKind, onlyKind} from '../reading/lines.ts';
import {asFirstCause, incidentStory, stepOfSuspicion} from './story-parts.ts';

const STEPS_MAX = 8;

export function cephStory(
	incident: CephIncident,
	log: ClusterLog,
	suspicions: readonly Suspicion[],
): OutageStory {
	const {lines} = incident;
	const cause = findCephCause(incident, {suspicions, log});
	const first = cause && (stopThatCaused(cause, incident, log) ?? firstOf(cause, incident, log));
	const steps = uniqBy(lines, ({kind}) => kind).filter(
		({kind}) => kind !== cause?.lead.kind && kind !== 'ceph-health',
	);
	const ownRemedy = cause === null ? undefined : remedyOfLead(cause.lead);
	const remedies =
		cause?.behind === undefined && first?.cause !== 'ceph-stopped'
			? []
			: findCauseRemedies(first, log);
	return incidentStory(log, incident, {
		first,
		lost: describeCephIncidentLosses(incident, log),
		chain: steps.slice(0, STEPS_MAX).map(line => stepOf(log, line)),
		nextTime: remedies.length > 0 || ownRemedy === undefined ? remedies : [ownRemedy],
	});
}

const remedyOfLead = ({kind, isExit, detail = ''}: Observation): string | undefined =>
	REMEDIES[`${kind} ${isExit === true ? 'exit' : detail}`] ?? REMEDIES[kind];

/** These events say what failed. The other leads only say that something did. */
const saysWhatFailed = isKind(
	'osd-disk-error',
	'osd-disk-slow',
	'osd-full',
	'ceph-died',
	'ceph-start-failed',
	'osd-refused',
);

/** Finds a planned stop that caused the incident: clients had to wait after it, and nothing else failed. */
function stopThatCaused(
	{lead, hosts}: CephCause,
	incident: CephIncident,
	log: ClusterLog,
): FirstCause | null {
	const stop = lead.kind === 'ceph-health' && incident.blocksIo ? stopBefore(lead, log) : undefined;
	if (stop === undefined) {
		return null;
	}
	const text = `${stop.what ?? ''} was stopped on purpose, and Ceph could not spare it.`;
	return asFirstCause(stepAt(stop, text), [stop.kind, 'likely'], hosts);
}

function firstOf(cause: CephCause, {lines}: CephIncident, log: ClusterLog): FirstCause {
	const {lead, daemons, hosts, behind, reason} = cause;
	const text = leadText(cause, log);
	if (behind !== undefined) {
		const isSure = hosts.includes(behind.node) && behind.cause !== 'machine-gone';
		return asFirstCause(
			stepOfSuspicion(log, behind, `; then ${text}`),
			[behind.cause, isSure ? 'sure' : 'likely'],
			[behind.node],
		);
	}
	const opening = capitalizeClause(log, text);
	if (reason?.what !== undefined) {
		const error = reason.what.replace(/^.*? -1 |^\S+: /, '');
		return asFirstCause(
			stepAt(reason, `${opening}, after this error: ${error}`),
			[lead.kind, 'likely'],
			hosts,
		);
	}
	const first = asFirstCause(stepAt(lead, `${opening}.`), [lead.kind, certaintyOf(cause)], hosts);
	const ranOn = lines.some(
		({kind, what = ''}) => kind === 'osd-still-running' && daemons.includes(what),
	);
	return lead.kind === 'osd-no-reply' && first.cause === null
		? {...first, where: silenceMeans(daemons, ranOn)}
		: first;
}

function certaintyOf({lead, daemons}: CephCause): FirstCause['certainty'] {
	if (lead.isExit === true) {
		return 'cannot-tell';
	}
	if (lead.kind === 'osd-refused' || lead.kind === 'osd-disk-slow') {
		return 'likely';
	}
	const isOneNetwork = daemons.length > 0 && NETWORKS.has(lead.detail ?? '');
	const isFull = lead.kind === 'ceph-health' && /^(?:OSD|POOL)_FULL$/.test(lead.what ?? '');
	return saysWhatFailed(lead) || isOneNetwork || isFull ? 'sure' : 'cannot-tell';
}

function silenceMeans(daemons: readonly string[], ranOn: boolean): string {
	if (daemons.length === 0) {
		return 'These lines do not show which side was at fault: the logs of the other OSDs and of the monitors would.';
	}
	return ranOn
		? 'The OSD was still running, so it hung or its network failed.'
		: 'Its node went down, it hung, or its network failed.';
}

const NETWORKS: ReadonlyMap<string, string> = new Map([
	['back', 'Ceph’s cluster (back) network'],
	['front', 'Ceph’s public (front) network'],
]);

function leadText({lead, daemons, hosts}: CephCause, log: ClusterLog): string {
	const who = `${daemons.length === 0 ? 'a Ceph daemon' : formatNameList(daemons)}${hosts.length === 0 ? '' : ` on ${formatNameList(hosts)}`}`;
	const network = NETWORKS.get(lead.detail ?? '');
	if (lead.kind === 'osd-no-reply' && daemons.length > 0) {
		return `${who} stopped answering Ceph’s heartbeats${network === undefined ? '' : `, on ${network} only`}`;
	}
	return describeObservation(
		saysWhatFailed(lead)
			? {
					...lead,
					what:
						daemons.length === 0 && lead.kind.startsWith('osd')
							? who.replace('a Ceph daemon', 'an OSD')
							: who,
				}
			: lead,
		log,
	);
}

const CHECK_PATH =
	'Check the NIC, the cable and the switch port, and that full-size packets get through (`ping -M do -s 1472 HOST`, or 8972 with jumbo frames).';

/** The remedy for each lead. The key is its kind, or its kind and detail. */
const REMEDIES: Partial<Record<string, string>> = {
	'osd-no-reply back': `Look at Ceph’s cluster network. ${CHECK_PATH}`,
	'osd-no-reply front': `Look at Ceph’s public network. ${CHECK_PATH}`,
	'osd-no-reply never': `These OSDs never heard each other. Check that TCP ports 6800 to 7568 are open. ${CHECK_PATH}`,
	'osd-no-reply':
		'Read the journal of the silent OSD’s host from 20 s before this line; `ceph osd find ID` names the host.',
	'osd-disk-error':
		'Check the OSD’s disk (`smartctl -a`, and the kernel’s log), and replace it if it fails.',
	'osd-disk-slow':
		'Check the OSD’s disk and its load (`ceph osd perf`, `iostat -x`, `smartctl -a`).',
	'osd-full':
		'Ceph stops writes when an OSD is full. Free space or add OSDs; `ceph osd df` shows the fullest.',
	'ceph-died':
		'Read the daemon’s crash report (`ceph crash ls`, `ceph crash info ID`) and the lines before its exit.',
	'ceph-died exit':
		'The daemon ended by itself, and logs why just before its exit. Fix that, then start it again.',
	'ceph-start-failed':
		'Read the daemon’s lines of its first failed start; after the repair, `systemctl reset-failed` lets it start again.',
	'osd-refused':
		'The OSD’s process ended while its node ran. Read its own log, and `ceph crash ls`.',
	'osd-marked-down beacon':
		'The monitors got no beacon from the OSD. Check that it runs and reaches them, and that `osd_beacon_report_interval` is well below `mon_osd_report_timeout`.',
	'osd-flapped': `The OSD does not start again by itself. ${CHECK_PATH}`,
	'monitor-without-quorum':
		'More than half of Ceph’s monitors must run and reach each other on TCP ports 3300 and 6789.',
	'ceph-health':
		'`ceph health detail` says which daemons, pools and placement groups are affected.',
};

const DOWN: ReadonlySet<LogEventKind> = new Set([
	'osd-marked-down',
	'osd-refused',
	'osd-flapped',
	'ceph-died',
	'ceph-start-failed',
]);

export function describeCephIncidentLosses(
	{lines, toMs}: CephIncident,
	log: ClusterLog,
): readonly string[] {
	const hosts = osdHostsOf(log);
	const placed = (daemon: string): string =>
		hosts.has(daemon) ? `${daemon} on ${hosts.get(daemon)}` : daemon;
	const down = [
		...groupBy(
			lines.filter(({kind, what}) => DOWN.has(kind) && what !== undefined),
			({what = ''}) => what,
		),
	];
	const isBack = ([daemon, downLines]: readonly [string, readonly Observation[]]): boolean =>
		itemsBetween(log.ofKind('osd-up'), downLines.at(-1)?.atMs ?? toMs, Infinity).some(
			({what}) => what === daemon,
		);
	const [back = [], gone = []] = partition(down, isBack).map(some =>
		some.map(([daemon]) => placed(daemon)),
	);
	const alone = uniq(onlyKind(lines, 'monitor-without-quorum').map(({what = ''}) => what));
	const checks = uniqBy(onlyKind(lines, 'ceph-health', 'monitors-down'), ({kind, what}) =>
		kind === 'ceph-health' ? what : kind,
	)
		.sort((a, b) => Number(blocksIo(b)) - Number(blocksIo(a)))
		.map(({what = '', detail = what}) => detail);
	const applicable = compact([
		lines.some(line => blocksIo(line) && line.kind !== 'monitor-without-quorum') &&
			'Some reads and writes in Ceph had to wait.',
		lines[0]?.isReminder === true &&
			'It had begun before these logs do: their first line about it is a reminder.',
		alone.length > 0 && `Ceph’s ${formatNameList(alone)} had no quorum.`,
		gone.length > 0 && `Ceph lost ${formatNameList(gone)}; the logs do not show a return.`,
		back.length > 0 && `Ceph lost ${formatNameList(back)} for a while.`,
		checks.length > 0 && `Ceph reported ${checks.slice(0, STEPS_MAX).join('; ')}.`,
	]);
	return applicable.length > 0 ? applicable : ['Ceph’s daemons logged errors.'];
}

/** The daemon, systemd and the monitors all log one stop within this time. */
const ONE_STOP_MS = 30_000;

export function plannedCephStops(log: ClusterLog): readonly PlannedPeriod[] {
	const lastMs = new Map<string, number>();
	return log.ofKind('ceph-stopped').flatMap(({atMs, what = ''}) => {
		const isKnown = atMs - (lastMs.get(what) ?? -Infinity) <= ONE_STOP_MS;
		lastMs.set(what, atMs);
		const isWithNode =
			itemsBetween(log.ofKind('shutdown'), atMs - SHUTDOWN_MS, atMs + ONE_STOP_MS).length > 0;
		if (isKnown || isWithNode) {
			return [];
		}
		const up = itemsBetween(log.ofKind('osd-up'), atMs, Infinity).find(line => line.what === what);
		return {
			fromMs: atMs,
			toMs: up?.atMs ?? atMs,
			certainty: up === undefined ? 'likely' : 'sure',
			text: `Ceph’s ${what} was stopped on purpose${up === undefined ? '' : ', and started again'}`,
		};
	});
}
