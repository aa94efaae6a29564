/** Resolves the guests that a fault's parameters name. */
import * as z from 'zod';

import {suggest} from '../../core/nearest.ts';
import type {Network} from '../../model/network/network.types.ts';
import {guestNamed} from '../../model/network/queries/moved-guests.ts';
import type {Guest} from '../../model/network/workload.types.ts';
import {notRealisable} from './_fault.ts';
import {namesIn} from './_selectors.ts';

export const guestNames = z
	.array(z.string(), {error: 'a list of guests, such as `[web, vm1..10]`'})
	.min(1);

export function guestsNamed(network: Network, names: readonly string[]): readonly Guest[] {
	return names.flatMap(namesIn).map(name => {
		const guest = guestNamed(network, name);
		if (guest === undefined) {
			const valid = listGuestNames(network);
			throw notRealisable(`The design has no guest "${name}".`, suggest(name, valid, 'Valid'));
		}
		return guest;
	});
}

export const listGuestNames = ({workload}: Network): readonly string[] =>
	workload.services.map(({name}) => name);
