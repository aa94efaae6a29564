/**
 * A stop of every HA guest fails a user's test that does not mention it, whether or not the table has a row for its faults. A stop is no news if the
 * test has turned the guest's node off or expects its reset, if the design accepts the failure, or if the guests are those of one node and fail over.
 */
import type {DeviceId} from '../../../core/ids.ts';
import type {Disruption} from '../../../outcome/outcome.types.ts';
import type {ForbiddenHarm, TestHarm} from './harm.types.ts';
import {HARM_MS} from '../../../engines/readings/thresholds.ts';
import type {Network} from '../../../model/network/network.types.ts';
import type {ScenarioRun} from '../../../engines/interface/run.types.ts';
import {about, coversMoment, disruptionsOf, inState, spanOf} from '../../../outcome/disruptions.ts';
import {intersects} from '../../../core/lists.ts';
import {isNoticed} from '../../../outcome/severity.ts';
import {judgedSinceMs} from './mentions.ts';
import {listGuestStays} from '../../../outcome/history/places.ts';
import {movedGuests} from '../../../model/network/queries/moved-guests.ts';
import {fitsFailover} from '../../../outcome/history/slowest-timing.ts';
import type {Span} from '../../../engines/interface/timeline.ts';
import {overlapsSpan} from '../../../engines/interface/spans.ts';
import {readDisruptions} from '../../../outcome/history/read.ts';
import {uniq} from 'es-toolkit/array';

/** `accepted` has the times of the failures that the design lists under `requirements.accept`. */
export function findStopOfAll(
	network: Network,
	run: ScenarioRun,
	{harm, accepted}: {readonly harm: readonly TestHarm[]; readonly accepted: readonly Span[]},
): ForbiddenHarm | null {
	const stops = listStopsOfAll(network, run).filter(
		stop => isNews(network, run, stop) && !accepted.some(span => coversMoment(span, stop.fromMs)),
	);
	const isUnmentioned = (entry: Disruption): boolean =>
		entry.state === 'down' &&
		stops.some(
			stop => intersects(stop.ids, entry.ids) && overlapsSpan([spanOf(stop)], spanOf(entry)),
		);
	const found = harm.filter(({entries = []}) => entries.some(isUnmentioned));
	return found.length === 0
		? null
		: {
				claim: 'no stop of every HA guest',
				harm: found,
				requirement: 'No HA guest was left running, and no expectation mentions that',
				remedy:
					'If this harm is intended, expect it (`services`, `downtimeMax`, `reset`), or give the test `failOnHarm: false`.',
			};
}

/** One guest's stop, with the node that it ran on. */
type Stop = Disruption & {readonly node: DeviceId};

/** Lists the stops during which every HA guest was down at once, unless they were one node's failover. */
function listStopsOfAll(network: Network, run: ScenarioRun): readonly Stop[] {
	const disruptions = readDisruptions(network, run);
	const stays = listGuestStays(network, run);
	const byGuest = movedGuests(network).map(guest =>
		inState(disruptionsOf(disruptions, 'guests', guest.name), 'down').map(stop => ({
			...stop,
			ids: [guest.name],
			node: stays.get(guest)?.findLast(({fromMs}) => fromMs < stop.fromMs)?.host ?? guest.server,
		})),
	);
	const isFailover = (stops: readonly Stop[], atMs: number): boolean =>
		stops.every(stop => stop.node === stops[0]?.node && isBackAsByFailover(stop)) &&
		!about(disruptions, 'quorum').some(entry => isNoticed(entry) && coversMoment(entry, atMs));
	return uniq(byGuest.flat().map(({fromMs}) => fromMs)).flatMap(atMs => {
		const stops = byGuest.flatMap(own => own.find(stop => coversMoment(stop, atMs)) ?? []);
		return stops.length < byGuest.length || atMs < judgedSinceMs(run) || isFailover(stops, atMs)
			? []
			: stops;
	});
}

/** A node that returns early starts its guests itself, which is no worse than their failover. */
const isBackAsByFailover = (stop: Stop): boolean =>
	(stop.restartsOn ?? stop.node) !== stop.node ||
	(stop.cause.kind === 'node-lost' && fitsFailover(spanOf(stop)));

function isNews(network: Network, run: ScenarioRun, {node, fromMs}: Stop): boolean {
	const isTurnedOff = disruptionsOf(readDisruptions(network, run), 'nodes', node).some(
		entry => entry.state === 'off' && coversMoment(entry, fromMs + HARM_MS.outage),
	);
	const claims = (run.expectations ?? []).flatMap(expectation => expectation.claims);
	return (
		!isTurnedOff && !claims.some(claim => claim.kind === 'reset' && claim.nodes.includes(node))
	);
}
