/** The logs do not say which ports carry corosync: a port that went down is judged by how corosync reacted. */
import type {Absence} from '../timeline/absences.ts';
import {FITS, SLACK_MS} from './fit.ts';
import type {Observation} from '../reading/observation.types.ts';
import type {BreakExtent} from '../timeline/break-extent.ts';
import {type ClusterLog, loggedBy, bootCovering, linesBy} from '../reading/cluster-log.ts';
import type {Suspicion} from './suspicion.types.ts';
import {itemsBetween} from '../reading/time-search.ts';
import {
	BOND_FAILED_OVER,
	type Fit,
	linksKeptAWhile,
	linksLostBefore,
	lossOutlastedPort,
	onlyPairLost,
	portIgnoredBefore,
	recoveredWhilePortDown,
	severalLinksOnePort,
	upInTime,
} from './factors.ts';
import {isKind} from '../reading/lines.ts';

export type PortContext = {
	readonly log: ClusterLog;
	/** What corosync noticed, in the order of time. */
	readonly symptoms: readonly Observation[];
	readonly reach: BreakExtent | null;
	/** Suspicions that are near in time. */
	readonly all: readonly Suspicion[];
};

/** Rates a port by its timing, and by whether corosync runs over it. The doubts about the latter overlap, so only the strongest counts. */
export const portFits = (port: Suspicion, around: PortContext): readonly Fit[] => [
	promptness(port, around),
	[carriesRing, explainsLinks, explainsReach]
		.map(judge => judge(port, around))
		.reduce((worst, fit) => (fit[0] < worst[0] ? fit : worst)),
];

function carriesRing(port: Suspicion, {log, all}: PortContext): Fit {
	const {cause, node, what} = port;
	const nodeSuspicions = all.filter(other => other.cause === cause && other.node === node);
	if (hasFailedOver(port, nodeSuspicions, log)) {
		return BOND_FAILED_OVER;
	}
	const isIgnored = (other: Suspicion): boolean =>
		other.what === what &&
		other.toMs - other.fromMs >= KNET_TIMEOUT_MS &&
		itemsBetween(log.ofKind('link-down'), other.fromMs - SLACK_MS, other.fromMs + log.detectionMs)
			.length === 0;
	const isWatched = log.ofKind('link-down').length > 0;
	return isWatched && nodeSuspicions.some(other => other !== port && isIgnored(other))
		? portIgnoredBefore(what)
		: FITS;
}

/** A bond reports within this time that it has no port left. */
const BOND_DOWN_MS = 5000;

/** Whether the port's bond failed over to another port. */
export const hasFailedOver = (
	{node, fromMs}: Suspicion,
	faults: readonly Suspicion[],
	log: ClusterLog,
): boolean =>
	loggedBy(log, node)('bond-failover', fromMs - STAMP_MS, fromMs + SLACK_MS) &&
	!faults.some(
		fault =>
			fault.node === node &&
			fault.what.startsWith('bond') &&
			Math.abs(fault.fromMs - fromMs) <= BOND_DOWN_MS,
	);

/** The time that kronosnet needs to notice a lost link, with the default token timeout. */
const KNET_TIMEOUT_MS = 3000;
/** The resolution of the timestamps, which have whole seconds. */
const STAMP_MS = 1000;

/** Rates how soon corosync lost a link after the port went down. The kernel reports a port at once, and kronosnet gives up within the token timeout. */
function promptness({what, fromMs, toMs}: Suspicion, {log, symptoms}: PortContext): Fit {
	if (!log.isTimed) {
		return FITS;
	}
	const {tokenMs} = log;
	const noticed = itemsBetween(symptoms, fromMs - tokenMs, fromMs + 2 * log.detectionMs).find(
		isKind('link-down'),
	);

	if (noticed === undefined) {
		const isEarlier = symptoms.some(({kind, atMs}) => kind === 'link-down' && atMs < fromMs);
		return isEarlier ? linksLostBefore(what, 'long') : FITS;
	}
	if (noticed.atMs < fromMs) {
		return linksLostBefore(what, noticed.atMs < fromMs - STAMP_MS ? 'seconds' : 'just');
	}
	if (noticed.atMs > toMs + STAMP_MS) {
		return upInTime(what);
	}
	return noticed.atMs > fromMs + tokenMs + STAMP_MS ? linksKeptAWhile(what) : FITS;
}

/** Discounts a single port if corosync lost several links. Its links may share a port, but mostly do not. */
function explainsLinks({cause, node, what, fromMs}: Suspicion, {log, all}: PortContext): Fit {
	const links = linesBy(log, node)('link-down', fromMs - SLACK_MS, fromMs + log.detectionMs).map(
		({link}) => link,
	);
	const isOnlyPort = all.every(
		other =>
			other.cause !== cause || other.node !== node || other.what === what || other.toMs < fromMs,
	);
	return new Set(links).size > 1 && isOnlyPort && !what.startsWith('bond')
		? severalLinksOnePort(what)
		: FITS;
}

/** Discounts a port if only two nodes lost each other. A lost port takes down the links to all peers, except in a full mesh. */
const explainsReach = ({node}: Suspicion, {reach}: PortContext): Fit =>
	reach?.kind === 'pair' ? onlyPairLost(reach.nodes.includes(node)) : FITS;

/** A switch port with classic spanning tree forwards this long after its link is up. */
const SPANNING_TREE_MS = 50_000;

/** Rates a port by whether the cluster recovered when the port came back. */
export function recoveryFit(
	{node, what, fromMs, toMs}: Suspicion,
	{
		loss,
		log,
		breakMs,
	}: {readonly loss: Absence; readonly log: ClusterLog; readonly breakMs: number},
): Fit {
	if (toMs < breakMs - SLACK_MS) {
		return upInTime(what);
	}
	const boot = bootCovering(log, node, [fromMs, fromMs]);
	const loggedMs = boot?.toMs ?? toMs;
	const backMs = Math.min(loss.toMs, loggedMs);
	if (backMs > toMs + 2 * log.detectionMs) {
		return lossOutlastedPort(what, backMs > toMs + log.detectionMs + SPANNING_TREE_MS);
	}
	return loss.isBack && Math.min(toMs, loggedMs) > loss.toMs + 10_000
		? recoveredWhilePortDown(what)
		: FITS;
}
