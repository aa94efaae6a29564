/** Many disruptions in one sentence: subjects that suffer the same are named or counted together. */
import {uniq} from 'es-toolkit/array';
import {groupBy} from '../../core/group-by.ts';
import {maxOf} from '../../core/lists.ts';
import {oneOrMany} from '../../core/text.ts';
import {formatDurationMs} from '../../core/units.ts';
import {guestsText, resetText} from '../../engines/readings/words.ts';
import type {Network} from '../../model/network/network.types.ts';
import {ignoresQuorum} from '../../model/network/queries/fencing.ts';
import {guestNamed} from '../../model/network/queries/moved-guests.ts';
import {rootOf} from '../causes.ts';
import {about, coversMoment, idsOf, isLasting, NO_OUTCOME, onlyFor} from '../disruptions.ts';
import {listFates} from '../fates.ts';
import type {Disruption, Outcome, WithOutcome} from '../outcome.types.ts';
import {groupDeciding} from '../root-causes.ts';
import {isForbidden} from '../rows.ts';
import {
	freezesCluster,
	keepWorst,
	needsRepair,
	stopsMoreThanGuests,
	worstFirst,
} from '../severity.ts';
import {summarise} from '../summary.ts';
import {describeDisruption, describeGroup, describeState, groupAlike} from './disruption.ts';
import type {Row} from '../row.schema.ts';

/** Kinds of harm beyond these get no clause. The guests that they take for good are counted. */
const CLAUSES_MAX = 2;

type Disruptions = readonly Disruption[];

/** Returns clauses for the disruptions of one topic, or of guests and their users. Those that decide come first, and then the most severe and longest. */
function listClauses(
	network: Network,
	disruptions: Disruptions,
	decides: (entry: Disruption) => boolean = () => true,
): readonly string[] {
	// What the other guests lose with their gateway matters more than the gateway itself.
	const isOfGateway = ({cause}: Disruption): number => Number(cause.kind === 'is-gateway');
	const sorted = disruptions.toSorted(
		(a, b) =>
			Number(decides(b)) - Number(decides(a)) ||
			worstFirst(a, b) ||
			isOfGateway(a) - isOfGateway(b),
	);
	const groups = groupAlike(network, sorted);
	return [
		...groups.slice(0, CLAUSES_MAX).map(group => describeGroup(network, group)),
		...describeLostGuests(network, groups.slice(CLAUSES_MAX).flat()).map(text => `${text} too`),
	];
}

const isOfGuests = ({subject}: Disruption): boolean => subject === 'guest';

/**
 * Describes the root of the harm and then its main effect, or returns `null` if there is no harm. `disruptions` may be only those that decide
 * the status of a failure. The sentence still has every guest that is lost for good among `all`.
 */
export function describeHarm(
	network: Network,
	disruptions: Disruptions,
	all = disruptions,
): string | null {
	const [first, ...later] = groupDeciding(disruptions);
	if (first === undefined) {
		return null;
	}
	// The effect on guests is preferred to that on storage or addresses, because it is what people notice.
	const effect = later.find(group => about(group, 'guests').length > 0) ?? later[0] ?? [];
	if (first.every(isOfGuests)) {
		return describeGuests(network, [...first, ...effect], all).join('; ');
	}
	// Storage that has lost its own servers stays down when quorum is repaired, so it is a second root.
	const storage = about(later.flat(), 'storage').filter(({cause}) =>
		['copies', 'monitors', 'storage-host'].includes(rootOf(cause)),
	);
	const root = first.some(freezesCluster) ? keepWorst(first).slice(0, 1) : first;
	const service = effect.filter(entry => !isOfGuests(entry) && !storage.includes(entry));
	const guests = effect.filter(isOfGuests);
	const lost = all.filter(entry => !isOfGuests(entry) && needsRepair(entry));
	const followFromRoot =
		root.some(stopsMoreThanGuests) &&
		guests.every(({cause}) => lost.some(other => other.cause.kind === cause.kind));
	return [
		...[root, storage, service].flatMap(group => listClauses(network, group)),
		...(followFromRoot ? describeLostGuests(network, all) : describeGuests(network, guests, all)),
	].join('; ');
}

/** The guests that users lose for good, each once. */
const listLost = (disruptions: Disruptions): Disruptions =>
	listFates({outcome: {...NO_OUTCOME, disruptions}}).filter(needsRepair);

/** Describes the deciding disruptions of guests, together with all guests that are lost for good. */
function describeGuests(network: Network, deciding: Disruptions, all: Disruptions) {
	const lost = listLost(all);
	const [lostNames, decidingNames] = [new Set(idsOf(lost)), new Set(idsOf(deciding))];
	const told = [...onlyFor(deciding, id => !lostNames.has(id)), ...lost];
	return listClauses(network, told, ({ids}) => ids.some(id => decidingNames.has(id)));
}

/** Counts the guests that are lost for good. It claims no cause, because some may have stopped with their own nodes. */
function describeLostGuests(network: Network, disruptions: Disruptions): readonly string[] {
	const lost = groupBy(listLost(disruptions), entry => describeState(network, entry));
	return [...lost].map(([state, group]) => {
		const names = idsOf(group);
		return `${guestsText(network, names)} ${oneOrMany(names, 'is', 'are')} ${state}`;
	});
}

export type MissedLimit = {readonly limitMs: number; readonly isOwn: boolean};

/** Says what decided the status of a row, in words that follow "If pve1 fails,". It is `null` if nobody notices the failure. */
export function describeStatus(
	network: Network,
	{outcome: {disruptions}, status}: Pick<Row, 'outcome' | 'status'>,
	missed: MissedLimit | null = null,
): string | null {
	const marked = disruptions.filter(
		status === 'violated' ? isForbidden : ({mark}) => mark !== undefined,
	);
	if (missed !== null) {
		const who = missed.isOwn ? 'the design' : 'the purpose';
		const late = `${describeHarm(network, marked) ?? ''}, and ${who} allows ${formatDurationMs(missed.limitMs)}`;
		return [late, ...describeLostGuests(network, disruptions)].join('; ');
	}
	const told = marked.length > 0 ? marked : listTold(disruptions, status);
	const text = describeHarm(network, told, disruptions);
	if (marked.length > 0 && marked.every(entry => isLeftAlone(network, entry))) {
		return `${text ?? ''}, and HA does not move a guest while its node is up`;
	}
	return text !== null && text === describeFreeze(network, disruptions)
		? `${text}, so no guest can be started, moved or changed`
		: text;
}

/** The words for a lost quorum that freezes the cluster, or `null` if there is none. */
function describeFreeze(network: Network, disruptions: Disruptions): string | null {
	const [lost] = about(disruptions, 'quorum').filter(freezesCluster);
	return lost === undefined ||
		rootOf(lost.cause) === 'split-brain' ||
		ignoresQuorum(network.cluster)
		? null
		: describeDisruption(network, lost);
}

/** Of a survived failure, only the worst is told. */
function listTold(disruptions: Disruptions, status: Row['status']): Disruptions {
	const lasting = disruptions.filter(needsRepair);
	if (status !== 'survived') {
		return disruptions;
	}
	const guests = listFates({outcome: {...NO_OUTCOME, disruptions}});
	return [lasting, guests, disruptions].find(({length}) => length > 0) ?? [];
}

/** Whether these are HA guests whose node runs on without their disks or their users. */
const isLeftAlone = (network: Network, {ids, state, cause, toMs}: Disruption): boolean =>
	toMs === null &&
	ids.every(name => guestNamed(network, name)?.highlyAvailable === true) &&
	network.cluster !== null &&
	(state === 'unreachable'
		? rootOf(cause) === 'users' && !('isUncertain' in cause) && cause.kind !== 'address-stays'
		: 'canMove' in cause);

export const describeContradiction = (
	network: Network,
	forecast: Disruptions,
	runs: 'run' | 'runs',
): string =>
	`the forecast was that ${describeHarm(network, forecast) ?? ''}, but in the ${runs} this did not happen`;

export const describeQuorumLoss = (network: Network, {disruptions}: Outcome): string =>
	describeHarm(network, about(disruptions, 'quorum')) ?? '';

/** Says why a cold start fails. */
export function describeColdStart(network: Network, {outcome}: WithOutcome): string {
	return `${describeQuorumLoss(network, outcome)}${ignoresQuorum(network.cluster) ? '' : ', so no guest can be started'}`;
}

type OtherHarm = WithOutcome & {readonly resets: readonly string[]; readonly notable: Disruptions};

/** Says how many guests were down at once, if only some of them were back by the end. `toldCount` are those that the caller says are down. */
export function describePeak(
	network: Network,
	{disruptions}: Outcome,
	toldCount = 0,
): readonly string[] {
	const stops = disruptions.filter(({state}) => state === 'down');
	const left = idsOf(stops.filter(isLasting)).length;
	const startsMs = left === 0 ? [] : uniq(stops.map(({fromMs}) => fromMs));
	const peak = maxOf(
		startsMs.map(atMs => idsOf(stops.filter(stop => coversMoment(stop, atMs))).length),
		0,
	);
	const total = network.workload.services.length;
	const who = peak === total ? `all ${peak}` : `${peak} of ${total}`;
	return peak > Math.max(left, toldCount) ? [`${who} guests down at once`] : [];
}

/** Describes a run that no row stands for. Like the reason of a row, it names every guest that is lost, whether that is `notable` or not. */
export function describeOtherHarm(network: Network, {resets, notable, outcome}: OtherHarm): string {
	const told = notable.map(({cause: {resetNodes: _, ...cause}, ...entry}) => ({...entry, cause}));
	const all = told.length === 0 ? [] : summarise(outcome).disruptions;
	return [
		resets.length > 0 && resetText(network, resets),
		...describePeak(network, outcome, idsOf(about(listLost(all), 'guests')).length),
		describeHarm(network, told, all),
	]
		.filter(Boolean)
		.join('; ');
}
