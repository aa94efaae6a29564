/** What the HA manager sees of a cluster while a forecast moves its guests. */
import type {DeviceId} from '../../core/ids.ts';
import {memoize} from '../../core/memoize.ts';
import type {ClusterView} from '../cluster/ha/select-node.ts';
import type {Network} from '../network/network.types.ts';
import {memberIds} from '../network/queries/lookup.ts';
import {type HaGuest, haGuests, unmanagedLoad} from './ha-rules.ts';

export const haGuestsByName = memoize(
	(network: Network) => new Map(haGuests(network).map(guest => [guest.name, guest])),
);

const guestCounts = memoize((network: Network): ReadonlyMap<string, number> => {
	const counts = new Map(unmanagedLoad(network));
	for (const {home} of haGuests(network)) {
		counts.set(home, (counts.get(home) ?? 0) + 1);
	}
	return counts;
});

export function trackMoves(network: Network, isOnline: (node: DeviceId) => boolean) {
	const managed = haGuestsByName(network);
	const counts = new Map(guestCounts(network));
	const moved = new Map<string, DeviceId>();
	const online = new Set<string>(memberIds(network).filter(isOnline));
	const view: ClusterView = {
		isOnline: node => online.has(node),
		nodesOf(name) {
			const node = moved.get(name) ?? managed.get(name)?.home;
			return node === undefined ? [] : [node];
		},
		guestCount: node => counts.get(node) ?? 0,
	};
	const move = (name: string, to: DeviceId): void => {
		view.nodesOf(name).forEach(from => counts.set(from, view.guestCount(from) - 1));
		counts.set(to, view.guestCount(to) + 1);
		moved.set(name, to);
	};
	const nodeOf = ({name, home}: HaGuest): DeviceId => moved.get(name) ?? home;
	return {view, move, nodeOf};
}
