/** Forecasts the outcome of each failure, from the design alone and without a run. */
import type {DeviceId} from '../../core/ids.ts';
import {isOfStack} from '../../model/network/failure-ids.ts';
import {removalOfDamage} from './damage.ts';
import {
	type SurvivingState,
	type SurvivingStates,
	forecastSurvivingStates,
} from './surviving-states.ts';
import type {Network} from '../../model/network/network.types.ts';
import {fenceAgentOf} from '../../model/network/queries/fencing.ts';
import {serverIds} from '../../model/network/queries/lookup.ts';
import {NOTHING_REMOVED} from '../../model/network/queries/removal.ts';
import {forecastAddresses} from './addresses.ts';
import {type AftermathWithDead, forecastGuests, hasOnlyLocalDisk} from './guests.ts';
import {forecastUsers} from './users.ts';
import {partitionsOf} from './votes.ts';
import {memoize} from '../../core/memoize.ts';
import {type FailureState, withGuestMachines} from './guest-machines.ts';
import type {Failure} from '../catalogue/failure.types.ts';
import {tableFailuresOf} from '../catalogue/failures.ts';
import {forecastStores} from './stores.ts';
import {listBlindSpots} from '../blind-spots.ts';
import {idsOf, onlyFor, shareAlike} from '../disruptions.ts';
import {withFirstCauses} from '../first-causes.ts';
import type {Disruption, Outcome} from '../outcome.types.ts';
import {forecastNodes, forecastQuorum} from './cluster.ts';
import {getOrCreate} from '../../core/get-or-create.ts';

export type Forecast = {
	readonly failure: Failure;
	readonly outcome: Outcome;
	/** What is left of the cluster. */
	readonly surviving: SurvivingState;
	/** Where a lost site leaves too few votes: the outcome once somebody has lowered the expected votes at the other site. */
	readonly afterTakeover?: Outcome;
};

type Forecasts = readonly Forecast[] | null;

/** Forecasts the failures of the impact table. Returns `null` if the design has nothing to lose or corosync refuses its quorum section. */
export const forecastTable = memoize((network: Network) =>
	forecastFailures(network, tableFailuresOf(network)),
);

/** Forecasts any list of failures, such as one direction of a cable, or two failures at once. */
export function forecastFailures(network: Network, failures: readonly Failure[]): Forecasts {
	const found =
		forecastSurvivingStates(network, failures) ?? statesWithoutCluster(network, failures);
	if (found === null) {
		return null;
	}
	const guestsAfter = createGuestForecaster(network, found.healthy);
	return failures.map((failure, index) => {
		const surviving = found.after[index] ?? found.healthy;
		const disruptions = withGuestMachines(network, {failure, surviving}, stage =>
			disruptionsAfter(network, {...stage, healthy: found.healthy, guestsAfter}),
		);
		const forecast = {failure, outcome: toOutcome(network, disruptions), surviving};
		const lowered = withLoweredVotes(network, forecast);
		if (lowered === null) {
			return forecast;
		}
		const rest = disruptionsAfter(network, {
			failure,
			surviving: lowered,
			healthy: found.healthy,
			guestsAfter: after => shareAlike(forecastGuests(network, after)),
		});
		return {...forecast, afterTakeover: toOutcome(network, rest)};
	});
}

const toOutcome = (network: Network, disruptions: readonly Disruption[]): Outcome => ({
	disruptions: withFirstCauses(network, disruptions),
	unseen: listBlindSpots(network, disruptions),
});

function withLoweredVotes(
	network: Network,
	{failure, outcome, surviving}: Forecast,
): SurvivingState | null {
	if (
		failure.class !== 'site' ||
		!outcome.disruptions.some(({cause}) => cause.kind === 'too-few-votes') ||
		network.workload.services.every(hasOnlyLocalDisk)
	) {
		return null;
	}
	const [partition, ...others] = partitionsOf(
		network,
		failure.dead,
		removalOfDamage([failure.damage]),
	);
	return partition === undefined || others.length > 0
		? null
		: {...surviving, quorate: new Set(partition), outcome: 'reduced'};
}

/** Returns the surviving states of a design that has floating addresses, but no cluster or shared storage. */
function statesWithoutCluster(
	network: Network,
	failures: readonly Failure[],
): SurvivingStates | null {
	const {cluster, workload} = network;
	if (cluster !== null || workload.addresses.length === 0) {
		return null;
	}
	const servers = serverIds(network);
	const without = (dead: ReadonlySet<DeviceId>): SurvivingState => ({
		powered: new Set(servers.filter(id => !dead.has(id))),
		quorate: null,
		outcome: 'whole',
		users: new Map(),
		divergedStores: new Set(),
	});
	return {healthy: without(new Set()), after: failures.map(({dead}) => without(dead))};
}

type ForecastGuests = (after: AftermathWithDead) => readonly Disruption[];

/** Returns a function for the guests' disruptions that did not exist before the failure. It caches, because most failures leave one of a few states. */
function createGuestForecaster(network: Network, healthy: SurvivingState): ForecastGuests {
	const intact = {surviving: healthy, dead: new Set<DeviceId>(), removal: NOTHING_REMOVED};
	const before = new Set(idsOf(forecastGuests(network, intact)));
	const findNew: ForecastGuests = after =>
		shareAlike(onlyFor(forecastGuests(network, after), id => !before.has(id)));
	if (fenceAgentOf(network.cluster) !== null) {
		// Who can fence whom depends on the paths that are left as well.
		return findNew;
	}
	const known = new Map<string, readonly Disruption[]>();
	return after => {
		const {powered, quorate, users, outdated = [], divergedStores, outcome} = after.surviving;
		const sets = [
			after.dead,
			after.withoutCorosync ?? [],
			powered,
			quorate ?? [],
			outdated,
			divergedStores,
			...users.values(),
		];
		const key = [outcome, ...sets.map(set => [...set].join())].join(' ');
		return getOrCreate(known, key, () => findNew(after));
	};
}

type StateChange = FailureState & {
	readonly healthy: SurvivingState;
	readonly guestsAfter: ForecastGuests;
};

function disruptionsAfter(
	network: Network,
	{failure, surviving, healthy, guestsAfter}: StateChange,
): readonly Disruption[] {
	const {dead, damage, unpowered} = failure;
	const removal = removalOfDamage([damage]);
	const after: AftermathWithDead = {
		surviving,
		dead,
		removal,
		unpowered,
		withoutCorosync: [...(damage.corosync ?? [])],
	};
	const guests = guestsAfter(after);
	// A stack fails as a whole when it restarts, and then comes back. Unless the design names its users, their wait is only a risk.
	const users = forecastUsers(network, {removal, guests, quorate: surviving.quorate}).map(entry =>
		entry.isForecastOnly && isOfStack(network, failure.id)
			? {...entry, isAssumed: true as const}
			: entry,
	);
	return [
		...forecastNodes(network, after, healthy),
		...forecastQuorum(network, after, failure),
		...forecastStores(network, {surviving, healthy}, failure),
		...forecastAddresses(network, removal),
		...guests,
		...users,
	];
}
