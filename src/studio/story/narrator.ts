/** Turns the history into sentences that need no manual. What several daemons log about one thing is reported once, when its outcome is clear. */
import {followBeliefs} from '../../engines/interface/beliefs.ts';
import type {HistoryEvent} from '../../engines/interface/history.types.ts';
import type {Network} from '../../model/network/network.types.ts';
import {memberIds} from '../../model/network/queries/lookup.ts';
import type {Disruption} from '../../outcome/outcome.types.ts';
import {faultSentence} from './faults.ts';
import {followLinks} from './links.ts';
import type {StoryLine, StorySentence} from './line.types.ts';
import {memberSentence, tokenSentence} from './membership.ts';
import type {Scene} from '../play/scene.ts';
import {tellDisruptions} from './disruptions.ts';
import {followMoves} from './moves.ts';

/** Returns a function that takes each event once, and tells the whole story up to a scene. */
export function createStory(network: Network) {
	const see = createNarrator(network);
	const told: StoryLine[] = [];
	let seen = 0;
	return (events: readonly HistoryEvent[], scene: Scene): readonly StoryLine[] => {
		for (const event of events.slice(seen)) {
			// The cluster starts before the visitor sees it.
			told.push(...see(event).filter(({atMs}) => atMs >= 0));
		}
		seen = events.length;
		const splits = scene.soFar.filter(({state}) => SPLITS.includes(state));
		return [...told, ...tellDisruptions(network, scene.soFar, scene.moment.atMs)]
			.map(line =>
				line.tone === 'good' && isDuring(splits, line) ? {...line, tone: 'plain' as const} : line,
			)
			.sort((a, b) => Math.round(a.atMs) - Math.round(b.atMs));
	};
}

const SPLITS: readonly Disruption['state'][] = [
	'split-brain',
	'diverged',
	'held-twice',
	'runs-twice',
];

/** The side that goes on first does so a moment before the other. */
const BEFORE_SPLIT_MS = 2000;

/** That one side keeps running, or takes an address, is no good news while the other does the same. */
const isDuring = (splits: readonly Disruption[], {atMs}: StoryLine): boolean =>
	splits.some(
		({fromMs, toMs}) => atMs >= fromMs - BEFORE_SPLIT_MS && atMs < (toMs ?? Infinity) - 1,
	);

function createNarrator(network: Network): (event: HistoryEvent) => readonly StoryLine[] {
	const members = memberIds(network);
	const beliefs = followBeliefs(members);
	const parts = [followLinks(network), followMoves()];
	/** The keys of the present memberships that have been reported, and `token` if the loss of the token has been. */
	const reported = new Set<string>();

	const ofCluster = (event: HistoryEvent): readonly StorySentence[] => {
		if (event.kind === 'token-lost' && !reported.has('token')) {
			reported.add('token');
			return [tokenSentence(network, event.node)];
		}
		const held = beliefs.see(event);
		const belief = 'node' in event ? held.get(event.node) : undefined;
		if (event.kind === 'membership') {
			reported.delete('token');
		}
		if (event.kind !== 'quorum' || belief === undefined) {
			return [];
		}
		const key = `${belief.members.join(' ')} ${event.quorate}`;
		if (reported.has(key)) {
			return [];
		}
		for (const other of reported) {
			// The nodes of this membership have left the one that was reported before.
			if (other.split(' ').some(id => belief.members.includes(Number(id)))) {
				reported.delete(other);
			}
		}
		reported.add(key);
		return [memberSentence(network, belief.members, event.quorate)];
	};

	return event =>
		[ofFaults(network, event), ofCluster(event), ...parts.map(part => part(event))]
			.flat()
			.map((sentence, index) => ({
				...sentence,
				key: `${event.seq}-${index}`,
				atMs: event.atMs,
			}));
}

function ofFaults(network: Network, event: HistoryEvent): readonly StorySentence[] {
	if (event.kind === 'fence' && event.state !== 'reset') {
		const text = `The others can be sure that ${event.node} stopped: its guests may start elsewhere.`;
		return [{text, tone: 'plain', source: 'fencing'}];
	}
	return event.kind === 'fault' ? [faultSentence(network, event)] : [];
}
