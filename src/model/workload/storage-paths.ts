/** The paths that the design's storage traffic takes. */
import {memoize} from '../../core/memoize.ts';
import type {Network} from '../network/network.types.ts';
import {type Detour, detoursOf} from '../network/queries/detours.ts';
import {pathTo} from '../network/queries/path.ts';
import {questionFrom} from '../network/queries/routes.ts';
import type {StoragePath} from '../network/queries/storage-paths.ts';
import {sharedStores} from './storage/index.ts';

/** Returns the paths between every two ends that exchange data; pairs that do not reach each other are left out. */
export const storagePaths = memoize((network: Network): readonly StoragePath[] =>
	sharedStores(network)
		.flatMap(({name: store, traffic}) => traffic.map(exchange => ({...exchange, store})))
		.flatMap(({froms, tos, ...traffic}) =>
			froms.flatMap(from =>
				tos
					.filter(to => to.device !== from.device)
					.flatMap(to => {
						const path = pathTo(network, questionFrom(network, from, to.address));
						return path === null ? [] : [{...traffic, from, to, path}];
					}),
			),
		),
);

/** Returns the new path of each storage connection that a single failure hits, where one remains. */
export const storageDetours = memoize((network: Network): readonly Detour[] =>
	detoursOf(network, storagePaths(network), 'all'),
);

/** Like `storageDetours`, but tries only one failure of each group of interchangeable ones. */
export const distinctStorageDetours = memoize((network: Network): readonly Detour[] =>
	detoursOf(network, storagePaths(network), 'distinct'),
);
