/** Reads a site's `place`. Only the name of a town loads the table of towns. */
import {RingproofError} from '../../../core/errors.ts';
import type {Location} from '../network.types.ts';
import {readCoordinates} from './coordinates.ts';
import {hosterLocation} from './hosters.ts';
import type {PlaceReading} from './place.types.ts';
import {readTown, wellKnownTown} from './towns.ts';

/** Advice and the studio compile a design again after each edit. */
const readings = new Map<string, PlaceReading>();

export function readPlace(place: string): PlaceReading {
	const location = hosterLocation(place.normalize('NFKC'));
	const reading =
		location === null
			? (readings.get(place) ?? readCoordinates(place) ?? readTown(place))
			: {location};
	readings.set(place, reading);
	return reading;
}

/** Returns a place as one text. A design may have coordinates as a list. */
export const formatWrittenPlace = (place: string | readonly number[]): string =>
	typeof place === 'string' ? place : place.join(', ');

/** Returns the place that a site's name suggests, such as `berlin` or `fsn1`. It is only ever the reason for a question. */
export function placeSuggestedBy(name: string): Location | null {
	try {
		return hosterLocation(name) ?? (/\d/.test(name) ? null : wellKnownTown(name));
	} catch (error) {
		// A design without places does not need the table of towns, which a program's bundle may lack.
		if (error instanceof RingproofError) {
			return null;
		}
		throw error;
	}
}
