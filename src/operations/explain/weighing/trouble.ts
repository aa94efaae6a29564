/** Trouble in logs that show no loss: links that come and go, late tokens, or an excerpt that holds a fault and no more. */
import {groupBy, groupsOf} from '../../../core/group-by.ts';
import {maxOf} from '../../../core/lists.ts';
import {formatDurationMs} from '../../../core/units.ts';
import type {Span} from '../../../engines/interface/timeline.ts';
import type {LogEventKind} from '../../../engines/logs/words/sign.types.ts';
import {FITS, NEAR_MS, type Weighed, weighedBy, NEVER, sharedFit} from './fit.ts';
import type {Observation} from '../reading/observation.types.ts';
import {isSymptom, type ReconstructedCluster, type Onset} from '../timeline/onset.ts';
import {type PortContext, portFits} from './ports.ts';
import {type BreakExtent, findBreakExtent} from '../timeline/break-extent.ts';
import {type ClusterLog, nodeidOf} from '../reading/cluster-log.ts';
import {AT_A_JOIN, RETRANSMITS_MIN} from '../timeline/retransmits.ts';
import {indexAt, itemsBetween} from '../reading/time-search.ts';
import type {Suspicion} from './suspicion.types.ts';
import type {LoggedCause} from '../explanation.types.ts';
import {isMereWarning, isOfPlannedStop, isUnmissed, MAY_BE_SPARE} from './no-effect.ts';
import {tunnelFit} from './tunnels.ts';
import {MAY_BE_UNUSED, UNNOTICED, otherNodeLost} from './factors.ts';
import {symptomFit} from './symptom-fit.ts';
import {byTime, hasKind, isKind, lineCountOf, nodeGroupsOf} from '../reading/lines.ts';
import {stepOfSuspicion} from '../wording/story-parts.ts';

export type LoggedTrouble = Span & {
	readonly sentences: readonly string[];
	readonly onset: Onset;
	readonly weighed: readonly Weighed[];
	readonly sign: Observation | undefined;
};

type DescribeLines = (times: string, list: readonly Observation[]) => string;

const SENTENCES_BY_KIND: Partial<Record<LogEventKind, DescribeLines>> = {
	membership: (times, list) =>
		list.some(({isChangeUnknown}) => isChangeUnknown)
			? `A new membership was formed ${times}. The log does not show who left or joined.`
			: `A new membership of the same members was formed ${times}.`,
	'link-down': times => `Links of corosync went down ${times}.`,
	'ring-faulty': times => `A ring of corosync was marked as faulty ${times}.`,
	retransmit: times => `Lost messages were asked for again ${times}.`,
	'token-late': (times, list) => {
		const lateMs = maxOf(list.map(({ms = 0}) => ms));
		return `The token was late ${times}${lateMs === 0 ? '' : `, by up to ${formatDurationMs(lateMs)}`}.`;
	},
	'token-lost': times => `The token was lost ${times}.`,
	'messages-lost': times => `A node received the token but no messages ${times}.`,
	'sync-stuck': times => `A membership did not finish synchronising ${times}.`,
	'writes-stuck': () => 'Writes to /etc/pve were stuck.',
	'lock-lost': () => 'The HA manager lost its lock.',
	'watchdog-warns': times => `The watchdog was about to expire ${times}.`,
	'unknown-error': () => 'Cluster daemons logged errors.',
};

/** These events are part of running a cluster, and matter only where something followed. */
const HARMLESS: ReadonlySet<LoggedCause> = new Set([
	'shutdown',
	'daemon-stopped',
	'peer-stopped',
	'network-restarted',
	'settings-changed',
]);

/** Incidents of storage have their own story. */
const OF_STORAGE: ReadonlySet<LoggedCause> = new Set([
	'storage-away',
	'path-down',
	'path-given-up',
]);

/** Drops stray retransmits, since every network loses a packet now and then. They are kept if a short excerpt shows no other symptom. */
function withoutStrayRetransmits(
	symptoms: readonly Observation[],
	{bootSpans}: ClusterLog,
): readonly Observation[] {
	const isShort = bootSpans.every(({fromMs, toMs}) => toMs - fromMs < 60_000);
	const isStray = ({kind, count, what}: Observation): boolean =>
		kind === 'retransmit' && (count < RETRANSMITS_MIN || what === AT_A_JOIN);
	return isShort && symptoms.every(isStray)
		? symptoms
		: symptoms.filter(symptom => !isStray(symptom));
}

/** A port may flap thousands of times: the first few stand for the rest. */
const PORT_FLAPS_MAX = 50;

function withPortFits(weighed: readonly Weighed[], around: PortContext): readonly Weighed[] {
	const isPort = ({suspicion, doubt}: Weighed): boolean =>
		suspicion.cause === 'port-down' && doubt === null;
	const byPort = groupsOf(weighed.filter(isPort), ({suspicion: {node, what}}) => `${node} ${what}`);
	const flaps = byPort.flatMap(portFlaps => portFlaps.slice(0, PORT_FLAPS_MAX));
	return [
		...flaps.map(({suspicion}) => weighedPort(suspicion, around)),
		...weighed.filter(candidate => !isPort(candidate)),
	].sort((a, b) => b.score - a.score || a.suspicion.fromMs - b.suspicion.fromMs);
}

function weighedPort(suspicion: Suspicion, around: PortContext): Weighed {
	const {reach} = around;
	const all = around.all.filter(
		({fromMs, toMs}) => fromMs <= suspicion.fromMs + NEAR_MS && toMs >= suspicion.fromMs - NEAR_MS,
	);
	const isElsewhere = reach?.kind === 'one-node' && reach.isSure && reach.node !== suspicion.node;
	return weighedBy(suspicion, [
		...portFits(suspicion, {...around, all}),
		reach?.kind === 'everybody' ? sharedFit(suspicion, all) : FITS,
		isElsewhere ? otherNodeLost(reach.node, suspicion.node) : FITS,
	]);
}

/** Finds the trouble, or returns `null` for quiet logs. `flapping` is a port that counts as trouble even if the cluster does not use it. */
export function findLoggedTrouble(
	state: ReconstructedCluster,
	all: readonly Suspicion[],
	flapping?: Suspicion,
): LoggedTrouble | null {
	const {log} = state;
	const isPlanned = plannedTimes(state);
	const symptoms = withoutStrayRetransmits(
		log.observations.filter(line => isSymptom(line) && !isPlanned(line.atMs)),
		log,
	);
	const reach = firstBreak(symptoms, log);
	const alone = all
		.filter(
			({fromMs, cause}) => !OF_STORAGE.has(cause) && (!isPlanned(fromMs) || !HARMLESS.has(cause)),
		)
		.filter(suspicion => !isOfPlannedStop(suspicion, state))
		.filter(suspicion => symptoms.length > 0 || !isMereWarning(suspicion, state))
		.map(suspicion => {
			const weighed = weighedAlone(suspicion, symptoms, state);
			return suspicion === flapping && weighed.score === 0 && symptoms.length === 0
				? mayBeUnused(suspicion)
				: weighed;
		})
		.filter(({score}) => score > 0);
	const weighed = withPortFits(alone, {log, symptoms, all, reach});
	// Daemons log errors when a peer stops, and sometimes for no important reason. In a long log, such errors alone are not trouble.
	const errors = log.ofKind('unknown-error').filter(({atMs}) => !isPlanned(atMs));
	const troubles = symptoms.length + weighed.length > 0 ? symptoms : errors;
	const best = weighed[0]?.suspicion;
	const [sign] = troubles;
	const atMs = sign?.atMs ?? best?.fromMs;
	if (atMs === undefined) {
		return null;
	}
	const troubleLines = [...troubles, ...strayRetransmitsNear(troubles, log)];
	const sentences = [...groupBy(troubleLines, ({kind}) => kind)].flatMap(
		([kind, list]) => SENTENCES_BY_KIND[kind]?.(formatCount(kind, list), list) ?? [],
	);
	return {
		weighed,
		sign,
		sentences:
			sentences.length > 0 || best === undefined ? sentences : [stepOfSuspicion(log, best).text],
		onset: {
			atMs,
			breakMs: atMs,
			symptoms,
			suspects: new Map(),
			reach,
		},
		fromMs: Math.min(atMs, best?.fromMs ?? atMs),
		toMs: maxOf(
			troubles.map(({lastMs}) => lastMs),
			atMs,
		),
	};
}

const STRAY_NEAR_MS = 600_000;

/** Finds scattered retransmits near other trouble. They are no trouble by themselves, but several of them are worth reporting. */
function strayRetransmitsNear(
	troubles: readonly Observation[],
	log: ClusterLog,
): readonly Observation[] {
	const [first] = troubles;
	if (first === undefined || hasKind(troubles, 'retransmit')) {
		return [];
	}
	const near = log
		.ofKind('retransmit')
		.filter(({what, atMs}) => what !== AT_A_JOIN && Math.abs(atMs - first.atMs) <= STRAY_NEAR_MS);
	return near.length > 1 ? near : [];
}

/** Works out which nodes lost contact with which when links first went down. */
function firstBreak(symptoms: readonly Observation[], log: ClusterLog): BreakExtent | null {
	const {members} = log;
	const breakMs = symptoms.find(isKind('link-down'))?.atMs ?? Infinity;
	const burst = itemsBetween(symptoms, breakMs, breakMs + log.detectionMs)
		.slice(0, 1000)
		.filter(({kind}) => kind !== 'membership');
	const reach = findBreakExtent(members, burst, log);
	if (reach?.kind !== 'one-way') {
		return reach;
	}
	// A brief fault ends before all links time out. If a third node missed the same peer, the fault was not one direction of one path.
	const id = nodeidOf(log, reach.to);
	return burst.some(
		({kind, node, nodes}) => kind === 'link-down' && node !== reach.deaf && nodes?.[0] === id,
	)
		? {kind: 'one-node', node: reach.to, isSure: true}
		: reach;
}

function formatCount(kind: LogEventKind, list: readonly Observation[]): string {
	// Every member logs the same membership change, so the nodes' counts are not added up.
	const times =
		kind === 'membership' ? maxOf(nodeGroupsOf(list).map(lineCountOf)) : lineCountOf(list);
	return times === 1 ? 'once' : `${times} times`;
}

/** Returns a test for times near a planned stop or start. Links go down when a peer stops, and a starting node waits for quorum. */
function plannedTimes({absences, log}: ReconstructedCluster): (atMs: number) => boolean {
	const moments = [
		...absences.filter(({isPlanned}) => isPlanned).map(({fromMs}) => ({atMs: fromMs})),
		...log.ofKind('peer-stopped'),
		...log.ofKind('daemon-started'),
	].sort(byTime);
	return atMs =>
		(moments[indexAt(moments, atMs - log.detectionMs - 5000)]?.atMs ?? Infinity) <= atMs + 2000;
}

/** Weighs a suspicion in logs without a loss, by whether corosync noticed anything while it lasted. */
function weighedAlone(
	suspicion: Suspicion,
	symptoms: readonly Observation[],
	state: ReconstructedCluster,
): Weighed {
	const {log} = state;
	const {rule, cause, fromMs} = suspicion;
	const fit = symptomFit(suspicion, symptoms, log);
	if (fit !== null) {
		const breakMs = symptoms[indexAt(symptoms, fromMs - (rule.lateMs ?? 0))]?.atMs ?? fromMs;
		return weighedBy(suspicion, [
			fit,
			tunnelFit(suspicion, {symptoms, breakMs, reach: null}, state),
		]);
	}
	if (HARMLESS.has(cause) || isUnmissed(suspicion, log)) {
		return weighedBy(suspicion, [NEVER]);
	}
	if (symptoms.length === 0 && MAY_BE_SPARE.has(cause)) {
		return mayBeUnused(suspicion);
	}
	return weighedBy(suspicion, [
		symptoms.length === 0 || cause === 'device-vote-lost' ? FITS : UNNOTICED,
	]);
}

const mayBeUnused = (suspicion: Suspicion): Weighed => weighedBy(suspicion, [MAY_BE_UNUSED]);
