/** Decides whether a stall of the host can explain a missed expectation. A short one only delays what the cluster does. */
import {sum} from 'es-toolkit/math';
import {stallOf} from '../../../engines/interface/busyness.ts';
import type {HistoryEvent} from '../../../engines/interface/history.types.ts';
import type {ScenarioRun} from '../../../engines/interface/run.types.ts';
import type {JudgedClaim} from '../../expectations/answer.types.ts';
import {limitOf} from '../../expectations/claim-rows.ts';
import type {Network} from '../../../model/network/network.types.ts';

/** From this length on, a stall may run a daemon into a timeout, and then explains anything. VRRP's three adverts are the shortest of those. */
const TIMEOUT_MS = 3000;

/** The lab notes only its longest stall, so a run may have been delayed by so many times as much. It is a guess. */
const STALLS_PER_NOTE = 3;

/** Describes the stall that may have caused the miss, or returns `null` if each was too short or came too late. */
export function findExplainingStall(
	network: Network,
	run: ScenarioRun,
	claim: JudgedClaim,
): string | null {
	const untilMs = Math.max(claim.mark?.atMs ?? Infinity, claim.failedAtMs ?? 0);
	// Only corosync's notes have the time of their stall.
	const events = run.events.filter(
		event => !isOfCorosync(event) || event.atMs - stallMsOf(event) <= untilMs,
	);
	// kronosnet declares a link down after half a token timeout.
	const linkTimeoutMs = (network.cluster?.totem.effectiveTokenMs ?? Infinity) / 2;
	const hostTimeoutMs =
		claim.asked.kind === 'memberships' ? Math.min(linkTimeoutMs, TIMEOUT_MS) : TIMEOUT_MS;
	const isShort = (event: HistoryEvent): boolean =>
		stallMsOf(event) < (isOfCorosync(event) ? linkTimeoutMs : hostTimeoutMs);
	const isTooShort = missedByMs(claim) > STALLS_PER_NOTE * sum(events.map(stallMsOf));
	const left = events.flatMap(event =>
		isTooShort && isShort(event) ? withoutStall(event) : event,
	);
	return stallOf(network, {evidence: run.evidence, events: left});
}

const isOfCorosync = (event: HistoryEvent): boolean =>
	event.kind === 'note' && event.topic === 'scheduler-stall';

const stallMsOf = (event: HistoryEvent): number =>
	event.kind === 'note' ? Number(event.values['stallMs'] ?? 0) : 0;

function withoutStall(event: HistoryEvent): readonly HistoryEvent[] {
	if (isOfCorosync(event)) {
		return [];
	}
	return [event.kind === 'note' ? {...event, values: {...event.values, stallMs: 0}} : event];
}

/** The least time by which a claim missed its limit, or 0 if that is not known. It is infinite for resets and memberships, which no short delay causes. */
function missedByMs({asked, expectation, measured, watchedMs, hasHeld}: JudgedClaim): number {
	if (asked.kind === 'reset' || asked.kind === 'memberships') {
		return Infinity;
	}
	const limitMs = hasHeld === true ? null : limitOf(asked, expectation);
	return limitMs === null ? 0 : (measured ?? watchedMs ?? limitMs) - limitMs;
}
