/** Says where in a history a state, such as `quorate` or `services`, is true, false or unknown. */
import type {Network} from '../../model/network/network.types.ts';
import {isQuorate} from '../../engines/interface/beliefs.ts';
import type {HistoryEvent} from '../../engines/interface/history.types.ts';
import type {Span} from '../../engines/interface/timeline.ts';
import {concernsWorkload} from '../../engines/interface/workload-state.ts';
import {type Doubt, doubtAboutUsers} from './doubts/users-way.ts';
import {type MemoryShortage, memoryShortages} from '../../engines/readings/harm/memory.ts';
import {addressMoveMs, someUsers, whyCutOff} from '../../engines/readings/harm/reach.ts';
import {followSituation, type RunSituation} from '../../engines/readings/situation.ts';
import type {ClaimAnswer} from './answer.types.ts';
import {
	describeContradiction,
	expectsHealth,
	isAboutGuest,
	type MomentaryClaim,
	type PlacedClaim,
	runningGuest,
} from '../../engines/readings/claims.ts';

type Truth = Pick<ClaimAnswer, 'isDown' | 'someUsers' | 'lacksMemory' | 'needsSimulator'> & {
	readonly status: 'true' | 'false' | 'unknown';
	/** Why it is false or unknown. */
	readonly why: string;
	/** Whether it is false only because more works than it says, or works elsewhere, as after a repair. */
	readonly mayBeRecovery?: boolean;
	/** The time that a guest's address takes to follow it to its node. */
	readonly moveMs?: number;
};

/** A part of the history in which a claim stays true, false or unknown. It lasts from the event at the index `from` up to the one at `to`. */
export type TruthStretch = Truth & Span & {readonly from: number; readonly to: number};

const UNSEEN: TruthStretch = {
	status: 'false',
	why: 'nothing was seen',
	from: -1,
	to: Infinity,
	fromMs: -Infinity,
	toMs: Infinity,
};

type Replay = {
	readonly history: readonly HistoryEvent[];
	/** Whether a guest fails its claim on a node with too little memory. That takes a look at all guests whenever one moves. */
	readonly countsMemory?: boolean;
};

/** Divides the history from its first step on, for each claim. The last stretch has no end. */
export function stretchesOf(
	network: Network,
	claims: readonly MomentaryClaim[],
	{history, countsMemory = true}: Replay,
): ReadonlyMap<MomentaryClaim, readonly TruthStretch[]> {
	const situation = followSituation(network);
	const needsMemory = countsMemory && claims.some(isAboutGuest);
	const all = new Map(claims.map(claim => [claim, [UNSEEN]]));
	const shortagesIn = (now: RunSituation) => (needsMemory ? memoryShortages(network, now) : []);
	let shortages: readonly MemoryShortage[] = [];
	const begin = Math.max(
		0,
		history.findIndex(event => event.kind === 'phase' && event.phase === 'faults'),
	);
	const isNews = followNews(situation.read(history.slice(0, begin)));
	for (const [position, event] of [...history.entries()].slice(begin)) {
		const now = situation.see(event);
		const concernsGuests = !goesOnIn(event, history[position + 1]) && isNews(event, now);
		const known = JSON.stringify(shortages);
		const mayMove = position === begin || (concernsGuests && event.kind !== 'reach');
		shortages = mayMove ? shortagesIn(now) : shortages;
		const areAllDue = position === begin || JSON.stringify(shortages) !== known;
		for (const [claim, stretches] of all) {
			if (areAllDue || mayChange(claim, event, concernsGuests)) {
				extend(stretches, truthOf(network, claim, {now, shortages}), [position, event.atMs]);
			}
		}
	}
	return all;
}

/** A new stretch begins when one of these changes. */
const FIELDS = ['status', 'why', 'isDown', 'someUsers', 'mayBeRecovery', 'moveMs'] as const;

function extend(
	stretches: TruthStretch[],
	truth: Truth,
	[from, fromMs]: readonly [number, number],
): void {
	const last = stretches.at(-1) ?? UNSEEN;
	if (FIELDS.some(field => truth[field] !== last[field])) {
		stretches.splice(-1, 1, {...last, to: from, toMs: fromMs}, {...UNSEEN, ...truth, from, fromMs});
	}
}

function truthOf(
	network: Network,
	claim: MomentaryClaim,
	{now, shortages}: {readonly now: RunSituation; readonly shortages: readonly MemoryShortage[]},
): Truth {
	const facts = isAboutGuest(claim) ? guestFacts(network, claim, now) : {};
	if (facts.doubt) {
		const {found: why, ...doubt} = facts.doubt;
		return {status: 'unknown', why, ...doubt};
	}
	const against = describeContradiction(network, claim, now);
	if (against !== null) {
		return {
			...facts,
			status: 'false',
			why: against,
			mayBeRecovery: stillWorks(network, claim, now),
		};
	}
	const shortage = shortages.find(
		({guests}) => isAboutGuest(claim) && expectsHealth(claim) && guests.includes(claim.name),
	);
	return shortage === undefined
		? {status: 'true', why: '', moveMs: facts.moveMs ?? 0}
		: {status: 'false', why: shortage.text, lacksMemory: true};
}

/** `doubt` says why it is unknown whether users reach the guest. */
function guestFacts(
	network: Network,
	{kind, name}: PlacedClaim,
	now: RunSituation,
): Partial<Truth> & {readonly doubt?: Doubt | null} {
	const guest = runningGuest(network, name, now);
	if (guest === null || kind !== 'users') {
		return {isDown: guest === null};
	}
	return whyCutOff(network, guest, now) === null
		? {doubt: doubtAboutUsers(network, guest, now), moveMs: addressMoveMs(network, guest)}
		: {someUsers: someUsers(network, guest, now)};
}

/** Whether everything that the claim expects to work does so, even if in another place than expected. */
function stillWorks(network: Network, claim: MomentaryClaim, now: RunSituation): boolean {
	if (claim.kind === 'quorate') {
		return claim.nodes.every(node => isQuorate(now.beliefs.get(node)));
	}
	return (
		!expectsHealth(claim) || describeContradiction(network, {...claim, at: 'any'}, now) === null
	);
}

/** The nodes' reports on storage of one instant are looked at together. */
const goesOnIn = (event: HistoryEvent, next: HistoryEvent | undefined): boolean =>
	event.kind === 'storage' && next?.kind === 'storage' && next.atMs === event.atMs;

/** Returns whether an event concerns guests. Most reports of stores and of quorum do not change where a guest can work. */
function followNews(first: RunSituation): (event: HistoryEvent, now: RunSituation) => boolean {
	let known = workingPlaces(first);
	return (event, now) => {
		const isReport = ['storage', 'quorum', 'probe'].includes(event.kind);
		if (!isReport && event.kind !== 'fault' && !concernsWorkload(event)) {
			return false;
		}
		const before = known;
		known = workingPlaces(now);
		return !isReport || known !== before;
	};
}

const workingPlaces = ({workload, awaitingQuorum, failedWrites}: RunSituation): string =>
	[
		...[...workload.stores].map(([store, views]) => [
			store,
			...[...views].map(([node, {state}]) => `${node} ${state}`),
		]),
		[...awaitingQuorum],
		[...failedWrites.keys()],
	].join('/');

/** Whether an event can affect a claim. This filter avoids checking every guest after every event. */
function mayChange(claim: MomentaryClaim, event: HistoryEvent, concernsGuests: boolean): boolean {
	if (claim.kind === 'quorate') {
		return true;
	}
	if (event.kind === 'bond-port' || event.kind === 'bridge-port') {
		return claim.kind === 'users';
	}
	if (event.kind === 'reach') {
		return event.service === claim.name;
	}
	return event.kind === 'holder' && /^(service|migration):/.test(event.of)
		? event.of === `service:${claim.name}`
		: concernsGuests;
}

export type TruthGap = Pick<TruthStretch, 'from' | 'to' | 'fromMs' | 'toMs'>;

/** Merges adjacent stretches into one gap each. */
export function gapsIn(stretches: readonly TruthStretch[]): readonly TruthGap[] {
	const gaps: TruthGap[] = [];
	for (const {from, to, fromMs, toMs} of stretches) {
		const open = gaps.at(-1)?.to === from ? gaps.pop() : undefined;
		gaps.push({from, fromMs, ...open, to, toMs});
	}
	return gaps;
}
