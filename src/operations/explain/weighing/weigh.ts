/**
 * Scores how well each suspicion explains a loss. Its own weight is multiplied by factors for being on the right node, for
 * being able to cause what happened there, and for being in effect when the membership broke.
 */
import {intersects} from '../../../core/lists.ts';
import type {Absence} from '../timeline/absences.ts';
import {WATCHDOG_RESET_MS} from '../timeline/node-stops.ts';
import {FITS, NEAR_MS, NEVER, SLACK_MS, type Weighed, weighedBy, sharedFit} from './fit.ts';
import type {Onset} from '../timeline/onset.ts';
import {portFits, recoveryFit} from './ports.ts';
import {type ClusterLog, loggedBy} from '../reading/cluster-log.ts';
import type {Suspicion} from './suspicion.types.ts';
import type {LoggedCause} from '../explanation.types.ts';
import {looksLikeSmallMtu} from './symptom-fit.ts';
import {tunnelFit} from './tunnels.ts';
import {
	INFERRED_WEIGHTS,
	type Fit,
	LIVED_WITH,
	LOGGED_AFTER_SYMPTOM,
	OTHER_KIND_OF_LOSS,
	OTHER_NODE_FELL,
	OVER_BEFORE_BREAK,
	OVER_LONG_BEFORE,
	POWER_WAS_BACK,
	REPEATED_SINCE_LONG,
	SMALL_PACKETS_LOST,
	bootedSince,
	hadStoppedRunning,
	nodeNotLost,
	notAMember,
	otherNodeLost,
	wasBackByThen,
} from './factors.ts';

type Case = {
	readonly onset: Onset;
	readonly loss: Absence;
	readonly absences: readonly Absence[];
	readonly log: ClusterLog;
	/** The suspicions that are close to the loss in time. */
	readonly all: readonly Suspicion[];
};

/** Scores the suspicions near a loss, and returns the best first. */
export function weighSuspicions(
	suspicions: readonly Suspicion[],
	given: Omit<Case, 'all'>,
): readonly Weighed[] {
	const {onset, loss} = given;
	const untilMs = loss.isFailedReturn ? loss.toMs : onset.atMs + WATCHDOG_RESET_MS.max;
	const all = suspicions.filter(
		({fromMs, toMs, rule}) =>
			fromMs <= untilMs && toMs + (rule.leadMs ?? 0) >= onset.atMs - NEAR_MS,
	);
	const known = {...given, all};
	return all
		.map(suspicion =>
			weighedBy(suspicion, [
				...[orderFit, nearnessFit, stillInEffect, placeFit, spreadFit, complaintFit, mtuFit].map(
					judge => judge(suspicion, known),
				),
				tunnelFit(suspicion, onset, given),
				...(suspicion.cause === 'port-down' ? fitsOfPort(suspicion, known) : []),
			]),
		)
		.filter(({score}) => score > 0)
		.sort((a, b) => b.score - a.score);
}

/** Rates the order of events: a cause comes before its effect, though it may be logged later. */
function orderFit({fromMs, toMs, rule, node}: Suspicion, {onset, loss, log}: Case): Fit {
	if (loss.isFailedReturn) {
		return toMs >= loss.fromMs - SLACK_MS ? FITS : NEVER;
	}
	const {atMs, breakMs, suspects} = onset;
	// What ends corosync or the node does so at once, whatever symptoms came before.
	const isCut = (suspects.get(node)?.join() ?? 'cut') === 'cut';
	const lastMs = isCut ? Math.min(atMs, breakMs + log.detectionMs / 2) : atMs;
	if (fromMs > lastMs + SLACK_MS + (rule.lateMs ?? 0)) {
		return NEVER;
	}
	return fromMs > breakMs + SLACK_MS ? LOGGED_AFTER_SYMPTOM : FITS;
}

/** Rates how soon the loss followed. It should come within corosync's timeouts, or the watchdog's. */
function nearnessFit({fromMs, toMs, rule, node}: Suspicion, {onset, loss, log}: Case): Fit {
	const {atMs, breakMs, symptoms, suspects} = onset;
	const reachMs = log.detectionMs + SLACK_MS + (rule.leadMs ?? 0);
	const isReset = suspects.get(node)?.[0] === 'reset';
	const dueMs = isReset ? Math.min(breakMs, atMs - WATCHDOG_RESET_MS.usual) : breakMs;
	if (loss.isFailedReturn || fromMs >= dueMs - reachMs) {
		return FITS;
	}
	const sinceMs = (symptoms[0] ?? {atMs: breakMs}).atMs - reachMs;
	if (toMs < dueMs - reachMs) {
		return toMs >= sinceMs ? OVER_BEFORE_BREAK : OVER_LONG_BEFORE;
	}
	// A state that is logged over and over can still be at work; a port that has long been down cannot.
	return rule.until === undefined || fromMs >= sinceMs ? REPEATED_SINCE_LONG : LIVED_WITH;
}

/** Rates whether a slow fault was still in effect. It does no harm once the power is back or the node has rebooted. */
function stillInEffect({node, cause, toMs, rule}: Suspicion, {onset, loss, log}: Case): Fit {
	if (loss.isFailedReturn || rule.outlastsBoot === true) {
		return FITS;
	}
	const untilMs = onset.breakMs - log.detectionMs;
	const hasLogged = loggedBy(log, node);
	if (hasLogged('boot', toMs + SLACK_MS, untilMs)) {
		return STOPS.has(cause) ? NEVER : bootedSince(node);
	}
	if (STOPS.has(cause) && hasLogged('daemon-started', toMs + 1, onset.breakMs - 1)) {
		return NEVER;
	}
	// A shutdown that the UPS has begun goes on when the power returns.
	return cause === 'power-out' && toMs < untilMs && !hasLogged('shutdown', toMs - NEAR_MS, toMs)
		? POWER_WAS_BACK
		: FITS;
}

/** The causes that are orderly stops. Stops of other nodes are listed as planned. */
export const STOPS: ReadonlySet<LoggedCause | null> = new Set([
	'shutdown',
	'daemon-stopped',
	'peer-stopped',
]);

function placeFit({rule, node, cause}: Suspicion, {onset: {suspects}, log}: Case): Fit {
	const lossKinds = rule.isAnywhere === true ? [...suspects.values()].flat() : suspects.get(node);
	if (lossKinds === undefined && STOPS.has(cause)) {
		return NEVER;
	}
	if (lossKinds === undefined) {
		return log.members.some(({name}) => name === node) ? nodeNotLost(node) : notAMember(node);
	}
	return intersects(lossKinds, rule.explains) ? FITS : OTHER_KIND_OF_LOSS;
}

/** Rates whether a fault on a node that kept running explains which nodes lost contact. */
function spreadFit(suspicion: Suspicion, {onset: {suspects, reach}, all}: Case): Fit {
	const {rule, node} = suspicion;
	if (rule.isAnywhere === true || suspects.get(node)?.join() !== 'cut') {
		return FITS;
	}
	if (reach?.kind === 'one-node' && reach.node !== node) {
		return otherNodeLost(reach.node, node);
	}
	if (reach?.kind === 'everybody') {
		return sharedFit(suspicion, all);
	}
	// If two nodes lost each other and one of them stopped or died, that explains both losses.
	const hasFallen = [...suspects].some(([, other]) => !other.includes('cut'));
	return hasFallen ? OTHER_NODE_FELL : FITS;
}

/**
 * Discounts a complaint about the MTU if small packets were lost too.
 * A small MTU takes no link down, and kronosnet's probes also fail when the link does.
 */
function mtuFit({cause, detail, fromMs}: Suspicion, {onset: {symptoms, breakMs}}: Case): Fit {
	const down = symptoms.find(({kind, atMs}) => kind === 'link-down' && atMs <= breakMs + SLACK_MS);
	if (cause !== 'mtu-differs' || symptoms.length === 0) {
		return FITS;
	}
	const isEffect =
		detail === 'probe'
			? down !== undefined || !looksLikeSmallMtu(symptoms.filter(({kind}) => kind !== 'link-down'))
			: detail === 'shrunk' && down !== undefined && down.atMs < fromMs - SLACK_MS;
	return isEffect ? SMALL_PACKETS_LOST : FITS;
}

const NODE_NOT_RUNNING: ReadonlySet<LoggedCause> = new Set([
	'machine-gone',
	'panic',
	'stall',
	'lockup',
]);

/** Any node may log these for minutes around a loss, so their time alone says little. */
const COMPLAINTS: ReadonlySet<LoggedCause> = new Set([
	'tunnel-down',
	'mtu-differs',
	'key-differs',
	'packets-rejected',
]);

/** Discounts a complaint about the network if a lost node had stopped running, or was back before the complaint. */
function complaintFit(
	{cause, fromMs}: Suspicion,
	{onset: {breakMs, suspects}, loss, log, all}: Case,
): Fit {
	if (!COMPLAINTS.has(cause) || loss.isFailedReturn) {
		return FITS;
	}
	if (loss.isBack && fromMs > loss.toMs) {
		return wasBackByThen(loss.node);
	}
	const silent = all.find(
		other =>
			NODE_NOT_RUNNING.has(other.cause) &&
			other.rule.weight > INFERRED_WEIGHTS.bootedMaybeReset &&
			suspects.has(other.node) &&
			Math.abs(other.fromMs - breakMs) <= log.detectionMs,
	);
	return silent === undefined ? FITS : hadStoppedRunning(silent.node);
}

const fitsOfPort = (port: Suspicion, {log, all, loss, onset}: Case): readonly Fit[] => [
	...portFits(port, {log, all, symptoms: onset.symptoms, reach: onset.reach}),
	loss.isFailedReturn ? FITS : recoveryFit(port, {loss, log, breakMs: onset.breakMs}),
];
