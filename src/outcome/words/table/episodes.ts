/** Chooses what the table tells of each subject in one run. */
import type {Asked} from './asked.ts';
import {groupBy} from '../../../core/group-by.ts';
import {minOf} from '../../../core/lists.ts';
import {coversMoment, dataLostOf, isLasting} from '../../disruptions.ts';
import type {Disruption, Outcome} from '../../outcome.types.ts';
import {isNoticed} from '../../severity.ts';
import {isRestarted} from '../disruption.ts';

/** What happened to one subject in one run. Only episodes with one `key` can be the same in two runs. */
export type Episode = {
	readonly key: string;
	readonly id: string;
	readonly entry: Disruption;
	readonly count: number;
	readonly outcome: Outcome;
};

/** Seeds shift the beginning of an episode by less than this. */
const SHIFT_MS_MAX = 60_000;

/** Groups the episodes of all seeds, so that each group has what one line tells. */
export function matchEpisodes(asked: Asked): readonly (readonly [Episode, ...Episode[]])[] {
	const all = asked.outcomes.flatMap(outcome => listEpisodes(outcome, asked));
	return [...groupBy(all, ({key}) => key).values()].flatMap(alike => {
		const groups: [Episode, ...Episode[]][] = [];
		for (const episode of alike) {
			const group = groups.find(
				others =>
					others.every(({outcome}) => outcome !== episode.outcome) &&
					others.some(({entry}) => Math.abs(entry.fromMs - episode.entry.fromMs) < SHIFT_MS_MAX),
			);
			if (group === undefined) {
				groups.push([episode]);
			} else {
				group.push(episode);
			}
		}
		return groups;
	});
}

function listEpisodes(outcome: Outcome, {verbose}: Asked): readonly Episode[] {
	const all = outcome.disruptions
		.filter(({subject}) => subject !== 'cluster')
		.flatMap(entry => entry.ids.map(id => ({id, entry})))
		.sort((a, b) => a.entry.fromMs - b.entry.fromMs);
	return [...groupBy(all, ({id, entry}) => `${entry.subject} ${id}`)].flatMap(([key, group]) => {
		const [{id}] = group;
		const own = joinAcrossResets(withoutFailedStarts(group.map(({entry}) => entry)));
		const told = own.filter(entry => verbose || !own.some(other => overshadows(other, entry)));
		return [...groupBy(told, ({state}) => state)].flatMap(([state, entries]) => {
			const passing = entries.filter(entry => !isLasting(entry));
			const last = passing.at(-1);
			// What comes and goes gets one line.
			const episodes =
				last !== undefined && passing.length > 2 && !verbose
					? [
							{
								entry: {
									...last,
									fromMs: minOf(passing.map(({fromMs}) => fromMs)),
									...dataLostOf(passing),
								},
								count: passing.length,
							},
						]
					: passing.map(entry => ({entry, count: 1}));
			const lasting = entries.find(isLasting);
			return [
				...episodes.map(episode => ({...episode, id, outcome, key: `${key} ${state} passing`})),
				...(lasting ? [{entry: lasting, count: 1, id, outcome, key: `${key} ${state}`}] : []),
			];
		});
	});
}

/** A node that is reset for lack of quorum, and boots without it, has lost it once. */
function joinAcrossResets(entries: readonly Disruption[]): readonly Disruption[] {
	const isJoined = (first: Disruption, second: Disruption): boolean =>
		first.state === 'without-quorum' &&
		second.state === first.state &&
		entries.some(
			({state, fromMs, toMs}) =>
				state === 'reset' && fromMs === first.toMs && toMs === second.fromMs,
		);
	const beginningOf = (entry: Disruption): number => {
		const before = entries.find(other => isJoined(other, entry));
		return before === undefined ? entry.fromMs : beginningOf(before);
	};
	return entries
		.filter(entry => !entries.some(later => isJoined(entry, later)))
		.map(entry => ({...entry, fromMs: beginningOf(entry)}));
}

/** A pause says nothing of a guest that is down meanwhile, and one that nobody notices says little beside one that everybody does. */
const overshadows = (other: Disruption, entry: Disruption): boolean =>
	['paused', 'stalled', 'unreachable'].includes(entry.state) &&
	(other.state === 'down'
		? coversMoment(other, entry.fromMs) && (entry.toMs ?? Infinity) <= (other.toMs ?? Infinity)
		: isNoticed(other) && !isNoticed(entry));

const isFailedStart = (restart: Disruption, lost: Disruption): boolean =>
	isRestarted(restart) &&
	lost.cause.kind === 'no-memory' &&
	lost.fromMs <= (restart.toMs ?? 0) &&
	restart.fromMs < (lost.toMs ?? Infinity);

/** A guest does not restart where it does not fit. So it is down from when it stopped. */
function withoutFailedStarts(entries: readonly Disruption[]): readonly Disruption[] {
	return entries
		.filter(entry => !entries.some(lost => isFailedStart(entry, lost)))
		.map(entry => {
			const starts = entries.filter(restart => isFailedStart(restart, entry));
			const fromMs = minOf([entry, ...starts].map(own => own.fromMs));
			return {...entry, fromMs};
		});
}
