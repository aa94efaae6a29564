/** Chooses the NIC that is to stand in for another one, so that the two do not fail with one card. */
import {parseRateBps} from '../../core/units.ts';
import type {DesignSpec} from '../design/design.types.ts';
import {cardInName} from '../network/card-names.ts';
import {endsFrom, linesAt, nextName, nicOf} from './spec.ts';

type Beside = {readonly server: string; readonly nic: string};

/** Takes the first spare NIC. If that is on the card of `nic`, it prefers one on another card that has no cable of another speed. */
export function chooseSpareBeside(
	spec: DesignSpec,
	{server, nic}: Beside,
	spares: readonly string[],
): string | undefined {
	const [first] = spares;
	const card = cardInName(nic);
	if (card === null || cardInName(first ?? '') !== card) {
		return first;
	}
	const ratesOn = (name: string) =>
		linesAt(spec, server)
			.filter(line => cardInName(nicOf(endsFrom(line, server)[0])) === name)
			.map(({settings: {rate}}) => (typeof rate === 'string' ? parseRateBps(rate) : null));
	const isLike = (other: string | null): boolean =>
		other !== null && other !== card && ratesOn(other).every(rate => ratesOn(card).includes(rate));
	return spares.find(spare => isLike(cardInName(spare))) ?? first;
}

/** Returns `like` if it is free, or else the next free name. A NIC that is bought is a new card: `ens2f0` follows `ens1f0`, and `enp66s0` follows `enp65s0`. */
export function nextInterfaceName(like: string, taken: readonly string[]): string {
	const card = cardInName(like);
	if (card === null || !taken.includes(like)) {
		return nextName(like, taken);
	}
	// Of a name with a bus, the bus is counted up. Its slot is nearly always 0.
	const placeOf = (name: string): string => name.replace(/(?<=p\d+)s\d+$/, '');
	const places = taken.map(name => placeOf(cardInName(name) ?? ''));
	return like.replace(placeOf(card), nextName(placeOf(card), places));
}
