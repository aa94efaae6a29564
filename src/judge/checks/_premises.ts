/** The premises that checks share, such as that the cluster forms. */
import {idleLimitsOf} from '../../model/network/default-limit.ts';
import {lacksLinkInUse} from '../../model/network/delays/open-path.ts';
import type {Requirement} from '../../model/network/network.types.ts';
import {unjoinedByAll} from '../../model/network/queries/unjoined-pairs.ts';
import {requirementsFor} from './_requirements.ts';
import {storageLimits} from './_storage-limit.ts';
import type {Premise} from './check.types.ts';
import {leavesOpen} from './latency/_ranges.ts';
import {
	type PairBudget,
	ringBudgets,
	storageBudgets,
	detourBudgets,
} from './latency/_round-trips.ts';
import {corosyncLinks} from './_network.ts';
import {nameEnds} from './_sentences.ts';

export const clusterHasFormed: Premise = ({network, failed}) => {
	const formation = failed('cluster-forms');
	// `formed` counts the starts in which the cluster formed. If it did in some, the other checks had something to test.
	if (formation !== undefined && Number(formation.values['formed'] ?? 0) === 0) {
		return 'the cluster does not form';
	}
	return lacksLinkInUse(network) ? 'the design lacks the link that corosync uses' : null;
};

export const allNodesMeet: Premise = ({network}) =>
	unjoinedByAll(network, corosyncLinks(network)).length > 0
		? 'not all nodes reach each other'
		: null;

export const distancesAreKnown: Premise = ({network}) => {
	const part = ringBudgets(network)
		.flatMap(({parts}) => parts)
		.find(({kind, highMs}) => highMs === null && kind !== 'short-ping');
	return part === undefined ? null : `the design does not state ${part.title}`;
};

/**
 * The premise that no path's range reaches beyond a limit, unless the design states the deciding delay. Checks judge the typical delays, and could
 * pass regardless.
 */
function withinLimits(
	budgets: readonly PairBudget[],
	limits: readonly Requirement[],
): string | null {
	const open = budgets.find(budget => limits.some(limit => leavesOpen(budget, limit)));
	return open === undefined
		? null
		: `idle round trips between ${nameEnds(open)} may exceed the limit`;
}

export const idleIsKnown: Premise = ({network}) =>
	withinLimits(ringBudgets(network), idleLimitsOf(network.requirements));

export const linkIsFast: Premise = ({network}) =>
	withinLimits(ringBudgets(network), requirementsFor(network, 'rtt'));

export const detoursAreKnown: Premise = ({network}) =>
	withinLimits(detourBudgets(network), requirementsFor(network, 'rtt'));

export const storageIsKnown: Premise = ({network}) =>
	withinLimits(storageBudgets(network), storageLimits(network));

export const multicastLasts: Premise = ({failed}) =>
	failed('multicast-where-needed') === undefined ? null : 'multicast does not reach every node';

export const allVotesCount: Premise = ({failed}) =>
	failed('qdevice-reachable') !== undefined || failed('quorum-configuration')?.gate === true
		? 'not every vote is cast'
		: null;

export const noFenceLoop: Premise = ({failed}) =>
	failed('quorum-configuration')?.flaw === 'fence-loop'
		? 'the fenced node can fence the other after its boot'
		: null;
