/** The finding that the nodes are too far apart for one cluster. Its repair changes what all other findings are about. */
import type {Network} from '../../../model/network/network.types.ts';
import {distanceAdvice} from '../../checks/latency/_distance-advice.ts';
import type {Finding} from './schema.ts';
import {isOpenFinding} from './read.ts';

/** Whether this is that finding. The missed limit may block or be a risk, but it no longer counts once the owner has accepted it. */
export const isTooFar = (
	{id, state, unanswered}: Pick<Finding, 'id' | 'state' | 'unanswered'>,
	network: Network,
): boolean =>
	id === 'ring-latency' &&
	isOpenFinding({id, state}) &&
	unanswered !== true &&
	distanceAdvice(network) !== null;
