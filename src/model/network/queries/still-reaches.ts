/** Whether packets get through, for many pairs under one removal. Only paths that need what is removed are looked for again. */
import {memoize, memoizeByKey} from '../../../core/memoize.ts';
import type {Network} from '../network.types.ts';
import {virtualGateways} from './address-holders.ts';
import {courseOf} from './legs.ts';
import {pathTo} from './path.ts';
import type {PathQuestion} from './path.types.ts';
import type {Removal} from './removal.ts';
import {opensNoNewPaths} from './no-new-paths.ts';
import {hitBy, type PathNeed, needsOfPath} from './path-needs.ts';

export function stillReaches(
	network: Network,
	removal: Removal,
): (question: PathQuestion) => boolean {
	const hits = hitBy(network, removal);
	const keepsPaths = opensNoNewPaths(network, removal, {reachesAll: true});
	const needsOf = intactNeeds(network);
	return question => {
		const needs = keepsPaths && !mayChangeGateway(network, question) ? needsOf(question) : null;
		return (
			(needs !== null && !needs.some(need => hits.has(need))) ||
			pathTo(network, question, removal) !== null
		);
	};
}

/** A virtual IP may leave a router whose part of the path still works. */
const mayChangeGateway = (network: Network, question: PathQuestion): boolean =>
	virtualGateways(network).size > 0 &&
	(network.overlays.length > 0 || courseOf(network, question).legs.length > 1);

/** What a path needs while nothing is broken; `null`: there is none. */
const intactNeeds = memoize((network: Network) =>
	memoizeByKey(
		(question: PathQuestion): readonly PathNeed[] | null => {
			const path = pathTo(network, question);
			return path && needsOfPath(network, path);
		},
		question => courseOf(network, question),
	),
);
