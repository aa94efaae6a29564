/** What failures do to quorum and to the workload, in the few words of a table's cell. */
import {maxOf} from '../../../core/lists.ts';
import {oneOrMany} from '../../../core/text.ts';
import {
	type CombinedEffect,
	combineEffects,
	type GuestCount,
	pickInterrupted,
} from '../combined-effect.ts';
import {damagesData, findCell, severityOf} from '../consequence.ts';
import type {Cause, Row} from '../consequence.types.ts';
import {mayPause, readEffect} from '../effect.ts';
import type {FailureEffect, ServiceEffect} from '../effect.types.ts';
import {countGuests} from './amounts.ts';
import {listCaveats} from './cells.ts';
import {describeOthersPause, interruptionText, roughTime} from './interruption.ts';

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

export function quorumEffect(rows: readonly Row[]): string {
	const lost = rows
		.flatMap(row => readEffect(row).quorum ?? [])
		.filter(({state}) => state !== 'holds');
	if (lost.length === 0) {
		return listCaveats(rows, 'quorum').join('; ') || 'holds';
	}
	if (lost.some(({state}) => state === 'split')) {
		return 'split brain';
	}
	if (lost.every(({state}) => state === 'awaits-fence')) {
		return 'split, no takeover';
	}
	return lost.some(({resetsNodes}) => resetsNodes) ? 'lost, nodes reset' : 'lost';
}

/** The words for the causes that the table's other columns do not show. */
const CAUSE_WORDS: Readonly<Partial<Record<Cause, string>>> = {
	monitors: 'too few Ceph monitors',
	copies: 'too few copies',
	'storage-host': 'no storage',
	'storage-side': 'Ceph may choose the site without quorum',
	'storage-path': 'no path to storage',
	mtu: 'MTU too small',
	diverged: 'copies diverge',
	'runs-twice': 'guests run twice',
	unfenced: 'no fencing',
	pinned: 'no other node allowed',
	'group-lost': 'no other node allowed',
	affinity: 'no other node allowed',
	'disk-access': 'HA may pick a node without the disk',
	'not-restarted': 'no HA',
	memory: 'too little memory',
	subnet: 'wrong subnet',
	address: 'the shared address fails',
	circular: 'circular dependency',
	slow: 'too slow',
};

/** A caveat takes the place of `keep running`, and follows any other effect. */
export function workloadEffect(rows: readonly Row[], subject: EffectColumn): string {
	const combined = combineEffects(rows, subject.guests);
	const caveats = listCaveats(rows, 'workload');
	const isReplaced = caveats.length > 0 && !combined.effects.some(hitsWorkload);
	return [...(isReplaced ? [] : describeEffect(rows, combined, subject)), ...caveats].join('; ');
}

const hitsWorkload = ({guests, usersOutage, storage, addresses}: FailureEffect): boolean =>
	[...Object.values(guests), usersOutage].some(group => group !== null) ||
	[storage, addresses].some(service => service !== null && service.state !== 'up');

/** Returns a clause for each group that notices the failures. The cause follows the first. */
function describeEffect(
	rows: readonly Row[],
	combined: CombinedEffect,
	{aspect, guests}: EffectColumn,
): readonly string[] {
	const worst = rows.reduce((a, b) => (severityOf(b) > severityOf(a) ? b : a));
	const [lasting, temporary] =
		aspect === 'guests'
			? [describeLostGuests(rows, combined, guests), describeInterruptions(combined, guests)]
			: [stops(combined, aspect) ? ['stops'] : [], []];
	if (damagesData(worst)) {
		return [`data at risk${causeSuffix(worst)}`, ...lasting, ...temporary];
	}
	if (worst.status === 'unclear') {
		return ['unknown: forecast and run differ'];
	}
	if (lasting.length > 0) {
		const why = worst.resumesByHand === true ? ' until started by hand' : causeSuffix(worst);
		return withCause([...lasting, ...temporary], why);
	}
	if (aspect === 'guests' && stops(combined, 'storage')) {
		return [
			temporary.length === 0 ? 'keep running, but storage stops' : 'storage stops',
			...temporary,
		];
	}
	return withCause(
		temporary.length === 0 ? [describeBriefPause(combined, aspect)] : temporary,
		TEMPORARY_CAUSES.has(worst.cause) ? causeSuffix(worst) : '',
	);
}

/** The causes that are worth naming where everything comes back by itself. */
const TEMPORARY_CAUSES: ReadonlySet<Cause | undefined> = new Set(['address', 'slow'] as const);

const withCause = ([first = '', ...others]: readonly string[], why: string): readonly string[] => [
	first + why,
	...others,
];

function causeSuffix(row: Row): string {
	const words = causeWords(row);
	return words === undefined ? '' : `: ${words}`;
}

function causeWords(row: Row): string | undefined {
	const {cause, lacksReporters} = row;
	if (row.losesLeases === true) {
		return 'sanlock’s leases expire';
	}
	if (cause === 'copies' && lacksReporters === true) {
		return 'OSDs not marked down';
	}
	const {guestsWithoutCopy, guests} = readEffect(row);
	if (cause === 'pinned' && guestsWithoutCopy > 0) {
		return guestsWithoutCopy < (guests.stopped?.count ?? 0)
			? 'local disk, or no other node allowed'
			: 'local disk';
	}
	return cause && CAUSE_WORDS[cause];
}

const stops = ({effects}: CombinedEffect, service: 'storage' | 'addresses'): boolean =>
	effects.some(effect => effect[service]?.state === 'down');

/** A line stands for several failures, so its count is exact only if each of them hits that many. */
const countInLine = ({most, isSame, isInEach}: GuestCount, total: number): string =>
	countGuests({most, isSame: isSame && isInEach}, total, 'short');

function describeLostGuests(
	rows: readonly Row[],
	{stopped, unreachable, lostToOwnUsers, restarted}: CombinedEffect,
	total: number,
): readonly string[] {
	if (rows.every(row => row.class === 'cold-start')) {
		return ['none can start'];
	}
	const stop =
		stopped && `${countInLine(stopped, total)} ${oneOrMany(stopped.most, 'stops', 'stop')}`;
	const cutOff =
		unreachable &&
		`${countInLine(unreachable, total)} ${oneOrMany(unreachable.most, 'is', 'are')} unreachable`;
	const running = (stop ?? cutOff ?? restarted) === null ? 'keep running, but ' : '';
	return [
		cutOff !== null && stop !== null ? `${cutOff}, of which ${stop}` : (cutOff ?? stop),
		lostToOwnUsers && `${running}its own users are cut off`,
	].filter(clause => clause !== null);
}

function describeInterruptions(combined: CombinedEffect, total: number): readonly string[] {
	const {othersPause} = combined;
	const interrupted = pickInterrupted(combined);
	return [
		interrupted &&
			`${countInLine(interrupted, total)} ${interruptionText(interrupted, interrupted.most)}`,
		othersPause && `others ${describeOthersPause(othersPause)}`,
	].filter(clause => clause !== null);
}

/** Describes failures after which everything goes on by itself, and no guest is interrupted. */
function describeBriefPause({effects}: CombinedEffect, aspect: EffectColumn['aspect']): string {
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
	const [keep, pause] = isOfGuests ? ['keep running', 'pause'] : ['stays up', 'pauses'];
	if (pauseMs >= 1000) {
		const isUnknown = services.some(({isPauseUnknown}) => isPauseUnknown);
		return `${pause} for ${isUnknown ? 'an unknown time' : `up to ${roughTime(pauseMs)}`}`;
	}
	return aspect !== 'addresses' && services.some(mayPause) ? `${keep}, but may pause` : keep;
}
