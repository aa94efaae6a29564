/** Compares what a failure costs one subject with what the earlier design's failures cost it. */
import {minBy} from 'es-toolkit/array';
import {rootOf, type RootCause} from '../../outcome/causes.ts';
import {dataLostMsOf, isRestart, topicOf} from '../../outcome/disruptions.ts';
import {fateOf, isPauseUnknown} from '../../outcome/fates.ts';
import type {Disruption} from '../../outcome/outcome.types.ts';
import type {Row} from '../../outcome/row.schema.ts';
import {isForbidden} from '../../outcome/rows.ts';
import {isNoticed, recoversByItself, severityOf, staysDown} from '../../outcome/severity.ts';
import {partName} from '../../outcome/words/failure-names.ts';
import {STATUS_RANKS} from '../checks/_costs.ts';
import {
	compareHit,
	type Difference,
	findWorst,
	type Hit,
	listCompared,
	compareDisruptions,
} from './outcomes.ts';
import {type Pairing, wasStoredWithout} from './pairing.ts';

export type Earlier = Pick<Row, 'outcome' | 'evidence'>;

type Question = {
	readonly row: Row;
	readonly pairing: Pairing;
	/** The failure may cost as much as any of these. */
	readonly earlier: readonly Earlier[];
	/** Whether the cost may have come over from another part of the same kind, even if the subject has not moved. */
	readonly mayShift: boolean;
};

/**
 * Lists how a subject is worse off. If vm1 has moved from pve1 to pve2, the failure of pve2 may cost it as much as that of pve1 did. A subject that the
 * earlier design could not have is not compared.
 */
export function compareSubject(hit: Hit, question: Question): readonly Difference[] {
	const {row, pairing, earlier, mayShift} = question;
	if (isNewGuest(hit, pairing)) {
		return compareNewGuest(hit, earlier);
	}
	const compare = (rows: readonly Earlier[]) =>
		rows.map(other => compareWith(other, hit, question));
	const own = isKnownSubject(hit, pairing) ? compare(earlier) : [[]];
	if (own.some(({length}) => length === 0) || onlyChangedVictim(hit, question)) {
		return [];
	}
	const hasShifted = hasMoved(hit, pairing) || (mayShift && earlier.length > 0);
	const shed = hasShifted ? listShed(hit, row, pairing) : [];
	return minBy([...compare(shed), ...own], ({length}) => length) ?? [];
}

export const guestOf = ({now, subject}: Hit, {guests}: Pairing) =>
	now.subject === 'guest' ? guests.get(subject) : undefined;

export function isNewGuest(hit: Hit, pairing: Pairing): boolean {
	const guest = guestOf(hit, pairing);
	return guest !== undefined && guest.old === undefined;
}

export function hasMoved(hit: Hit, pairing: Pairing): boolean {
	const {old, now} = guestOf(hit, pairing) ?? {};
	return !!old && !!now && (pairing.names.get(now.server) ?? now.server) !== old.server;
}

function isKnownSubject(hit: Hit, pairing: Pairing): boolean {
	const {topic} = hit;
	const {subjects} = pairing.before;
	if (topic === 'storage' || topic === 'addresses' || topic === 'guests') {
		return subjects[topic].length > 0;
	}
	const {isReached = subjects.guests.some(guest => guest.isReached)} =
		guestOf(hit, pairing)?.old ?? {};
	return topic === 'quorum' ? subjects.quorum !== 'none' : isReached;
}

/** A renamed store or address, and a guest of a result that only counted them, is held against the worst of its topic. */
function findEarlier({outcome}: Earlier, hit: Hit, pairing: Pairing): Disruption | undefined {
	const {topic, subject} = hit;
	const isSame =
		(topic === 'storage' || topic === 'addresses') &&
		pairing.before.subjects[topic].includes(subject);
	return findWorst(outcome, topic, isSame ? subject : guestOf(hit, pairing)?.old?.name);
}

/** Lists the earlier failures of the same kind that cost the subject more than they do now, or whose part is gone. */
const listShed = (hit: Hit, row: Row, pairing: Pairing): readonly Row[] =>
	(pairing.kinds.get(partName(row)) ?? []).filter(other => {
		const was = findEarlier(other, hit, pairing);
		const later = was && pairing.laterRows.get(other);
		const left = later && findWorst(later.outcome, hit.topic, hit.subject);
		return was !== undefined && compareDisruptions(left, was).length > 0;
	});

function compareWith(other: Earlier, hit: Hit, {row, pairing}: Question): readonly Difference[] {
	const old = findEarlier(other, hit, pairing);
	const guest = guestOf(hit, pairing);
	const hadCopy = hit.topic === 'guests' && guest?.old?.disks !== 'local';
	const losesCopy = hadCopy && guest?.now.disks === 'local';
	const isComparable = {
		state: true,
		data: hadCopy && hasKnownData(old, hit, pairing),
		outage: isTimedAlike(old, hit.now, {other, row}) && !isNewKnowledge(old, hit.now, pairing),
	};
	const rises = compareHit(old, hit).filter(
		({measure}) => isComparable[measure as keyof typeof isComparable],
	);
	if (losesCopy) {
		return [...rises, {...hit, old, measure: 'data', amount: Infinity, was: 0}];
	}
	return rises.length === 0 && guest && isNewViolation(old, hit.now) ? [violationOf(hit)] : rises;
}

const isNewViolation = (old: Disruption | undefined, now: Disruption): boolean =>
	isForbidden(now) && (!old || (!isForbidden(old) && severityOf(now) >= severityOf(old)));

const violationOf = (hit: Hit): Difference => ({
	...hit,
	old: undefined,
	measure: 'status',
	amount: STATUS_RANKS.violated,
	was: 0,
});

/** A replica that could not be started lost no data, and one that starts now is no worse for it. */
function hasKnownData(old: Disruption | undefined, hit: Hit, pairing: Pairing): boolean {
	const {disks = 'replicated'} = guestOf(hit, pairing)?.old ?? {};
	const wasNotStarted =
		disks === 'replicated' && !!old && staysDown(old) && dataLostMsOf(old) === 0;
	return !wasNotStarted && !wasStoredWithout(pairing.before, 'stalls');
}

/** A forecast knows no failover pauses. */
const isTimedAlike = (
	old: Disruption | undefined,
	now: Disruption,
	{other, row}: {readonly other: Earlier; readonly row: Row},
): boolean =>
	((old ?? other).evidence === now.evidence || other.evidence === row.evidence) &&
	!isPauseUnknown(other);

/** A migrated result may lack all times. None says when users lose a running guest for a while, unless the design names them. */
const isNewKnowledge = (old: Disruption | undefined, now: Disruption, {before}: Pairing): boolean =>
	wasStoredWithout(before, 'stalls') ||
	(!!before.migrated && now.state === 'unreachable' && old?.state !== now.state && !isRestart(now));

/** What a guest's own settings bring about, so that it shares no other guest's flaw by it. */
const OWN_CAUSES: readonly RootCause[] = [
	'pinned',
	'not-restarted',
	'memory',
	'group-lost',
	'affinity',
	'disk-access',
];

/** A new guest counts only where the requirements do not allow its loss, and it does not merely share a known flaw of the cluster. */
function compareNewGuest(hit: Hit, earlier: readonly Earlier[]): readonly Difference[] {
	const {cause} = hit.now;
	const isShared =
		!OWN_CAUSES.includes(rootOf(cause)) &&
		earlier.some(({outcome}) =>
			outcome.disruptions.some(other => isForbidden(other) && other.cause.kind === cause.kind),
		);
	const costs = compareHit(undefined, hit);
	return !isForbidden(hit.now) || isShared ? [] : costs.length > 0 ? costs : [violationOf(hit)];
}

/**
 * Whether a run shows the same harm as before, but to another guest. Timing decides which node is reset, and a row that is derived from
 * an identical part knows only roughly whose guests pause. This never applies to a guest that the failure stopped before too.
 */
function onlyChangedVictim(hit: Hit, {row, pairing, earlier: [same]}: Question): boolean {
	const {topic, now} = hit;
	const old = same && findEarlier(same, hit, pairing);
	if (!same || now.subject !== 'guest' || now.evidence === 'static' || !isPause(old)) {
		return false;
	}
	// Whether its harm has passed on to this guest: it newly pauses as others did, or it stops while one of those no longer does.
	const hasPassedOn = (other: Disruption): boolean =>
		isPause(now)
			? !(old && isNoticed(old)) && recoversByItself(other)
			: other.ids.some(name => isPause(findWorst(row.outcome, topic, name)));
	return listCompared(same.outcome).some(
		other =>
			[topic, 'guests'].includes(topicOf(other)) &&
			other.evidence !== 'static' &&
			hasPassedOn(other) &&
			compareDisruptions(other, now).every(({measure}) => measure === 'data'),
	);
}

/** Whether a guest at most waits, and goes on by itself. */
const isPause = (entry: Disruption | undefined): boolean => !entry || fateOf(entry) === 'paused';
