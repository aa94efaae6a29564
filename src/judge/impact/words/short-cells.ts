/** Chooses the forms for the cells of the short table: what failures do to quorum and to the workload. */
import {maxOf} from '../../../core/lists.ts';
import {type CombinedEffect, combineEffects, type GuestCount} from '../combined-effect.ts';
import {damagesData, findCell, isQuorumLoss, losesQuorum, severityOf} from '../consequence.ts';
import type {Row} from '../consequence.types.ts';
import {isWithoutHa, mayPause, readEffect} from '../effect.ts';
import type {FailureEffect, ServiceEffect} from '../effect.types.ts';
import {CAUSES, type ShownCause} from './form-values.ts';
import {type Count, FORMS, type FormText} from './forms.ts';

/** A cell lists its statements in order of harm. */
export type ShortCell = readonly FormText[];

/** What the table's last column is about: the guests, or in a design without any, its storage or its shared addresses. */
export type EffectColumn = {
	readonly aspect: (typeof TITLES)[number][0];
	readonly title: string;
	readonly guests: number;
};

const TITLES = [
	['guests', 'Guests'],
	['storage', 'Storage'],
	['addresses', 'Shared address'],
] as const;

export function chooseEffectColumn([first]: readonly Row[], guests: number): EffectColumn | null {
	const found = TITLES.find(([aspect]) => first && findCell(first, aspect));
	return found === undefined ? null : {aspect: found[0], title: found[1], guests};
}

export function quorumCell(rows: readonly Row[]): ShortCell {
	const lost = rows
		.flatMap(row => readEffect(row).quorum ?? [])
		.filter(({state}) => state !== 'holds');
	if (lost.length === 0) {
		const caveats = listCaveats(rows, 'quorum');
		return caveats.length === 0 ? [FORMS.quorum('holds')] : caveats;
	}
	if (lost.some(({state}) => state === 'split')) {
		return [FORMS.quorum('split')];
	}
	if (lost.every(({state}) => state === 'awaits-fence')) {
		return [FORMS.quorum('awaits-fence')];
	}
	return [FORMS.quorum(lost.some(({resetsNodes}) => resetsNodes) ? 'reset' : 'lost')];
}

/** Lists what checks know of these failures beyond their effect. A row stores the text that its form has written. */
function listCaveats(rows: readonly Row[], about: 'quorum' | 'workload'): ShortCell {
	const cells = rows
		.flatMap(row => row.cells)
		.filter(cell => isQuorumLoss(cell) === (about === 'quorum'));
	return [...new Set(cells.flatMap(({caveat}) => caveat ?? []))].map(text => FORMS.quoted({text}));
}

/** A caveat takes the place of `keep running`, and follows any other effect. */
export function workloadCell(rows: readonly Row[], column: EffectColumn): ShortCell {
	const combined = combineEffects(rows, column.guests);
	const caveats = listCaveats(rows, 'workload');
	const isReplaced = caveats.length > 0 && !combined.effects.some(hitsWorkload);
	return [...(isReplaced ? [] : listEffects(rows, combined, column)), ...caveats];
}

const hitsWorkload = ({guests, usersOutage, storage, addresses}: FailureEffect): boolean =>
	[...Object.values(guests), usersOutage].some(group => group !== null) ||
	[storage, addresses].some(service => service !== null && service.state !== 'up');

/** The cause stands with the first statement, which is the gravest. */
function listEffects(
	rows: readonly Row[],
	combined: CombinedEffect,
	{aspect, guests: total}: EffectColumn,
): ShortCell {
	const worst = rows.reduce((a, b) => (severityOf(b) > severityOf(a) ? b : a));
	const isDamaged = damagesData(worst);
	if (worst.status === 'unclear' && !isDamaged) {
		return [FORMS.effect('unclear')];
	}
	const cause = findShownCause(worst);
	const laterCause = isDamaged ? undefined : cause;
	const effects = [
		...(isDamaged ? [FORMS.dataAtRisk({cause})] : []),
		...(aspect === 'guests'
			? listGuestEffects(rows, combined, {total, cause: laterCause})
			: listServiceStop(combined, aspect, laterCause)),
	];
	return effects.length > 0 ? effects : listBriefEffects(combined, aspect, cause);
}

export function findShownCause(row: Row): ShownCause | undefined {
	const {cause, lacksReporters, losesLeases, resumesByHand} = row;
	if (resumesByHand === true || losesLeases === true) {
		return resumesByHand === true ? 'by-hand' : 'leases';
	}
	if (cause === 'copies' && lacksReporters === true) {
		return 'reporters';
	}
	if (cause === 'pinned') {
		return findWhyPinned(readEffect(row));
	}
	return cause !== 'not-restarted' && isShownCause(cause) ? cause : findStopCause(row);
}

/** Lost quorum explains itself. Results before 0.12.0 have no `stopCause`. */
function findStopCause(row: Row): ShownCause | undefined {
	const older = isWithoutHa(row) ? 'not-restarted' : undefined;
	const reach = row.isForSomeUsers === true ? 'some-users' : undefined;
	return losesQuorum(row) ? undefined : (row.stopCause ?? reach ?? older);
}

const isShownCause = (cause: string | undefined): cause is ShownCause =>
	cause !== undefined && cause in CAUSES;

function findWhyPinned({guestsWithoutCopy, guests}: FailureEffect): ShownCause {
	if (guestsWithoutCopy === 0) {
		return 'pinned';
	}
	return guestsWithoutCopy < (guests.stopped?.count ?? 0) ? 'local-disk-or-pinned' : 'local-disk';
}

const stops = ({effects}: CombinedEffect, service: 'storage' | 'addresses'): boolean =>
	effects.some(effect => effect[service]?.state === 'down');

const listServiceStop = (
	combined: CombinedEffect,
	service: 'storage' | 'addresses',
	cause: ShownCause | undefined,
): ShortCell => (stops(combined, service) ? [FORMS.serviceStops({cause})] : []);

type Facts = {readonly total: number; readonly cause: ShownCause | undefined};

/** A line stands for several failures, so its count is exact only if each of them hits that many. */
const countInLine = ({most, isSame, isInEach}: GuestCount, total: number): Count => ({
	most,
	isSame: isSame && isInEach,
	total,
});

function listGuestEffects(rows: readonly Row[], combined: CombinedEffect, facts: Facts): ShortCell {
	if (rows.every(row => row.class === 'cold-start')) {
		return [FORMS.effect('no-start')];
	}
	const lasting = listLostGuests(combined, facts);
	const isTemporaryCause = lasting.length === 0 && ['slow', 'address'].includes(facts.cause ?? '');
	return [
		...lasting,
		...(lasting.length === 0 && stops(combined, 'storage') ? [FORMS.effect('storage-stops')] : []),
		...listInterruptions(combined, {...facts, cause: isTemporaryCause ? facts.cause : undefined}),
	];
}

function listLostGuests(
	{stopped, unreachable, lostToOwnUsers}: CombinedEffect,
	{total, cause}: Facts,
): ShortCell {
	const stop = cause === 'not-restarted' ? FORMS.stayDown : FORMS.stop;
	return [
		stopped && stop({count: countInLine(stopped, total), cause}),
		unreachable &&
			FORMS.unreachable({
				count: countInLine(unreachable, total),
				cause: stopped === null ? cause : undefined,
			}),
		lostToOwnUsers && FORMS.effect('own-users'),
	].filter(text => text !== null);
}

/** Where other guests are lost or restart, those that pause are not counted. */
function listInterruptions(
	{stopped, unreachable, restarted, paused, othersPause}: CombinedEffect,
	{total, cause}: Facts,
): ShortCell {
	const interrupted = restarted ?? ((stopped ?? unreachable) === null ? paused : null);
	return [
		interrupted &&
			FORMS.interrupted({...interrupted, count: countInLine(interrupted, total), cause}),
		othersPause && FORMS.othersPause(othersPause),
	].filter(text => text !== null);
}

/** The cell for failures after which everything goes on by itself, and no guest is interrupted. */
function listBriefEffects(
	{effects}: CombinedEffect,
	aspect: EffectColumn['aspect'],
	cause: ShownCause | undefined,
): ShortCell {
	const isOfGuests = aspect === 'guests';
	const services = effects.flatMap(
		(effect): ServiceEffect | [] => effect[isOfGuests ? 'storage' : aspect] ?? [],
	);
	const pauseMs = maxOf(
		[
			...services.map(({lastsMs}) => lastsMs ?? 0),
			...effects.map(({unnoticedPauseMs}) => unnoticedPauseMs),
		],
		0,
	);
	const [still, uncertain, verb] = BRIEF_EFFECTS[isOfGuests ? 'guests' : 'service'];
	const lastsMs = services.some(({isPauseUnknown}) => isPauseUnknown) ? null : pauseMs;
	const isUncertain = aspect !== 'addresses' && services.some(mayPause);
	return [
		...(cause === 'address' ? [FORMS.effect('address-fails')] : []),
		pauseMs >= 1000
			? FORMS.briefPause({verb, lastsMs})
			: FORMS.effect(isUncertain ? uncertain : still),
	];
}

const BRIEF_EFFECTS = {
	guests: ['running', 'may-pause', 'pause'],
	service: ['up', 'service-may-pause', 'pauses'],
} as const;
