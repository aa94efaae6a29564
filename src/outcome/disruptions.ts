/** Reads single disruptions, and splits and joins those that several subjects share. */
import {uniq} from 'es-toolkit/array';
import {groupBy} from '../core/group-by.ts';
import {keyJoiner} from '../core/key-joiner.ts';
import {maxOf} from '../core/lists.ts';
import {memoize} from '../core/memoize.ts';
import type {DataLost, Disruption, Outcome, Times, Topic} from './outcome.types.ts';
import {getOrCreate} from '../core/get-or-create.ts';
import type {Network} from '../model/network/network.types.ts';
import type {Span} from '../engines/interface/timeline.ts';
import {timeMs} from '../model/network/times.ts';

export const NO_OUTCOME: Outcome = {disruptions: [], unseen: []};

/** The times of a forecast disruption that only a repair ends. */
export const UNTIL_REPAIR = {fromMs: 0, toMs: null, evidence: 'static'} as const;

export const CLUSTER = {subject: 'cluster', ids: ['cluster']} as const;

const SUBJECT_TOPICS = {
	guest: 'guests',
	node: 'nodes',
	cluster: 'quorum',
	store: 'storage',
	address: 'addresses',
} as const;

export const topicOf = ({subject, state}: Disruption): Topic =>
	state === 'unreachable' ? 'users' : SUBJECT_TOPICS[subject];

export const about = (disruptions: readonly Disruption[], topic: Topic): readonly Disruption[] =>
	disruptions.filter(disruption => topicOf(disruption) === topic);

export const idsOf = (disruptions: readonly Disruption[]): readonly string[] =>
	uniq(disruptions.flatMap(({ids}) => ids));

/** Whether the subject is in this state. */
export const hasState = (
	disruptions: readonly Disruption[],
	id: string,
	wanted: Disruption['state'],
): boolean => disruptions.some(({state, ids}) => state === wanted && ids.includes(id));

export const inState = (
	disruptions: readonly Disruption[],
	...states: readonly Disruption['state'][]
): readonly Disruption[] => disruptions.filter(({state}) => states.includes(state));

/** One that lasts has no end. */
export const spanOf = ({fromMs, toMs}: Pick<Times, 'fromMs' | 'toMs'>): Span => ({
	fromMs,
	toMs: toMs ?? Infinity,
});

/** The part at the end of a restart in which the guest boots. It is 0 unless the design states that time. */
export const bootMsOf = (network: Network, {state, toMs, restartsOn}: Disruption): number =>
	state === 'down' && toMs !== null && restartsOn !== undefined ? timeMs(network, 'guest-boot') : 0;

export const isLasting = ({toMs}: Times): boolean => toMs === null;

/** How long it can last with the slowest timing. It is infinite if somebody has to act. */
export const durationMs = ({fromMs, toMs, atMostMs}: Times): number =>
	(atMostMs ?? toMs ?? Infinity) - fromMs;

/** Whether it is under way at this time. */
export const coversMoment = (
	{fromMs, toMs}: Pick<Times, 'fromMs' | 'toMs'>,
	atMs: number,
): boolean => fromMs <= atMs && atMs < (toMs ?? Infinity);

/** Whether guests boot again by themselves. Their users may then still wait for their address. */
export const isRestart = ({state, toMs, restartsOn}: Disruption): boolean =>
	toMs !== null && (state === 'down' || restartsOn !== undefined);

/** Returns the largest data loss among these. */
export function dataLostOf(losses: readonly DataLost[]): DataLost {
	if (losses.some(({dataLostUnbounded}) => dataLostUnbounded === true)) {
		return {dataLostUnbounded: true};
	}
	const dataLostMs = maxOf(
		losses.map(loss => loss.dataLostMs ?? 0),
		0,
	);
	return dataLostMs === 0 ? {} : {dataLostMs};
}

export const toDataLost = (lostMs: number): DataLost =>
	lostMs === Infinity ? {dataLostUnbounded: true} : dataLostOf([{dataLostMs: lostMs}]);

export const dataLostMsOf = ({dataLostMs = 0, dataLostUnbounded}: DataLost): number =>
	dataLostUnbounded === true ? Infinity : dataLostMs;

/** Lets subjects with equal disruptions share one entry, so that a thousand guests stay small. */
export function shareAlike(disruptions: readonly Disruption[]): readonly Disruption[] {
	const groups = groupBy(disruptions, disruption => JSON.stringify({...disruption, ids: 0}));
	return [...groups.values()].map(group =>
		group.length === 1 ? group[0] : {...group[0], ids: idsOf(group)},
	);
}

/** Keeps only some of the subjects. An entry that loses none stays the same object. */
export const onlyFor = (
	disruptions: readonly Disruption[],
	isKept: (id: string, disruption: Disruption) => boolean,
): readonly Disruption[] =>
	disruptions.flatMap(disruption => {
		const ids = disruption.ids.filter(id => isKept(id, disruption));
		if (ids.length === disruption.ids.length) {
			return disruption;
		}
		return ids.length === 0 ? [] : {...disruption, ids};
	});

/** Splits an entry into those of its subjects that have the same key. */
export const splitBy = <Key>(
	disruption: Disruption,
	keyOf: (id: string) => Key,
): readonly (readonly [Disruption, Key])[] =>
	[...groupBy(disruption.ids, keyOf)].map(([key, ids]) => [
		ids.length === disruption.ids.length ? disruption : {...disruption, ids},
		key,
	]);

const joinKey = keyJoiner(' ');

/** A key for one subject within its topic. */
export const subjectKey = (disruption: Disruption, id: string): string =>
	joinKey(topicOf(disruption), id);

const indexBySubject = memoize((disruptions: readonly Disruption[]) => {
	const index = new Map<string, Disruption[]>();
	for (const disruption of disruptions) {
		for (const id of disruption.ids) {
			getOrCreate(index, subjectKey(disruption, id), () => []).push(disruption);
		}
	}
	return index;
});

/** The disruptions that one guest, node, store or address has in a topic. */
export const disruptionsOf = (
	disruptions: readonly Disruption[],
	topic: Topic,
	id: string,
): readonly Disruption[] => indexBySubject(disruptions).get(joinKey(topic, id)) ?? [];

/** How much later it can end with other timing. */
export const laterMsOf = ({toMs, atMostMs}: Times): number => (atMostMs ?? toMs ?? 0) - (toMs ?? 0);
