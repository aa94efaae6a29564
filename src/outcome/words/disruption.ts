/**
 * Puts disruptions into English: who, in which state, for how long, and why. Reasons, what-ifs, tests, stories and the studio all take their words
 * from here. A whole clause is in the present tense, whether it was forecast or seen in a run, so that it can follow "If pve1 fails,".
 */
import {isOneSideOnly} from '../root-causes.ts';
import {groupBy} from '../../core/group-by.ts';
import {listed, oneOrMany} from '../../core/text.ts';
import {formatDurationMs} from '../../core/units.ts';
import {guestsText, nodesText} from '../../engines/readings/words.ts';
import type {Network} from '../../model/network/network.types.ts';
import {resetterOf} from '../../model/network/queries/moved-guests.ts';
import {formatGiB} from '../../model/workload/capacity.ts';
import {storeText} from '../../model/workload/store-text.ts';
import {rootOf} from '../causes.ts';
import {dataLostOf, durationMs, idsOf, isLasting, topicOf} from '../disruptions.ts';
import type {Disruption, Subject} from '../outcome.types.ts';
import {dataLostText} from './amounts.ts';
import {explainCause} from './cause-text.ts';
import {STATE_WORDS} from './state-words.ts';

/** Disruptions that one clause tells. The first stands for all. */
export type Group = readonly [Disruption, ...Disruption[]];

export function nameSubjects(network: Network, subject: Subject, ids: readonly string[]): string {
	switch (subject) {
		case 'guest':
			return guestsText(network, ids);
		case 'node':
			return nodesText(network, ids);
		case 'store':
			return listed(ids.map(storeText));
		case 'address':
			return `the ${oneOrMany(ids, 'address', 'addresses')} ${listed(ids)}`;
		case 'cluster':
			return 'the cluster';
	}
}

/** What does not end by itself needs stronger words. */
const LASTING_WORDS: Partial<typeof STATE_WORDS> = {
	paused: 'hung',
	stalled: 'unusable',
	'read-only': 'read-only and in need of a restart',
};

/** The state without a verb, such as `unreachable to some users` or `reset by watchdog`. */
export function describeState(network: Network, entry: Disruption): string {
	const {state, cause, nodes} = entry;
	const word = (isLasting(entry) ? LASTING_WORDS[state] : undefined) ?? STATE_WORDS[state];
	if (state === 'overfilled' && 'freeBytes' in cause) {
		return `${formatGiB(-cause.freeBytes)} ${word}`;
	}
	if (state === 'reset') {
		return `${word} by ${resetterOf(network)}`;
	}
	if (nodes !== undefined) {
		return `${word} on ${nodesText(network, nodes)}`;
	}
	if (cause.kind === 'node-frozen') {
		return STATE_WORDS.frozen;
	}
	if (isOneSideOnly(cause)) {
		return `${word} from the other side`;
	}
	return cause.extent === 'some-users' ? `${word} to some users` : word;
}

export const isRestarted = ({state, toMs, restartsOn}: Disruption): boolean =>
	state === 'down' && toMs !== null && restartsOn !== undefined;

/** What happens to `count` subjects, such as `stays down`, `restart` or `are paused`. */
export function describeHappening(network: Network, entry: Disruption, count: number): string {
	const {state, cause, evidence} = entry;
	if (isRestarted(entry)) {
		return oneOrMany(count, 'restarts', 'restart');
	}
	const words = describeState(network, entry);
	if ('isUncertain' in cause && evidence === 'static') {
		return `may be ${words} after a restart`;
	}
	const stays = state === 'down' && isLasting(entry) && rootOf(cause) !== 'slow';
	return `${stays ? oneOrMany(count, 'stays', 'stay') : oneOrMany(count, 'is', 'are')} ${words}`;
}

/** A forecast knows only the least that a disruption lasts. */
function describeLength(entry: Disruption): string {
	if (isLasting(entry)) {
		return '';
	}
	const time = formatDurationMs(durationMs(entry));
	const [atLeast, atMost] = isRestarted(entry) ? ['in', 'within'] : ['for', 'for up to'];
	return entry.evidence === 'static' ? ` ${atLeast} ${time} or more` : ` ${atMost} ${time}`;
}

/** The lost data and the cause, to follow what happens. With `isBrief`, the cause has no figure or node of a single guest. */
export function describeDetails(network: Network, group: Group, isBrief: boolean): string {
	const lost = group[0].state === 'down' ? dataLostText(dataLostOf(group)) : null;
	const why = explainCause(network, group[0], isBrief);
	return (lost === null ? '' : `, with ${lost} lost`) + (why && `: ${why}`);
}

/** Groups the disruptions that read the same, apart from their times. */
export const groupAlike = (
	network: Network,
	disruptions: readonly Disruption[],
): readonly Group[] => [
	...groupBy(disruptions, entry =>
		[
			entry.subject,
			describeHappening(network, entry, 1),
			explainCause(network, entry, true),
		].join(),
	).values(),
];

export function describeGroup(network: Network, group: Group): string {
	const [first] = group;
	const {subject, cause} = first;
	const ids = idsOf(group);
	// What is wrong with quorum is a clause of its own.
	const clause =
		subject === 'cluster'
			? explainCause(network, first, false)
			: `${nameSubjects(network, subject, ids)} ${describeHappening(network, first, ids.length)}` +
				describeLength(first) +
				describeDetails(network, group, ids.length > 1);
	if (cause.stoppedMachines !== undefined && topicOf(first) !== 'guests') {
		const hosts = cause.stoppedMachines.map(own => `${own.machine} is a guest of ${own.server}`);
		return `${clause} (${hosts.join(', ')})`;
	}
	return cause.seenWith === undefined ? clause : `as with ${cause.seenWith}, ${clause}`;
}

export const describeDisruption = (network: Network, entry: Disruption): string =>
	describeGroup(network, [entry]);
