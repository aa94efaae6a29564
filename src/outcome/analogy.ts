/**
 * Derives the outcome of a part's failure from the runs of an interchangeable part, since only one of them is tested. The part keeps its own
 * guests and capacity. It takes the times from those runs, and whatever differed from their forecast.
 */
import {difference, intersection} from 'es-toolkit/array';
import type {DeviceId} from '../core/ids.ts';
import {maxOf} from '../core/lists.ts';
import {SLOWEST_TURNS_RATIO} from '../model/cluster/ha/times.ts';
import type {Network} from '../model/network/network.types.ts';
import type {Guest} from '../model/network/workload.types.ts';
import type {Failure} from './catalogue/failure.types.ts';
import {disruptionsOf, isLasting, isRestart, onlyFor, topicOf} from './disruptions.ts';
import {nodeIds} from './forecast/guests.ts';
import type {Forecast} from './forecast/forecast.ts';
import type {Disruption, Outcome, WithOutcome} from './outcome.types.ts';
import {worstFirst} from './severity.ts';
import {summarise} from './summary.ts';
import {cablesOfDevices, devicesJoinedBy} from '../model/network/queries/cable-ends.ts';

type Tested = WithOutcome & {readonly forecast: Forecast};

export function outcomeByAnalogy(network: Network, forecast: Forecast, tested: Tested): Outcome {
	const predicted = tested.forecast.outcome.disruptions;
	const seen = tested.outcome.disruptions.toSorted(worstFirst);
	const restartsMs = predicted.filter(isRestart).map(({toMs}) => toMs ?? 0);
	const lastRestartMs = restartsMs.length === 0 ? Infinity : maxOf(restartsMs);
	// A forecast stays as it is if the runs could not test its kind. Otherwise it gets their times, or is dropped if they did not show it.
	const confirmed = forecast.outcome.disruptions.flatMap(entry => {
		const twin = seen.find(other => isSameKind(other, entry));
		if (twin === undefined) {
			const isTested = predicted.some(other => isSameKind(other, entry));
			return isTested && entry.isForecastOnly !== true ? [] : entry;
		}
		const {fromMs, toMs, atMostMs, evidence} = twin;
		// This part's guests may crowd on one node more than the tested one's did, and so wait longer for their starts.
		const laterMs = isRestart(entry) ? Math.max(0, (entry.toMs ?? 0) - lastRestartMs) : 0;
		const latest = atMostMs !== undefined && {atMostMs: atMostMs + SLOWEST_TURNS_RATIO * laterMs};
		return {...entry, fromMs, toMs, ...latest, evidence};
	});
	const counterparts = pairServers(network, tested.forecast.failure, forecast.failure);
	const unpredicted = onlyFor(
		seen,
		(id, entry) =>
			!disruptionsOf(predicted, topicOf(entry), id).some(other => isSameKind(other, entry)),
	).map(entry =>
		swapSubjects(network, entry, {counterparts, title: tested.forecast.failure.title}),
	);
	return summarise({
		disruptions: [...confirmed, ...unpredicted.filter(({ids}) => ids.length > 0)],
		unseen: tested.outcome.unseen,
	});
}

/** A node's reset is forecast without its end. */
const isSameKind = (a: Disruption, b: Disruption): boolean =>
	a.subject === b.subject &&
	a.state === b.state &&
	(a.subject === 'node' || isLasting(a) === isLasting(b)) &&
	(!isLasting(a) || a.subject !== 'guest' || a.cause.kind === b.cause.kind);

/** Pairs the servers that only one of two failures touches, because their roles are swapped. */
function pairServers(network: Network, there: Failure, here: Failure): ReadonlyMap<string, string> {
	const touchedBy = ({dead, damage}: Failure): readonly DeviceId[] => {
		const ends = [...(damage.cables ?? []), ...cablesOfDevices(network, [...dead])].flatMap(id =>
			devicesJoinedBy(network, id),
		);
		const stopped = nodeIds(network).filter(node => dead.has(node));
		return stopped.length > 0 ? stopped : intersection(nodeIds(network), ends);
	};
	const [own, other] = [touchedBy(here), touchedBy(there)];
	const onlyHere = difference(own, other);
	return new Map(
		difference(other, own).flatMap((node, index) => {
			const twin = onlyHere[index] ?? node;
			return [
				[node, twin],
				[twin, node],
			];
		}),
	);
}

type Swap = {readonly counterparts: ReadonlyMap<string, string>; readonly title: string};

/** The guests of a swapped node stand for those of its counterpart that are like them. */
function swapSubjects(
	network: Network,
	entry: Disruption,
	{counterparts, title}: Swap,
): Disruption {
	const swap = (node: string): string => counterparts.get(node) ?? node;
	if (entry.subject !== 'guest') {
		return entry.subject === 'node' ? {...entry, ids: entry.ids.map(swap)} : entry;
	}
	const kindOf = ({storage, highlyAvailable}: Guest, node: string): string =>
		`${node} ${storage} ${highlyAvailable}`;
	const named = new Set(entry.ids);
	const {services} = network.workload;
	const hit = new Set(
		services.flatMap(guest => (named.has(guest.name) ? kindOf(guest, swap(guest.server)) : [])),
	);
	const ids = services.flatMap(guest => {
		const isHit = counterparts.has(guest.server)
			? hit.has(kindOf(guest, guest.server))
			: named.has(guest.name);
		return isHit ? guest.name : [];
	});
	const {restartsOn, cause} = entry;
	return {
		...entry,
		ids,
		cause: {...cause, seenWith: title},
		...(restartsOn !== undefined && {restartsOn: swap(restartsOn)}),
	};
}
