/** Whether a fault can have produced a symptom, in logs that show no loss. */
import {intersects} from '../../../core/lists.ts';
import type {ClusterLog} from '../reading/cluster-log.ts';
import type {Observation} from '../reading/observation.types.ts';
import {indexAt} from '../reading/time-search.ts';
import type {LossKind} from './causes.ts';
import {type Fit, OTHER_KIND_OF_TROUBLE, noLinkWentDown} from './factors.ts';
import {FITS, SLACK_MS} from './fit.ts';
import type {Suspicion} from './suspicion.types.ts';
import {hasKind, isKind} from '../reading/lines.ts';

/** The kinds of loss that a symptom can lead to. A fault can explain a symptom if it can explain one of them. */
function lossesAfter(symptom: Observation): readonly LossKind[] {
	if (isOfLostPackets(symptom)) return ['cut'];
	return isOfRing(symptom) ? ['cut', 'paused'] : BEFORE_A_RESET;
}

const isOfLostPackets = isKind('link-down', 'ring-faulty', 'retransmit', 'messages-lost');
const isOfRing = isKind('token-late', 'token-lost', 'membership', 'sync-stuck');
/** The other symptoms are those of pmxcfs, the HA manager and the watchdog. */
const BEFORE_A_RESET: readonly LossKind[] = ['cut', 'paused', 'reset', 'stopped', 'votes'];

/** Whether a fault ends corosync without a leave message, which looks like a network cut to its peers. */
const endsCorosync = ({cause, what}: Suspicion): boolean =>
	cause === 'machine-gone' || (cause === 'daemon-died' && what === 'corosync');

/** Whether kronosnet only found a smaller path MTU and carried on with it. Its heartbeats still pass. */
export const isMtuProbe = ({cause, detail}: Suspicion): boolean =>
	cause === 'mtu-differs' && detail === 'probe';

/** A small MTU lets heartbeats and the token pass, and loses only the large messages. */
export const looksLikeSmallMtu = (symptoms: readonly Observation[]): boolean =>
	!hasKind(symptoms, 'link-down') &&
	!symptoms.every(isKind('token-late', 'token-lost', 'membership'));

/** Rates how well a fault fits the symptoms, or returns `null` if there was none while it lasted. */
export function symptomFit(
	fault: Suspicion,
	symptoms: readonly Observation[],
	log: ClusterLog,
): Fit | null {
	const during = symptomsDuring(fault, symptoms, log.detectionMs);
	if (during.length === 0) {
		return null;
	}
	const canProduce = (symptom: Observation): boolean =>
		endsCorosync(fault) || intersects(lossesAfter(symptom), fault.rule.explains);
	if (!during.every(canProduce) || (isMtuProbe(fault) && !looksLikeSmallMtu(during))) {
		return OTHER_KIND_OF_TROUBLE;
	}
	return during.some(symptom => mayConcern(symptom, fault, log))
		? FITS
		: noLinkWentDown(fault.node);
}

/** A link may flap thousands of times, and the first symptoms stand for the rest. */
const SYMPTOMS_MAX = 200;

function symptomsDuring(
	{fromMs, toMs, rule}: Suspicion,
	symptoms: readonly Observation[],
	detectionMs: number,
): readonly Observation[] {
	const next = indexAt(symptoms, fromMs - SLACK_MS - (rule.lateMs ?? 0));
	const untilMs = (rule.until === undefined ? toMs : fromMs) + detectionMs + (rule.leadMs ?? 0);
	const isOngoing = (symptoms[next - 1]?.lastMs ?? -Infinity) >= fromMs;
	return symptoms
		.slice(isOngoing ? next - 1 : next, next + SYMPTOMS_MAX)
		.filter(({atMs}) => atMs <= untilMs);
}

/**
 * Whether a fault's node can be involved in a symptom. A link has two ends, while the token passes all nodes. An end without a
 * log may be any node.
 */
function mayConcern(
	{kind, node: writer, nodes = []}: Observation,
	{node, rule}: Suspicion,
	{members}: ClusterLog,
): boolean {
	if (kind !== 'link-down' || rule.isAnywhere === true || writer === node) {
		return true;
	}
	const peer = members.find(({nodeid}) => nodes.includes(nodeid));
	return peer?.isWitness !== true || peer.name === node;
}
