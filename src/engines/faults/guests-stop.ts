import * as z from 'zod';

import {defineFault, notRealisable} from './_fault.ts';
import {guestNames, guestsNamed} from './_named-guests.ts';
import {devicesOfTargets} from './_effects.ts';
import {orderIsCarriedOut} from './_postconditions.ts';

export const guestsStop = defineFault({
	kind: 'guests-stop',
	title: 'Planned stop of the guests of',
	description:
		'The guests are shut down on purpose, and started when the fault ends. ' +
		'That time counts neither for `downtimeMax` nor as harm. HA guests need quorum for it, and up to 10 s.',
	accepts: ['node', 'group'],
	unseen: ['ha-manager'],
	params: z.strictObject({
		guests: guestNames
			.optional()
			.describe('Names or ranges. Default: all that the design puts on these servers.'),
	}),
	start({network, targets, params}) {
		const servers = devicesOfTargets(targets);
		const guests =
			params.guests === undefined
				? network.workload.services.filter(({server}) => servers.includes(server))
				: guestsNamed(network, params.guests);
		if (guests.length === 0) {
			throw notRealisable('The design puts no guest on these servers.');
		}
		return [
			{kind: 'guests-off', guests: guests.map(({name}) => name)},
			...guests.flatMap(({machine}) =>
				machine === null ? [] : ({kind: 'device', device: machine, action: 'stop'} as const),
			),
		];
	},
	ensures: orderIsCarriedOut,
});
