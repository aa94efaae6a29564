/** Finds the switches and providers' networks at which the guests' users come in. A server with users has their icon instead. */
import {memoize} from '../../core/memoize.ts';
import type {Network} from '../../model/network/network.types.ts';
import {listUserEntryPoints} from '../../model/network/queries/entry-switches.ts';
import {deviceOf} from '../../model/network/queries/lookup.ts';
import {accessOf, differentlyAttached} from '../../model/network/queries/users.ts';
import type {DeviceBox} from './picture.types.ts';

/** By device id. Nothing is assumed while not even the guests' network is known. */
export const usersByDevice = memoize(
	(network: Network): ReadonlyMap<string, DeviceBox['users']> => {
		const guests = differentlyAttached(network.workload.services);
		const stated = guests.flatMap(({users}) => users?.at ?? []);
		const assumed = [
			...listUserEntryPoints(network).flatMap(({isKnown, switches}) => (isKnown ? switches : [])),
			...guests
				.map(guest => accessOf(network, guest, guest.server))
				.filter(({basis}) => basis === 'assumed')
				.flatMap(({attachments}) => attachments.flatMap(({at}) => at)),
		];
		return new Map(
			[...stated, ...assumed]
				.filter(id => deviceOf(network, id).kind !== 'server')
				.map(id => [id, stated.includes(id) ? 'stated' : 'assumed']),
		);
	},
);
