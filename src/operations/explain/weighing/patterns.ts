/** Infers a network fault from the pattern of losses, when no line names a cause. */
import {groupsOf} from '../../../core/group-by.ts';
import {maxOf} from '../../../core/lists.ts';
import type {Pattern} from '../explanation.types.ts';
import {SLACK_MS} from './fit.ts';
import type {Observation} from '../reading/observation.types.ts';
import type {Onset} from '../timeline/onset.ts';
import {type ClusterLog, bootsOf, lastLineMs, linesBy, loggedBy} from '../reading/cluster-log.ts';
import {RETRANSMITS_MIN, countRetransmits} from '../timeline/retransmits.ts';
import {itemsBetween} from '../reading/time-search.ts';
import {earliestMs, hasKind, isKind, onlyKind} from '../reading/lines.ts';
import type {BreakExtent} from '../timeline/break-extent.ts';

/** Returns how often one link went down again after it had come back. */
function relapsesIn(observations: readonly Observation[]): number {
	const changes = onlyKind(observations, 'link-down', 'link-up');
	const links = groupsOf(changes, ({node, nodes, link}) => [node, nodes, link].join());
	const downs = links.map(
		linkLines =>
			linkLines.filter(
				({kind}, index) => kind === 'link-down' && linkLines[index - 1]?.kind !== kind,
			).length,
	);
	return maxOf(downs, 1) - 1;
}

function isLossy({symptoms, atMs, breakMs}: Onset, {between}: ClusterLog): boolean {
	const span = {fromMs: breakMs - 30_000, toMs: atMs + 30_000};
	const around = between(Math.min(span.fromMs, symptoms[0]?.atMs ?? atMs), span.toMs);
	const retransmits = countRetransmits(around, span);
	// Two clean cuts in a row also take a link down twice. Between them the node rejoins, and no message has to be sent again.
	const lastDownMs = around.findLast(isKind('link-down'))?.atMs ?? atMs;
	const wasClean =
		retransmits === 0 &&
		around.some(({joined = [], atMs: joinMs}) => joined.length > 0 && joinMs <= lastDownMs);
	return (
		retransmits >= RETRANSMITS_MIN ||
		relapsesIn(around) >= (wasClean ? 2 : 1) ||
		hasKind(symptoms, 'messages-lost')
	);
}

/** Whether only one link failed: no node was lost, the token kept circulating, and the log is long enough to show a second link failing. */
function isOfOneLink({suspects, symptoms}: Onset, log: ClusterLog): boolean {
	const [first] = symptoms;
	if (first === undefined || suspects.size > 0) {
		return false;
	}
	const {node, atMs, link} = first;
	// The token may be late while kronosnet changes over to another link.
	const hasChangedOver = linesBy(log, node)('link-chosen', atMs - SLACK_MS, atMs + SLACK_MS).some(
		line => line.link !== link,
	);
	const isAlone = symptoms
		.filter(({kind}) => kind !== 'token-late' || !hasChangedOver)
		.every(
			line => (line.kind === 'link-down' || line.kind === 'ring-faulty') && line.link === link,
		);
	const wasLast = linesBy(log, node)('no-links', -Infinity, atMs + SLACK_MS).some(
		({lastMs}) => lastMs >= atMs,
	);

	const goesOn = (ms: number): boolean => lastLineMs(log, node) >= atMs + ms;
	const {tokenMs} = log;
	const isBack = loggedBy(log, node)('link-up', atMs, atMs + tokenMs);
	// If the only link stays down, the token is lost, unless the peer had left before the log begins.
	const staysDown = goesOn(tokenMs) && !isBack && earliestMs(bootsOf(log, node)) <= atMs - tokenMs;
	const hasAnother = log.linkCount > 1 || first.kind === 'ring-faulty' || staysDown;
	return isAlone && !wasLast && hasAnother && (isBack || goesOn(SLACK_MS));
}

export function inferLossPattern(onset: Onset, log: ClusterLog): Pattern | null {
	const {reach, suspects, symptoms} = onset;
	if (isOfOneLink(onset, log)) {
		return 'one-link';
	}
	if (isLossy(onset, log)) {
		return 'packet-loss';
	}
	if (reach?.kind === 'one-node') {
		const ranOn =
			suspects.get(reach.node)?.join() === 'cut' ||
			symptoms.some(
				({node, kind, atMs}) =>
					node === reach.node && kind === 'link-down' && atMs <= onset.atMs + log.detectionMs,
			);
		return ranOn && !mayHavePaused(reach.node, onset, log) ? 'node-network' : null;
	}
	return isPairApart(onset, log) ? 'partition' : patternOf(reach);
}

/** Whether both nodes of a two-node cluster were running when they lost each other. */
const isPairApart = ({suspects, symptoms}: Onset, {members}: ClusterLog): boolean =>
	members.length === 2 &&
	suspects.size > 0 &&
	members.every(({name}) =>
		symptoms.some(({node, kind}) => node === name && kind === 'token-lost'),
	);

/** Whether the node may only have paused: its links timed out and were back at once. corosync logs no pause below 80 % of its token timeout. */
function mayHavePaused(node: string, {suspects, symptoms}: Onset, log: ClusterLog): boolean {
	const down = symptoms.find(line => line.node === node && line.kind === 'link-down');
	return (
		suspects.size === 0 &&
		down !== undefined &&
		itemsBetween(log.ofKind('link-up'), down.atMs, down.atMs + log.tokenMs).length > 0
	);
}

const PATTERNS: Partial<Record<BreakExtent['kind'], Pattern>> = {
	everybody: 'shared-network',
	pair: 'partition',
	sides: 'partition',
	'one-way': 'partition',
};

const patternOf = (reach: BreakExtent | null): Pattern | null =>
	reach && (PATTERNS[reach.kind] ?? null);
