/** Finds the runs in which a cable or a switch failed with its links up, and merges them with its forecast. */
import {groupBy} from '../../../core/group-by.ts';
import type {ScenarioRun} from '../../../engines/interface/run.types.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {interchangeableDomains} from '../../../model/network/queries/distinct-failures.ts';
import type {Forecast} from '../../../outcome/forecast/forecast.ts';
import {type ObservedFault, observationsOf} from '../../../outcome/history/single-fault.ts';
import {type Tested, withRuns} from '../row.ts';
import {signatureOfDomain, signatureOfEffects} from '../../../outcome/catalogue/single-failures.ts';
import {byAnalogy} from '../table.ts';
import {hasId} from '../../../core/named-items.ts';

export type SilentTest = Tested & {readonly isOneWay?: boolean};

/** Groups these runs by the id of the part's row. A run that is evidence for a row already is left out. */
export function findSilentRuns(
	network: Network,
	runs: readonly ScenarioRun[],
): ReadonlyMap<string, readonly ObservedFault[]> {
	const silent = observationsOf(network, runs).filter(isSilentCut);
	if (silent.length === 0) {
		return new Map();
	}
	const domains = groupBy(network.failureDomains, domain => signatureOfDomain(network, domain));
	const matched = silent.flatMap(observation => {
		const asLostLinks = observation.fault.effects.map(effect =>
			effect.kind === 'cut'
				? {...effect, mode: 'no-carrier' as const, direction: 'both' as const}
				: effect,
		);
		const alike = domains.get(signatureOfEffects(network, asLostLinks) ?? '') ?? [];
		return alike.map(domain => ({...observation, domain}));
	});
	return groupBy(matched, ({domain}) => domain.id);
}

const isSilentCut = ({fault: {effects}, failures, lasted}: ObservedFault): boolean =>
	lasted &&
	failures.length === 0 &&
	effects.length > 0 &&
	effects.every(
		effect => effect.kind === 'cut' && effect.mode === 'silent' && !effect.passesLinkLocal,
	);

type RowLookup = {
	readonly findForecast: (id: string) => Forecast | undefined;
	/** Whether this is more than the part costs with a lost link. */
	readonly isWorse: (tested: Tested) => boolean;
};

/** Returns what these runs show of each part. A run also stands for the untested parts that are interchangeable with its own. */
export function testSilently(
	network: Network,
	silentRuns: ReadonlyMap<string, readonly ObservedFault[]>,
	{findForecast, isWorse}: RowLookup,
): ReadonlyMap<string, readonly SilentTest[]> {
	const all = [...silentRuns].flatMap(([id, observations]) =>
		observations.flatMap(observation => {
			const forecast = findForecast(id);
			const tested = forecast && withRuns(network, forecast, [observation]);
			if (tested === undefined || !isWorse(tested)) {
				return [];
			}
			const isOneWay = observation.fault.effects.some(
				effect => effect.kind === 'cut' && effect.direction !== 'both',
			);
			const untested = interchangeableDomains(network)
				.filter(group => hasId(group, id))
				.flat()
				.flatMap(domain => (silentRuns.has(domain.id) ? [] : (findForecast(domain.id) ?? [])));
			return [tested, ...untested.map(other => byAnalogy(network, other, tested))].map(own => ({
				...own,
				isOneWay,
			}));
		}),
	);
	return groupBy(all, ({forecast}) => forecast.failure.id);
}
