/** Puts what a run showed of a claim into English, as one clause. */
import {uniq} from 'es-toolkit/array';
import {groupBy} from '../../../core/group-by.ts';
import {oneOrMany, counted} from '../../../core/text.ts';
import {formatDurationMs} from '../../../core/units.ts';
import {
	isMomentary,
	isAboutGuest,
	type PlacedClaim,
	subjectOf,
} from '../../../engines/readings/claims.ts';
import {testTimeText} from '../../../engines/readings/faults/fault-words.ts';
import {describeTwoQuorums, describeDivergence} from '../../../engines/readings/split-words.ts';
import {HARM_MS} from '../../../engines/readings/thresholds.ts';
import {
	nodesText,
	guestsText,
	formatNameList,
	shortageText,
	lengthText,
} from '../../../engines/readings/words.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {idsOf, inState, spanOf} from '../../../outcome/disruptions.ts';
import type {LostWrites} from '../../../outcome/history/lost-writes.ts';
import type {Disruption} from '../../../outcome/outcome.types.ts';
import type {JudgedClaim} from '../../expectations/answer.types.ts';
import type {Found} from '../../expectations/found.types.ts';
import type {CountedOutage} from '../../expectations/outage.types.ts';
import {describeCommand} from './command.ts';
import {type Scene, wordBy, type Wording} from './wording.ts';

type Scope = Scene & {
	readonly answer: JudgedClaim;
	/** The guests, addresses or stores of which it is true. */
	readonly names: readonly string[];
};

/** `alike` are the answers for other subjects that the clause speaks of too. */
export function describeFound(
	scene: Scene,
	answer: JudgedClaim,
	alike: readonly JudgedClaim[] = [answer],
): string | undefined {
	const {found} = answer;
	const names = alike.flatMap(({asked}) => ('name' in asked ? asked.name : []));
	const tookMs = answer.measured ?? answer.doubtedFigure;
	const scope = {...scene, answer, names};
	// A state that came true too late is told by its time.
	return isMomentary(answer.asked) && tookMs !== undefined
		? describeArrival(tookMs, scope)
		: found && describe(found, scope);
}

const describe = (found: Found, scope: Scope): string =>
	wordBy<Found, Scope, string>(WORDS, found, scope);

function who({network, answer: {asked}, names}: Scope): string {
	if (asked.kind === 'quorate') {
		return asked.nodes.length === 0 ? 'no node' : nodesText(network, asked.nodes);
	}
	return isAboutGuest(asked) ? guestsText(network, names) : formatNameList(names);
}

const were = (scope: Scope, state: string): string =>
	`${who(scope)} ${oneOrMany(scope.names, 'was', 'were')} ${state}`;

/** The words for each kind of subject when it is up, and when it is down. */
const STATES: Readonly<Record<PlacedClaim['kind'], readonly [well: string, gone: string]>> = {
	service: ['running', 'down'],
	address: ['held', 'held by nobody'],
	storage: ['usable', 'unusable'],
	users: ['reachable', 'unreachable'],
};

function describeArrival(tookMs: number, scope: Scope): string {
	const {asked, wasInterrupted} = scope.answer;
	const always = wasInterrupted === true ? 'from the last change on' : 'all the time';
	if (!('at' in asked)) {
		return `${who(scope)} had quorum ${tookMs === 0 ? always : `after ${formatDurationMs(tookMs)}`}`;
	}
	return tookMs === 0
		? `${were(scope, STATES[asked.kind][asked.at === 'none' ? 1 : 0])} ${always}`
		: `${who(scope)} took ${formatDurationMs(tookMs)}`;
}

const WORDS: Wording<Found, Scope, string> = {
	met: (_, scope) => describeArrival(0, scope),
	unseen: () => 'nothing was seen',
	absent: (_, scope) =>
		were(scope, scope.answer.asked.kind === 'address' ? 'held by nobody' : 'down'),
	'read-only': (_, scope) => `${were(scope, 'read-only')} after failed writes`,
	'cut-off': ({someUsers}, scope) =>
		were(scope, 'unreachable') + (someUsers === null ? '' : ` for ${someUsers}`),
	'no-memory': ({node, lackingBytes}, scope) =>
		lackingBytes === undefined ? were(scope, 'down') : shortageText(node, lackingBytes),
	placed({nodes}, scope) {
		const {asked} = scope.answer;
		return asked.kind === 'users' && asked.at === 'none'
			? were(scope, 'reachable')
			: `${were(scope, asked.kind === 'address' ? 'held by' : 'running on')} ${formatNameList(nodes)}`;
	},
	'store-usable': ({nodes}, scope) => `${formatNameList(nodes)} can use ${who(scope)}`,
	'store-lacking': ({nodes}, scope) => `${formatNameList(nodes)} cannot use ${who(scope)}`,
	'store-unused': (_, scope) => `no server that uses ${who(scope)} is up`,
	'store-unusable': (_, scope) => `${who(scope)} cannot be used`,
	'store-diverged': (_, scope) => `the copies of ${who(scope)} have diverged`,
	quorum: ({text}) => text,
	'lost-later': ({heldMs, then}, scope) =>
		scope.answer.asked.kind === 'round-trip'
			? `it held at first, but after ${formatDurationMs(heldMs)} ${describe(then, scope)}`
			: `it held for only ${formatDurationMs(heldMs)}, and then ${describe(then, scope)}`,
	outages: (found, scope) =>
		describeGuestOutages(found.outages, scope) +
		(found.repair ? `, ${REPAIR_WORDS[found.repair]}` : ''),
	'quorum-loss': ({longestMs, isOpen}) =>
		longestMs === 0
			? 'there was quorum all the time'
			: `no node had quorum for ${formatDurationMs(longestMs)}${isOpen ? ', and it had not come back' : ''}`,
	resets: ({nodes, isLate}) =>
		`${formatNameList(nodes)} ${nodes.length > 1 ? 'were' : 'was'} reset${isLate ? ', but too late' : ''}`,
	'late-reset': ({node, afterMs}) => `${node} was reset only after ${formatDurationMs(afterMs)}`,
	memberships: ({node, count}) =>
		node === undefined
			? 'the membership did not change'
			: `${node} went through ${counted(count, 'membership')}`,
	'lost-writes': ({losses}, {network}) => describeLostWrites(network, losses),
	'split-brain': ({entries}, scene) => describeSplitBrains(scene, entries),
	'no-split-brain'({overlapMs, heldTwice}) {
		if (overlapMs >= HARM_MS.outage) {
			return `both sides had quorum for ${formatDurationMs(overlapMs)}, but Pacemaker starts nothing until it has fenced one`;
		}
		return heldTwice.length === 0
			? 'there was no split brain'
			: `two servers held ${formatNameList(heldTwice)}, but nobody heard both`;
	},
	command: describeCommand,
	measurement({text, during, isForecast, isOfQueue}) {
		const when = during && `from ${testTimeText(during.fromMs)} to ${testTimeText(during.toMs)}, `;
		const queue = isOfQueue && 'a queue or a relay on the path delayed the slowest round trips: ';
		return `${queue ?? ''}${when ?? ''}${text}${isForecast === true ? ' (forecast)' : ''}`;
	},
	'back-late': ({part, afterMs}) =>
		`the last ${part} was back only after ${formatDurationMs(afterMs)}`,
};

const REPAIR_WORDS = {before: 'before the repair', after: 'with the time after the repair'};

function describeGuestOutages(all: readonly CountedOutage[], {network, answer}: Scope): string {
	const [first] = all;
	const subject = subjectOf(answer.asked);
	if (first === undefined) {
		return {stall: 'no disk stalled', stop: 'no guest stopped'}[subject] ?? 'no guest was down';
	}
	// Within a limit on the total, a guest that lost much less had another reason, such as a stall.
	const isKept = first.total !== undefined && first.spareMs >= 0 && !first.isOpen;
	const outages = all.filter(({longestMs}) => !isKept || longestMs >= first.longestMs / 2);
	const names = uniq(outages.map(({name}) => name));
	const entries = outages.map(({entry}) => entry);
	if (first.isOpen && entries.every(({state}) => state === 'read-only')) {
		return `the writes of ${guestsText(network, names)} failed, and no restart followed`;
	}
	const {outageCount = 1} = first.total ?? {};
	const state = subject === 'stall' ? 'stalled' : describeGuestState(entries, names.length);
	const end = first.isOpen ? ' and had not come back' : '';
	return `${guestsText(network, names)} ${state} for ${lengthText(outages)}${outageCount > 1 ? ` in ${outageCount} outages` : ''}${end}`;
}

function describeGuestState(entries: readonly Disruption[], guestCount: number): string {
	const areAll = (wanted: Disruption['state']): boolean =>
		entries.every(({state, cause}) => state === wanted && cause.kind !== 'node-frozen');
	if (areAll('down') || areAll('paused')) {
		return areAll('down') ? 'stopped' : 'had no disk';
	}
	return `${oneOrMany(guestCount, 'was', 'were')} ${areAll('unreachable') ? 'unreachable' : 'down'}`;
}

/** Says which guests lost writes, and how much the worst of them lost, for each kind of storage. */
export function describeLostWrites(network: Network, losses: readonly LostWrites[]): string {
	const clauses = [...groupBy(losses, ({source}) => source).values()].map(group => {
		const [{source, behindMs, lostMs}] = group;
		const names = group.map(({name}) => name);
		const amount = lostMs === Infinity ? 'any amount' : `up to ${formatDurationMs(lostMs)}`;
		const [copy, why] =
			source === 'drbd'
				? ['another DRBD copy', ', which protocol A confirms before it sends them']
				: ['a replica', ''];
		return `${guestsText(network, names)} restarted from ${copy}, losing ${amount} of writes${behindMs > 0 ? ', as replication had fallen behind' : why}`;
	});
	return clauses.join('; ') || 'no guest restarted from an older copy';
}

/** Has one clause for each kind of split brain. */
export function describeSplitBrains({network, run}: Scene, entries: readonly Disruption[]): string {
	const [guests, addresses] = [
		idsOf(inState(entries, 'runs-twice')),
		idsOf(inState(entries, 'held-twice')),
	];
	const clauses = [
		describeTwoQuorums(network, run, inState(entries, 'split-brain').map(spanOf)),
		guests.length === 0 ? null : `${guestsText(network, guests)} ran on two nodes at once`,
		describeDivergence(idsOf(inState(entries, 'diverged'))),
		addresses.length === 0 ? null : `two servers held ${formatNameList(addresses)} at once`,
	];
	return clauses.filter(clause => clause !== null).join('; ');
}
