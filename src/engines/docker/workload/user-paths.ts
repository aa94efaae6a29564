/** Guests on one bridge with the same users and gateway send their packets along one path, so one probe answers for all of them. */
import {groupBy} from '../../../core/group-by.ts';
import type {DeviceId} from '../../../core/ids.ts';
import {memoize} from '../../../core/memoize.ts';
import type {Network, PortRef} from '../../../model/network/network.types.ts';
import {
	userRoutes,
	type UserRoute,
	type UserRouter,
} from '../../../model/network/queries/user-routes.ts';
import {spareAddress} from '../spare-addresses.ts';

export type UserPath = Omit<UserRoute, 'service'> & {
	/** The names of the guests that take this path. */
	readonly services: readonly [string, ...string[]];
};

export const userPaths = memoize((network: Network): readonly UserPath[] => {
	const groups = groupBy(userRoutes(network), ({guest, users, gateway}) =>
		JSON.stringify([guest, users, gateway]),
	);
	return [...groups.values()].map(([{service, ...path}, ...others]) => ({
		...path,
		services: [service, ...others.map(other => other.service)],
	}));
});

/** Returns the interfaces on which a path's probe needs an address or a route. */
export const portsOn = ({guest, users, gateway}: UserPath): readonly PortRef[] => [
	guest,
	...users,
	...(gateway?.routers ?? []).flatMap(({inside, outside}) => [inside, outside]),
];

export type AddressedRoute = {
	readonly way: UserPath;
	readonly addresses: {readonly guest: string; readonly users: string};
};

/** Gives each path the two addresses of its probe, from a block of four. */
export const addressedRoutes = memoize((network: Network): readonly AddressedRoute[] =>
	userPaths(network).map((way, index) => {
		const at = (offset: number): string => spareAddress(network, 'users', 4 * index + offset);
		return {way, addresses: {guest: at(1), users: at(2)}};
	}),
);

export const routersOn = (device: DeviceId, {way}: AddressedRoute): readonly UserRouter[] =>
	(way.gateway?.routers ?? []).filter(({inside}) => inside.device === device);
