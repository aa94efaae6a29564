/** The questions of `init` for the places of two sites, or of rented nodes in several data centres. */
import {isTitle, PLACE_FORMS, placeQuestions} from '../../model/draft/answers.types.ts';
import {distanceKmOf} from '../../model/network/places/distances.ts';
import {readPlace} from '../../model/network/places/read-place.ts';
import type {Step} from './init-prompts.ts';

/** Asks for one place, unless an earlier reply was empty or a distance. */
export const placeStep = (index: number): Step => ({
	isOpen(known) {
		const {where, isSpread, places, placeReplies = []} = known;
		return (
			(where === 'sites' || isSpread === true) &&
			places === undefined &&
			index < placeQuestions(known).length &&
			placeReplies.every(reply => reply !== '' && distanceKmOf(reply) === null)
		);
	},
	prompt: known => ({
		text: `${placeQuestions(known)[index] ?? ''} Give ${PLACE_FORMS}, or press Enter to leave it open.`,
		keepsCase: true,
		parse: reply =>
			hintAt(reply) === null ? {placeReplies: [...(known.placeReplies ?? []), reply]} : undefined,
		help: reply => hintAt(reply) ?? '',
	}),
});

/** Returns what is wrong with a reply for a place, or `null`. */
function hintAt(reply: string): string | null {
	if (!isTitle(reply)) {
		return reply === '' ? null : `Give ${PLACE_FORMS}.`;
	}
	const reading = distanceKmOf(reply) === null ? readPlace(reply) : null;
	if (reading === null || 'location' in reading) {
		return null;
	}
	const {message, remedy} = 'doubt' in reading ? reading.doubt : reading.mistake;
	return `${message} ${remedy}`;
}
