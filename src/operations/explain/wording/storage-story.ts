/** Puts an incident of storage into words: what was lost and for how long, what began it, and what to do. */
import {uniqBy, compact} from 'es-toolkit/array';
import {bug} from '../../../core/errors.ts';
import {groupBy, groupsOf} from '../../../core/group-by.ts';
import {maxOf} from '../../../core/lists.ts';
import {listed} from '../../../core/text.ts';
import {formatDurationMs} from '../../../core/units.ts';
import type {PathProtocol} from '../../../engines/logs/words/storage.ts';
import {formatNameList} from '../../../engines/readings/words.ts';
import type {FirstCause, OutageStory} from '../explanation.types.ts';
import {type ClusterLog, linesBy} from '../reading/cluster-log.ts';
import type {Observation} from '../reading/observation.types.ts';
import type {StorageIncident} from '../timeline/storage-incidents.ts';
import {type StorageInterruption, isOfPath, isProbed} from '../timeline/storage-interruptions.ts';
import {isLocal, findStorageCause} from '../weighing/storage-cause.ts';
import type {Suspicion} from '../weighing/suspicion.types.ts';
import {describeObservation, capitalizeClause, stepOf} from './describe.ts';
import {findCauseRemedies} from './remedies.ts';
import {lostStorageClause} from './storage-names.ts';
import {earliestMs, latestMs, namesIn, onlyKind, sortedNodesIn} from '../reading/lines.ts';
import {asFirstCause, incidentStory, stepOfSuspicion} from './story-parts.ts';

const LOSSES_MAX = 6;

export function storageStory(
	incident: StorageIncident,
	log: ClusterLog,
	suspicions: readonly Suspicion[],
): OutageStory {
	const {toMs, lines} = incident;
	const first = firstCauseOf(incident, log, suspicions);
	const steps = uniqBy(lines, ({kind}) => kind)
		.filter(({quote, kind}) => quote.line !== first.quote?.line && kind !== first.cause)
		// multipathd also counts the remaining paths while it loses them.
		.filter(({kind, atMs}) => kind !== 'storage-back' || atMs >= toMs);
	const lead = leadOf(incident);
	const isOfDrbd = first.cause === 'storage-away' && lead.first.detail === 'drbd';
	return incidentStory(log, incident, {
		lost: describeStorageIncidentLosses(incident, log),
		first,
		chain: steps.map(line => stepOf(log, line)),
		nextTime: isOfDrbd ? [drbdRemedy(lead, log)] : findCauseRemedies(first, log),
	});
}

/** Picks the interruption that began the incident. A lost path explains the loss of its storage, but an offline backup server explains nothing. */
function leadOf({interruptions, losses}: StorageIncident): StorageInterruption {
	const isBehindLoss = (path: StorageInterruption): boolean =>
		isOfPath(path) &&
		losses.some(
			loss => loss.first.node === path.first.node && (!path.isBack || path.toMs >= loss.fromMs),
		);
	const lead =
		interruptions.find(
			candidate => isBehindLoss(candidate) || losses.some(({first}) => first === candidate.first),
		) ?? interruptions[0];
	return lead ?? bug('An incident has an interruption.');
}

function firstCauseOf(
	incident: StorageIncident,
	log: ClusterLog,
	suspicions: readonly Suspicion[],
): FirstCause {
	const lead = leadOf(incident);
	const clause = describeObservation(lead.first, log);
	const behind = findStorageCause(lead, suspicions, log);
	if (behind !== null) {
		const {fault, isSure} = behind;
		return asFirstCause(
			stepOfSuspicion(log, fault, `; then ${clause}`),
			[fault.cause, isSure ? 'sure' : 'likely'],
			[fault.node],
		);
	}
	const isStated = !isLocal(lead);
	const lostPeers = peerLossOf(lead, log);
	const nodes = sortedNodesIn(onlyKind(firstLines(incident.interruptions), lead.first.kind));
	const step = {
		atMs: lostPeers?.first.atMs ?? lead.fromMs,
		quote: (lostPeers ?? lead).first.quote,
		text: `${capitalizeClause(log, lostPeers === null ? clause : `${lostPeers.clause}; then ${clause}`)}.`,
	};
	return {
		...asFirstCause(step, [lead.first.kind, isStated ? 'sure' : 'cannot-tell'], nodes),
		where: isStated ? placeText(lead, nodes) : null,
	};
}

const firstLines = (interruptions: readonly StorageInterruption[]): readonly Observation[] =>
	interruptions.map(({first}) => first);

function placeText({first}: StorageInterruption, nodes: readonly string[]): string {
	if (first.detail === 'drbd') {
		return 'DRBD reached too few replicas, so it allowed no writes there. The peers’ logs show whether they failed, or the network to them.';
	}
	return nodes.length > 1
		? `${formatNameList(nodes)} were affected together, so look at what they share: the storage server, or the network to it.`
		: 'These lines do not show whether the storage server failed, or the network to it.';
}

/** Several layers report one lost path. The first of these that a node logged stands for the others. */
const PATH_LAYERS: readonly PathProtocol[] = ['iscsi', 'nvme', 'fc', 'multipath', 'device-mapper'];

function withOneLayerPerNode(
	interruptions: readonly StorageInterruption[],
): readonly StorageInterruption[] {
	return groupsOf(interruptions, ({first}) => first.node).flatMap(nodeInterruptions => {
		const layer = PATH_LAYERS.find(protocol =>
			nodeInterruptions.some(
				interruption => isOfPath(interruption) && interruption.first.detail === protocol,
			),
		);
		return nodeInterruptions.filter(interruption =>
			isOfPath(interruption)
				? interruption.first.detail === layer
				: interruption.first.kind !== 'connect-failed' || layer === undefined,
		);
	});
}

export function describeStorageIncidentLosses(
	incident: StorageIncident,
	log: ClusterLog,
): readonly string[] {
	const {interruptions, losses, failures} = incident;
	const shown = withOneLayerPerNode(losses.length > 0 ? losses : interruptions);
	const subjects = [...groupBy(shown, ({first}) => lostStorageClause(first)).entries()];
	const sentences = subjects.slice(0, LOSSES_MAX).map(([clause, group]) => {
		const nodes = sortedNodesIn(firstLines(group));
		return `${formatNameList(nodes)} ${clause}${lengthText(group, log)}.`;
	});
	const more = subjects.length - sentences.length;
	const failedOn = sortedNodesIn(failures);
	return compact([
		...sentences,
		...(losses.some(loss => !isProbed(loss) && !isLocal(loss)) ? [BEGAN_EARLIER] : []),
		more > 0 && `The logs show ${more} more such losses at that time.`,
		failedOn.length > 0 &&
			`Reads or writes failed on ${listed(failedOn)}, so check the file systems on that storage.`,
		...(losses.length === 0 && shown.some(isOfPath) ? [remainingPathsText(incident)] : []),
	]);
}

const BEGAN_EARLIER =
	'The wait may have begun earlier, because a client complains only after its timeout.';

/** Whether a path remained. multipathd counts the remaining paths after each failure, so an earlier count says nothing about a later failure. */
const hadPathLeft = (lines: StorageIncident['lines']): boolean => {
	const failures = lines.filter(
		({kind, detail}) => kind === 'path-down' && detail === 'device-mapper',
	);
	const reports = lines.filter(
		({kind, detail}) => kind === 'storage-back' && detail === 'multipath',
	);
	return reports.reduce((sum, {count}) => sum + count, 0) >= Math.max(1, failures.length);
};

const remainingPathsText = ({lines}: StorageIncident): string =>
	hadPathLeft(lines)
		? 'Multipath had another path left. Requests on the lost one waited until it was failed.'
		: 'These lines do not show whether another path was left. Without one, reads and writes had to wait.';

/** The shortest duration that timestamps in whole seconds can show. */
const MEASURABLE_MS = 1000;

function lengthText(interruptions: readonly StorageInterruption[], {isTimed}: ClusterLog): string {
	const byNode = groupsOf(interruptions, ({first}) => first.node);
	const times = maxOf(byNode.map(nodeInterruptions => nodeInterruptions.length));
	const lengthMs = latestMs(interruptions) - earliestMs(interruptions);
	const length = isTimed && lengthMs >= MEASURABLE_MS ? formatDurationMs(lengthMs) : null;
	const isBack = byNode.every(nodeInterruptions => nodeInterruptions.at(-1)?.isBack === true);
	const end = isBack || interruptions.every(isProbed) ? '' : '; the logs do not show a return';
	if (length === null) {
		return end;
	}
	return times > 1
		? ` ${times} times within ${length}${end}`
		: ` for ${isBack ? '' : 'at least '}${length}${end}`;
}

/** Peers that fall silent together time out within DRBD's `ping-int` of 10 s of each other, or a few of them under load. */
const PEERS_TOGETHER_MS = 60_000;

function peerLines({first, fromMs}: StorageInterruption, log: ClusterLog, sinceMs: number) {
	const lines =
		first.detail === 'drbd' ? linesBy(log, first.node)('replica-lost', sinceMs, fromMs) : [];
	return lines.filter(({what}) => what === first.what);
}

const peersIn = (lines: readonly Observation[]): readonly string[] => namesIn(lines).sort();

/** Returns the first line about the named peers that were lost right before, or `null` if there is none. */
function peerLossOf(
	loss: StorageInterruption,
	log: ClusterLog,
): {readonly first: Observation; readonly clause: string} | null {
	const lines = peerLines(loss, log, loss.fromMs - PEERS_TOGETHER_MS);
	const [[first], peers] = [lines, peersIn(lines)];
	return first === undefined || peers.length === 0
		? null
		: {first, clause: `DRBD on ${first.node} lost its connection to ${formatNameList(peers)}`};
}

function drbdRemedy(loss: StorageInterruption, log: ClusterLog): string {
	const together = peersIn(peerLines(loss, log, loss.fromMs - PEERS_TOGETHER_MS));
	if (together.length > 1) {
		return `${loss.first.node} lost ${formatNameList(together)} together, so look at what they share: its own load and NICs, and the replication network.`;
	}
	const hasSeveralPeers = peersIn(peerLines(loss, log, -Infinity)).length > 1;
	return hasSeveralPeers ? CHECK_PEERS : `${CHECK_PEERS} ${THIRD_NODE}`;
}

const CHECK_PEERS = '`drbdadm status` shows which peers are missing.';

const THIRD_NODE =
	'If the resource has only two replicas, a diskless third node keeps quorum when one fails.';
