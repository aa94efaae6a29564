/** Chooses the forms for the cells of the table: what failures do to quorum and to the workload. */
import {uniq} from 'es-toolkit/array';
import {groupBy} from '../../core/group-by.ts';
import {maxOf} from '../../core/lists.ts';
import {nameInId} from '../../model/network/failure-ids.ts';
import type {ShownCause} from './form-values.ts';
import {FORMS, type FormText} from './forms.ts';
import type {Count} from './guest-names.ts';
import {describePause} from './interruption.ts';
import {keepShownCauses, listRootCauses} from './shown-causes.ts';
import {HARM_MS} from '../../engines/readings/thresholds.ts';
import {evidenceOn} from '../blind-spots.ts';
import {about, idsOf, topicOf} from '../disruptions.ts';
import {
	countGuestsWith,
	fateOf,
	findInterruption,
	findLongest,
	type GuestFate,
	guestsWith,
	type Interruption,
	isPauseUnknown,
	listFates,
	toInterruption,
} from '../fates.ts';
import type {Disruption, Topic} from '../outcome.types.ts';
import {losesQuorum, quorumStateOf, resetsNodes} from '../quorum.ts';
import {briefCauseOf} from '../root-causes.ts';
import {longestPassingMs, stopsService, takesGuests} from '../rows.ts';
import type {Row, Subjects} from '../row.schema.ts';
import {damagesData, isNoticed, severityOf} from '../severity.ts';

/** A cell lists its statements in order of harm. */
export type ShortCell = readonly FormText[];

/** What the table's last column is about: the guests, or in a design without any, its storage or its shared addresses. */
export type EffectColumn = {
	readonly topic: 'guests' | 'storage' | 'addresses';
	readonly title: string;
	readonly guests: number;
	readonly stores: readonly string[];
	/** Chance picks the guests, so the cell names none. */
	readonly dependsOnChance?: boolean;
};

export function chooseEffectColumn(subjects: Subjects, guests: number): EffectColumn | null {
	const {storage: stores, addresses} = subjects;
	const found = (
		[
			['guests', 'Guests', guests + subjects.guests.length],
			['storage', 'Storage', stores.length],
			['addresses', 'Shared address', addresses.length],
		] as const
	).find(([, , count]) => count > 0);
	return found ? {topic: found[0], title: found[1], guests, stores} : null;
}

const disruptionsIn = (rows: readonly Row[]): readonly Disruption[] =>
	rows.flatMap(({outcome}) => outcome.disruptions);

export function quorumCell(rows: readonly Row[]): ShortCell {
	const states = rows.map(quorumStateOf).filter(state => state !== 'holds');
	if (states.includes('split')) {
		return [FORMS.quorum('split')];
	}
	if (states.length > 0) {
		const lost = rows.some(resetsNodes) ? 'reset' : 'lost';
		return [FORMS.quorum(states.includes('lost') ? lost : 'awaits-fence')];
	}
	const caveats = listCaveats(rows, ['quorum']);
	const ms = longestPassingMs(
		about(disruptionsIn(rows), 'quorum').filter(({state}) => state === 'without-quorum'),
	);
	const holds =
		ms > HARM_MS.noticed ? FORMS.briefly({verb: 'lost', lastsMs: ms}) : FORMS.quorum('holds');
	return caveats.length === 0 ? [holds] : caveats;
}

/** Lists what checks know of these failures beyond their outcome. A row stores the text that its form has written. */
const listCaveats = (rows: readonly Row[], topics: readonly Topic[]): ShortCell =>
	uniq(rows.flatMap(({caveats}) => topics.flatMap(topic => caveats?.[topic] ?? []))).map(text =>
		FORMS.quoted({text}),
	);

/** A caveat takes the place of `keep running`, and follows any other effect. */
export function workloadCell(rows: readonly Row[], column: EffectColumn): ShortCell {
	const caveats = listCaveats(rows, ['users', 'guests', 'storage', 'addresses']);
	const isHit = disruptionsIn(rows).some(entry => entry.subject !== 'cluster' && isNoticed(entry));
	return [
		...(caveats.length > 0 && !isHit ? [] : listEffects(rows, column)),
		...caveats,
		...listStoppedWork(rows).map(what => FORMS.effect(what)),
	];
}

/** A short cell has no room for stopped work beside guests that users lose, or lost quorum. */
const hasRoomForStops = (row: Row): boolean => !takesGuests(row) && !losesQuorum(row);

/** What a short cell says stops while the guests run on. */
export const listStoppedWork = (rows: readonly Row[]) => nameStops(rows.filter(hasRoomForStops));

/** What stops in a failure whose short cell has no room for it. It is not worth a word if all guests are down. */
export function listFurtherStops(row: Row, total: number): ShortCell {
	const isAllDown = countGuestsWith(row, 'stopped') === total && total > 0;
	return hasRoomForStops(row) || isAllDown ? [] : nameStops([row]).map(what => FORMS.effect(what));
}

function nameStops(rows: readonly Row[]) {
	const stops = rows.flatMap(row => row.stops ?? []);
	return [...groupBy(stops, ({what}) => what)].map(([what, group]) =>
		group.every(({isPartly}) => isPartly) ? (`some-${what}` as const) : what,
	);
}

function listEffects(rows: readonly Row[], column: EffectColumn): ShortCell {
	const {topic} = column;
	const worst = rows.reduce((a, b) => (severityOf(b) > severityOf(a) ? b : a));
	const isDamaged = damagesData(worst);
	if (worst.status === 'unclear' && !isDamaged) {
		return [FORMS.effect('unclear')];
	}
	const causes = listRootCauses(worst);
	const laterCauses = isDamaged ? [] : causes;
	const isStopped = topic !== 'guests' && rows.some(row => stopsService(row, topic));
	const effects = [
		...(isDamaged ? [FORMS.withCauses({what: 'data at risk', causes})] : []),
		...(topic === 'guests' ? listGuestEffects(rows, column, laterCauses) : []),
		...(isStopped ? [FORMS.withCauses({what: 'stops', causes: laterCauses})] : []),
	];
	return effects.length > 0 ? effects : listBriefEffects(rows, column, causes);
}

type Counting = Pick<EffectColumn, 'guests' | 'dependsOnChance'>;

/** A line stands for several failures, so its count is exact only if each of them hits that many. It is `null` if none hits any. */
function countFate(
	rows: readonly Row[],
	fate: GuestFate,
	{guests: total, dependsOnChance = false}: Counting,
): Count | null {
	const counts = rows.map(row => countGuestsWith(row, fate));
	const most = maxOf(counts, 0);
	const members = dependsOnChance ? [] : rows.flatMap(row => guestsWith(row, fate));
	const isSame = counts.every(count => count === most);
	const isOfOwnNode = rows.every(
		row =>
			row.part === 'node' &&
			guestsWith(row, fate).every(
				({cause}) => cause.kind === 'node-lost' && cause.node === nameInId(row),
			),
	);
	return most === 0
		? null
		: {most, isSame, isOfSome: counts.includes(0), isOfOwnNode, total, members};
}

function listGuestEffects(
	rows: readonly Row[],
	column: EffectColumn,
	rootCauses: readonly ShownCause[],
): ShortCell {
	if (rows.every(row => row.class === 'cold-start')) {
		return [FORMS.effect('no-start')];
	}
	const lost = listLostGuests(rows, column);
	const isStorageDown = lost.length === 0 && rows.some(row => stopsService(row, 'storage'));
	const causes = rootCauses.filter(
		cause => lost.length === 0 && (cause === 'slow' || cause === 'address'),
	);
	// Where other guests are lost or restart, those that pause are not counted.
	const isAnyLost = rows.some(row => countGuestsWith(row, 'stopped', 'unreachable') > 0);
	const fate = isAnyLost || findInterruption(rows, 'restarted') ? 'restarted' : 'paused';
	const [count, interruption] = [countFate(rows, fate, column), findInterruption(rows, fate)];
	const othersPause = findOthersPause(rows);
	const {dependsOnChance} = column;
	return [
		...lost.map(({text}) => text),
		isStorageDown ? FORMS.effect('storage-stops') : null,
		count && interruption && FORMS.interrupted({...interruption, count, causes, dependsOnChance}),
		othersPause && FORMS.othersPause(othersPause),
	].filter(text => text !== null);
}

/** How long the guests that keep running wait in the failures that stop or restart others. */
export const findOthersPause = (rows: readonly Row[]): Interruption | null =>
	findLongest(
		rows
			.filter(row => countGuestsWith(row, 'runs-twice', 'stopped', 'unreachable', 'restarted') > 0)
			.flatMap(row => {
				const lost = new Set(idsOf(listFates(row).filter(entry => fateOf(entry) !== 'paused')));
				const pauses = about(row.outcome.disruptions, 'guests').filter(
					entry => fateOf(entry) === 'paused' && entry.ids.some(id => !lost.has(id)),
				);
				return [...guestsWith(row, 'paused'), ...(isPauseUnknown(row) ? pauses : [])].map(entry =>
					toInterruption(entry, row),
				);
			}),
	);

/** Guests that these failures take from their users for good, with the statement that a cell makes of them. */
type LostGuests = {
	readonly outcome: 'stop' | 'stay down' | 'unreachable';
	readonly count: Count;
	readonly causes: readonly ShownCause[];
	readonly text: FormText;
};

/** Guests stay down with their node for these causes, and nothing tries to start them. */
const LEFT_DOWN: ReadonlySet<ShownCause> = new Set(['not-restarted', 'local-disk']);

/** The gravest group comes first. */
export function listLostGuests(rows: readonly Row[], counting: Counting): readonly LostGuests[] {
	return (['stopped', 'unreachable', 'own-users'] as const).flatMap(fate => {
		const count = countFate(rows, fate, counting);
		if (count === null) {
			return [];
		}
		const {dependsOnChance = false} = counting;
		const causes = keepShownCauses(
			rows.flatMap(row =>
				dependsOnChance ? [] : guestsWith(row, fate).map(entry => briefCauseOf(entry, row)),
			),
		);
		const isLeftDown = causes.length > 0 && causes.every(cause => LEFT_DOWN.has(cause));
		const outcome = fate === 'stopped' ? (isLeftDown ? 'stay down' : 'stop') : 'unreachable';
		const form = {stop: FORMS.stop, 'stay down': FORMS.stayDown, unreachable: FORMS.unreachable};
		return {outcome, count, causes, text: form[outcome]({count, causes, dependsOnChance})};
	});
}

/** The cell for failures after which everything goes on by itself, and no guest is interrupted. */
function listBriefEffects(
	rows: readonly Row[],
	{topic, stores}: EffectColumn,
	causes: readonly ShownCause[],
): ShortCell {
	const isOfGuests = topic === 'guests';
	const service = isOfGuests ? 'storage' : topic;
	const pauses = disruptionsIn(rows).filter(
		entry =>
			entry.subject === 'guest' || (topicOf(entry) === service && entry.state !== 'held-twice'),
	);
	const pauseMs = longestPassingMs(pauses);
	const states = pauses.map(({state}) => (state === 'unreachable' ? state : 'paused'));
	const verb = describePause(states, isOfGuests ? Infinity : 1);
	const [still, uncertain] = BRIEF_EFFECTS[isOfGuests ? 'guests' : 'service'];
	const isUntimed = service === 'storage' && rows.some(isPauseUnknown);
	const isUncertain = service === 'storage' && rows.some(row => mayPauseStorage(row, stores));
	return [
		...(causes.includes('address') ? [FORMS.effect('address-fails')] : []),
		pauseMs >= 1000
			? FORMS.briefly({verb, lastsMs: isUntimed ? null : pauseMs})
			: FORMS.effect(isUntimed || isUncertain ? uncertain : still),
	];
}

/**
 * Only a run shows that storage does not pause. But corosync's daemons reset at most their node, which cannot pause a SAN or a NAS, and those
 * of a QDevice take only its vote.
 */
function mayPauseStorage(row: Row, stores: readonly string[]): boolean {
	const takesOnlyVote = /^daemon:.*\/corosync-q/.test(row.id) && !losesQuorum(row);
	const isSpared =
		takesOnlyVote ||
		(/^daemon:.*\/corosync/.test(row.id) &&
			!stores.some(store => /^(?:ceph$|gluster:|drbd:|#)/.test(store)));
	return stores.length > 0 && !isSpared && evidenceOn(row, 'storage') === 'static';
}

const BRIEF_EFFECTS = {
	guests: ['running', 'may-pause'],
	service: ['up', 'service-may-pause'],
} as const;
