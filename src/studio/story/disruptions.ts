/** Puts disruptions into the sentences of the headline and of the events, while nobody knows yet how they end. */
import type {StoryLine, StorySentence} from './line.types.ts';
import {findSourceId, type SourceId} from './sources.ts';
import {groupBy} from '../../core/group-by.ts';
import {capital, oneOrMany} from '../../core/text.ts';
import type {Network} from '../../model/network/network.types.ts';
import {guestNamed} from '../../model/network/queries/moved-guests.ts';
import type {Cause} from '../../outcome/cause.types.ts';
import {rootOf} from '../../outcome/causes.ts';
import {coversMoment, idsOf, onlyFor} from '../../outcome/disruptions.ts';
import type {Disruption} from '../../outcome/outcome.types.ts';
import {
	describeGroup,
	groupAlike,
	isRestarted,
	nameSubjects,
} from '../../outcome/words/disruption.ts';
import {describeEnd} from '../../outcome/words/state-words.ts';
import {NO_QUORUM, spanText} from './words.ts';

/** Describes disruptions of guests, stores and addresses, and a split brain. Nodes and quorum have sentences of their own. */
export function describeDisruptions(network: Network, disruptions: readonly Disruption[]) {
	const stalled = idsOf(disruptions.filter(({state}) => state === 'stalled'));
	const lacksStore = (id: string): boolean =>
		stalled.includes(guestNamed(network, id)?.storage ?? '');
	// The sentence about a store that no node can use is also about the guests that wait for it.
	const waitsForStore = (id: string, {state, cause}: Disruption): boolean =>
		state === 'paused' && cause.kind !== 'node-frozen' && lacksStore(id);
	const told = onlyFor(disruptions, (id, entry) =>
		entry.subject === 'node' || entry.subject === 'cluster'
			? entry.state === 'split-brain'
			: !waitsForStore(id, entry),
	);
	const underWay = told.map(entry => whileUnderWay(entry, entry.ids.every(lacksStore)));
	return groupAlike(network, underWay).map(group => {
		const [{state}] = group;
		const clause = describeGroup(network, group);
		return {
			entry: group.reduce((first, entry) => (entry.fromMs < first.fromMs ? entry : first)),
			text:
				state === 'split-brain' || state === 'diverged'
					? `Split brain: ${clause}`
					: toSentence(clause) + (state === 'stalled' ? ', so guests wait for their disks' : ''),
		};
	});
}

/** The reader blames these if a run ends before the guest is back. In a run that goes on, that may still happen. */
const PENDING: readonly Cause['kind'][] = ['not-started', 'unfenced'];

/** A store that has stalled may still recover, and its guests then restart. A guest that has come back did not stay down. */
function whileUnderWay({atMostMs: _, ...entry}: Disruption, isStoreStalled: boolean): Disruption {
	const {state, cause} = entry;
	const awaitsStore = isStoreStalled && state === 'down' && rootOf(cause) === 'storage-path';
	const comesBack = state === 'down' && entry.toMs !== null;
	const isPending = PENDING.includes(cause.kind) || 'isReset' in cause || awaitsStore || comesBack;
	return {...entry, toMs: null, cause: isPending ? {kind: 'restarted'} : cause};
}

/** A name at the beginning keeps its case. */
const toSentence = (clause: string): string => clause.replace(/^(?:all|both|the) /, capital);

/** Tells when each disruption up to now began, and when it ended. */
export function tellDisruptions(
	network: Network,
	soFar: readonly Disruption[],
	nowMs: number,
): readonly StoryLine[] {
	const lines = (atMs: number, sentences: readonly StorySentence[]) =>
		sentences.map(sentence => ({...sentence, atMs, key: `${atMs} ${sentence.text}`}));
	return [
		...[...groupBy(soFar, ({fromMs}) => fromMs)].flatMap(([atMs, begun]) =>
			lines(atMs, [
				...begun.flatMap(entry => tellOfCluster(network, entry)),
				...describeDisruptions(network, begun).map(({entry, text}) => ({
					text: `${text}.`,
					tone: 'bad' as const,
					source: sourceOf(entry),
				})),
			]),
		),
		...[...groupBy(soFar, ({toMs}) => toMs ?? Infinity)].flatMap(([atMs, ended]) =>
			lines(atMs, tellEnds(network, keepRecovered(soFar, ended, atMs), atMs)),
		),
	].filter(({atMs}) => atMs <= Math.ceil(nowMs));
}

function sourceOf(entry: Disruption): SourceId | null {
	const {
		subject,
		ids: [id = ''],
	} = entry;
	const store = findSourceId(id.replace(/:.*/, ''));
	const guest = isRestarted(entry) ? 'ha' : null;
	return ({cluster: 'quorum', node: 'fencing', address: 'vrrp', store, guest} as const)[subject];
}

function tellOfCluster(network: Network, entry: Disruption): readonly StorySentence[] {
	const {subject, state, ids} = entry;
	if (subject === 'cluster' && state === 'without-quorum') {
		return [{text: NO_QUORUM, tone: 'bad', source: 'quorum'}];
	}
	return (state === 'reset' ? ids : []).map(id => ({
		text: `${describeGroup(network, [{...entry, ids: [id], toMs: null}])}. That way none of its guests can run twice.`,
		tone: 'bad',
		source: 'fencing',
		many: 'nodes are reset, so that none of their guests can run twice.',
	}));
}

/** An end is good news only for a subject that no other disruption takes over, as a lack of memory does. */
function keepRecovered(all: readonly Disruption[], ended: readonly Disruption[], atMs: number) {
	const ongoing = all.filter(entry => entry.subject !== 'node' && coversMoment(entry, atMs));
	const disrupted = new Set(idsOf(ongoing));
	const isTold = (entry: Disruption): boolean =>
		entry.subject === 'store' ||
		isRestarted(entry) ||
		['reset', 'unreachable'].includes(entry.state);
	return onlyFor(ended.filter(isTold), id => !disrupted.has(id));
}

/** Each restart and each reset has a sentence of its own, which `foldLines` can count. */
function tellEnds(
	network: Network,
	ended: readonly Disruption[],
	atMs: number,
): readonly StorySentence[] {
	const each = ended.flatMap(entry => entry.ids.map(id => ({...entry, ids: [id]})));
	const isCounted = (entry: Disruption): boolean => isRestarted(entry) || entry.state === 'reset';
	const groups = groupBy(each, entry => (isCounted(entry) ? entry : entry.state));
	return [...groups.values()].map(group => {
		const [[entry], ids] = [group, idsOf(group)];
		const {subject, restartsOn = '', fromMs} = entry;
		const end = describeEnd(entry);
		const where = isRestarted(entry) ? `, on ${restartsOn}, after ${spanText(atMs - fromMs)}` : '';
		const who = nameSubjects(network, subject, ids);
		return {
			text: toSentence(`${who} ${oneOrMany(ids, 'is', 'are')} ${end}${where}.`),
			tone: subject === 'node' ? 'plain' : 'good',
			source: sourceOf(entry),
			...(isCounted(entry) && {many: `${subject}s are ${end}.`}),
		};
	});
}
