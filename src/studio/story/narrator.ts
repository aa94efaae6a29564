/** Turns the history into sentences that need no manual. What several daemons log about one thing is reported once, when its outcome is clear. */
import {followBeliefs} from '../../engines/interface/beliefs.ts';
import type {HistoryEvent} from '../../engines/interface/history.types.ts';
import type {Network} from '../../model/network/network.types.ts';
import {memberIds} from '../../model/network/queries/lookup.ts';
import {faultSentence} from './faults.ts';
import {followLinks} from './links.ts';
import type {StoryLine, StorySentence} from './line.types.ts';
import {memberSentence, tokenSentence} from './membership.ts';
import {followGuests} from './follow-guests.ts';
import {followVote} from './qdevice.ts';
import {followStores} from './stores.ts';
import {followUsers} from './users.ts';

export type Narrator = {readonly see: (event: HistoryEvent) => readonly StoryLine[]};

export function createNarrator(network: Network): Narrator {
	const members = memberIds(network);
	const beliefs = followBeliefs(members);
	const parts = [
		followLinks(network),
		followVote(network),
		followStores(network),
		followGuests(network),
		followUsers(network),
	];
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

	return {
		see: event =>
			[ofFaults(network, event), ofCluster(event), ...parts.map(part => part(event))]
				.flat()
				.map((sentence, index) => ({
					...sentence,
					key: `${event.seq}-${index}`,
					atMs: event.atMs,
				})),
	};
}

function ofFaults(network: Network, event: HistoryEvent): readonly StorySentence[] {
	return event.kind === 'fault' ? [faultSentence(network, event)] : [];
}
