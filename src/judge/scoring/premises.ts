/**
 * The premises of checks, such as that the cluster forms. If a premise does not hold, a check that found no flaw has tested nothing, so its pass is
 * withdrawn. It gets no finding, because another check reports the cause. A flaw that it did find still counts.
 */
import type {CheckId} from '../../model/network/check-ids.ts';
import {idleLimitsOf} from '../../model/network/default-limit.ts';
import {lacksLinkInUse} from '../../model/network/delays/open-path.ts';
import type {Network, Requirement} from '../../model/network/network.types.ts';
import {unjoinedByAll} from '../../model/network/queries/unjoined-pairs.ts';
import {requirementsFor} from '../checks/_requirements.ts';
import {storageLimits} from '../checks/_storage-limit.ts';
import {readOutcomeFlags} from '../checks/_flags.ts';
import {leavesOpen} from '../checks/latency/_ranges.ts';
import type {CheckResult} from './result.types.ts';
import {untested} from '../checks/_outcome.ts';
import {
	type PairBudget,
	ringBudgets,
	storageBudgets,
	detourBudgets,
} from '../checks/latency/_round-trips.ts';

type Facts = {
	readonly network: Network;
	readonly failed: (id: CheckId) => CheckResult | undefined;
};

/** Returns a clause that says why the premise does not hold, or `null` if it holds. */
type Premise = (facts: Facts) => string | null;

const clusterForms: Premise = ({network, failed}) => {
	const formation = failed('cluster-forms');
	// `formed` counts the starts in which the cluster formed. If it did in some, the other checks had something to test.
	if (formation !== undefined && Number(formation.values['formed'] ?? 0) === 0) {
		return 'the cluster does not form';
	}
	return lacksLinkInUse(network) ? 'the design lacks the link that corosync uses' : null;
};

const allNodesMeet: Premise = ({network}) =>
	unjoinedByAll(network, network.cluster?.rings ?? []).length > 0
		? 'not all nodes reach each other'
		: null;

const distancesAreKnown: Premise = ({network}) => {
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
		: `idle round trips between ${open.from.device} and ${open.to.device} may exceed the limit`;
}

const idleIsKnown: Premise = ({network}) =>
	withinLimits(ringBudgets(network), idleLimitsOf(network.requirements));

const linkIsFast: Premise = ({network}) =>
	withinLimits(ringBudgets(network), requirementsFor(network, 'rtt'));

const detoursAreKnown: Premise = ({network}) =>
	withinLimits(detourBudgets(network), requirementsFor(network, 'rtt'));

const storageIsKnown: Premise = ({network}) =>
	withinLimits(storageBudgets(network), storageLimits(network));

const multicastLasts: Premise = ({failed}) =>
	failed('multicast-where-needed') === undefined ? null : 'multicast does not reach every node';

const allVotesCount: Premise = ({failed}) =>
	failed('qdevice-reachable') !== undefined || failed('quorum-configuration')?.gate === true
		? 'not every vote is cast'
		: null;

const noFenceLoop: Premise = ({failed}) => {
	const options = failed('quorum-configuration');
	return options !== undefined && readOutcomeFlags(options).risksQuorum === true
		? 'the fenced node can fence the other after its boot'
		: null;
};

const PREMISES: Readonly<Partial<Record<CheckId, readonly Premise[]>>> = {
	'required-failures-survived': [clusterForms],
	'quorum-through-every-single-failure': [clusterForms],
	'single-points-of-failure': [clusterForms],
	'redundant-ring-links': [clusterForms],
	'outage-after-fault': [clusterForms],
	'service-away-after-fault': [clusterForms],
	'services-come-back': [clusterForms],
	'resets-leave-a-cluster': [clusterForms],
	'fencing-reaches-lost-nodes': [clusterForms],
	'comes-together-again': [clusterForms],
	'fencing-race': [clusterForms, noFenceLoop],
	'even-votes': [allVotesCount],
	'multicast-loss': [allNodesMeet, multicastLasts],
	'packet-loss': [allNodesMeet],
	'ring-jitter': [allNodesMeet],
	'ring-mtu': [allNodesMeet],
	'ring-latency': [allNodesMeet, idleIsKnown],
	'latency-effects': [allNodesMeet, distancesAreKnown],
	'ring-under-load': [allNodesMeet, distancesAreKnown, linkIsFast],
	'figures-after-failure': [allNodesMeet, distancesAreKnown, detoursAreKnown, storageIsKnown],
	'storage-latency': [storageIsKnown],
};

export function withoutUntestedPasses(
	results: readonly CheckResult[],
	network: Network,
): readonly CheckResult[] {
	const facts: Facts = {
		network,
		failed: id => results.find(result => result.id === id && result.status === 'fail'),
	};
	return results.map(result => {
		const premises = result.status === 'pass' ? (PREMISES[result.id] ?? []) : [];
		const [unmet] = premises.flatMap(premise => premise(facts) ?? []);
		return unmet === undefined ? result : untested(result, unmet);
	});
}
