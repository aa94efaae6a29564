/** Describes which running guests their users cannot reach. */
import type {HistoryEvent} from '../../engines/interface/history.types.ts';
import type {Network} from '../../model/network/network.types.ts';
import {followScene, type SceneGuest} from '../play/scene.ts';
import type {StorySentence} from './line.types.ts';
import {namedOrCounted} from './words.ts';
import {describeUnreached} from '../../model/network/queries/unreached-text.ts';

/** Returns `null` if users reach every guest that runs. */
export function unreachedText(guests: readonly SceneGuest[]): string | null {
	const lost = guests.filter(({unreached}) => unreached !== undefined);
	const why = lost[0]?.unreached;
	if (why === undefined) {
		return null;
	}
	const names = namedOrCounted(
		lost.map(({name}) => name),
		'guests',
	);
	const which = lost.length > 4 && lost.length === guests.length ? `the ${names}` : names;
	const who = lost.every(({unreached}) => unreached?.extent === 'some-users')
		? 'Some users do not reach'
		: 'Nobody reaches';
	return `${who} ${which}: ${describeUnreached(why.reason).text}.`;
}

/** Reports the users' access when a fault, a repair or a gateway's failover changes it. Guests that move have sentences of their own. */
export function followUsers(network: Network): (event: HistoryEvent) => readonly StorySentence[] {
	const follower = followScene(network);
	let reportedText: string | null = null;
	return event => {
		follower.see(event);
		const isChange =
			event.kind === 'fault' ||
			event.kind === 'device' ||
			(event.kind === 'holder' && event.of.startsWith('address:'));
		if (!isChange) {
			return [];
		}
		const {guests} = follower.scene(event.atMs);
		const text = unreachedText(guests);
		if (text === reportedText) {
			return [];
		}
		reportedText = text;
		if (text !== null) {
			return [{text, tone: 'bad', source: null}];
		}
		return guests.every(({on}) => on !== null)
			? [{text: 'Users reach their guests again.', tone: 'good', source: null}]
			: [];
	};
}
