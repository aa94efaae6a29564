/** The losses of the impact table, sorted by their causes, with what a repair has to know of each. */
import {groupBy} from '../../core/group-by.ts';
import {isOfKind} from '../../model/network/failure-ids.ts';
import type {Network, PortRef} from '../../model/network/network.types.ts';
import type {Guest} from '../../model/network/workload.types.ts';
import {portsAffectedBy} from './_ports.ts';
import {tableFailuresOf} from '../../outcome/catalogue/failures.ts';
import {removalOfDamage} from '../../outcome/forecast/damage.ts';
import {type Forecast, forecastFailures, forecastTable} from '../../outcome/forecast/forecast.ts';
import type {AftermathWithDead} from '../../outcome/forecast/guests.ts';
import {violatingPairs} from '../impact/combinations.ts';
import {findViolations, markDisruptions} from '../impact/demands.ts';
import type {RootCause} from '../../outcome/causes.ts';
import type {Row} from '../../outcome/row.schema.ts';
import {stopsMoreThanGuests} from '../../outcome/severity.ts';
import {about, idsOf, splitBy} from '../../outcome/disruptions.ts';
import type {Disruption} from '../../outcome/outcome.types.ts';
import {findRoots} from '../../outcome/root-causes.ts';

/** What one failure costs for one cause. A dead switch that splits corosync and cuts Ceph's paths yields two of these. */
export type CausedLoss = {
	/** The id of the failure's row, such as `switch:core1`. */
	readonly id: string;
	readonly cause: RootCause;
	readonly store: string | null;
	/** The guests that are lost for this cause alone. */
	readonly guests: readonly Guest[];
	/** The state of the cluster after the failure. It is `null` for a cold start, where no part has failed. */
	readonly after: AftermathWithDead | null;
	/** The interfaces whose traffic matters for this cause, such as those of corosync's first link for a partition. */
	readonly ports: readonly PortRef[];
	/** The `ports` of all causes of this failure together. */
	readonly cutPorts: readonly PortRef[];
};

export const isDeviceLost = ({after}: CausedLoss, device: string): boolean =>
	(after?.removal.devices as ReadonlySet<string> | undefined)?.has(device) === true;

export const isCut = ({after}: CausedLoss, cable: string): boolean =>
	(after?.removal.cables as ReadonlySet<string> | undefined)?.has(cable) === true;

export const listLostDevices = ({after}: CausedLoss): readonly string[] => [
	...(after?.removal.devices ?? []),
];

/** Returns the losses behind these rows. With `isRequired`, only a loss that the requirements do not allow counts. */
export function findCausedLosses(
	network: Network,
	rows: readonly Row[],
	isRequired: boolean,
): readonly CausedLoss[] {
	const ids = new Set(rows.map(({id}) => id));
	const causedLosses = [...(forecastTable(network) ?? []), ...violatingPairs(network)]
		.filter(({failure}) => ids.has(failure.id))
		.flatMap(forecast =>
			causesOfFailure(network, forecast, findLossesToRepair(network, forecast, isRequired)),
		);
	// The vote that lets the cluster survive the loss of a server also lets it start without one.
	const lacksVotes = causedLosses.some(
		({cause, id}) => cause === 'votes' && isOfKind(id, 'server'),
	);
	const coldStarts = rows
		.filter(row => row.class === 'cold-start' && !lacksVotes)
		.map(({id, cause = 'votes'}) => ({...NOTHING_KNOWN, id, cause}));
	return [...causedLosses, ...coldStarts];
}

function findLossesToRepair(
	network: Network,
	forecast: Forecast,
	isRequired: boolean,
): readonly Disruption[] {
	return isRequired
		? findViolations(network, forecast)
		: markDisruptions(network, forecast, {demand: 'restart'}).filter(
				entry => entry.mark !== undefined || stopsMoreThanGuests(entry),
			);
}

/** Forecasts the given failures, and returns the causes of each one's losses. A failure that the design does not have is left out. */
export function forecastCausesByFailure(
	network: Network,
	ids: readonly string[],
	isRequired: boolean,
): ReadonlyMap<string, readonly RootCause[]> {
	const failures = tableFailuresOf(network).filter(({id}) => ids.includes(id));
	return new Map(
		(forecastFailures(network, failures) ?? []).map(forecast => [
			forecast.failure.id,
			findRoots(
				network,
				findLossesToRepair(network, forecast, isRequired),
				forecast.outcome.disruptions,
			).map(({cause}) => cause),
		]),
	);
}

const NOTHING_KNOWN = {store: null, guests: [], after: null, ports: [], cutPorts: []} as const;

/** The store that is lost, or that a guest is cut off from. */
const storeOf = ({subject, cause}: Disruption, id: string): string | null =>
	subject === 'store' ? id : 'store' in cause ? cause.store : null;

function causesOfFailure(
	network: Network,
	{failure, outcome, surviving}: Forecast,
	harmful: readonly Disruption[],
): readonly CausedLoss[] {
	const {id, dead, unpowered, damage} = failure;
	const after = {surviving, dead, unpowered, removal: removalOfDamage([damage])};
	if (harmful.length === 0) {
		// The forecast finds no loss, so only a run showed it. That means that another path is left, but is taken too late.
		return [{...NOTHING_KNOWN, id, cause: 'slow', after}];
	}
	const roots = groupBy(
		findRoots(network, harmful, outcome.disruptions).flatMap(({cause, disruption}) =>
			splitBy(disruption, subject => storeOf(disruption, subject)).map(([entry, store]) => ({
				cause,
				entry,
				store,
			})),
		),
		({cause, store}) => `${cause} ${store ?? ''}`,
	);
	const causedLosses = [...roots.values()].map(sameCause => {
		const [{cause, store}] = sameCause;
		const names = new Set(
			idsOf(
				about(
					sameCause.map(({entry}) => entry),
					'guests',
				),
			),
		);
		const guests = network.workload.services.filter(({name}) => names.has(name));
		return {id, cause, store, guests, after, ports: portsAffectedBy(network, cause, store)};
	});
	const cutPorts = causedLosses.flatMap(({ports}) => ports);
	return causedLosses.map(caused => ({...caused, cutPorts}));
}
