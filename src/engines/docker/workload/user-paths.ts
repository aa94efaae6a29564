/** Guests on one bridge with the same users and gateway send their packets along one path, so one probe answers for all of them. */
import {groupBy} from '../../../core/group-by.ts';
import {onceEach} from '../../../core/once-each.ts';
import type {Network, PortRef} from '../../../model/network/network.types.ts';
import {userRoutes, type UserRoute} from '../../../model/network/queries/user-routes.ts';

export type UserPath = Omit<UserRoute, 'service'> & {
	/** The names of the guests that take this path. */
	readonly services: readonly [string, ...string[]];
};

export const userPaths = onceEach((network: Network): readonly UserPath[] => {
	const alike = groupBy(userRoutes(network), ({guest, users, gateway}) =>
		JSON.stringify([guest, users, gateway]),
	);
	return [...alike.values()].map(([{service, ...path}, ...others]) => ({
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
