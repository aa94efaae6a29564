/** Forecasts all that a cable or a switch costs if it fails with its links up, including the pauses that slow LACP ends late. */
import {uniq} from 'es-toolkit/array';
import type {CableId} from '../../../core/ids.ts';
import {memoize} from '../../../core/memoize.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {holdersIn} from '../../../model/network/queries/find-path.ts';
import {plugsBeneath} from '../../../model/network/queries/ports-beneath.ts';
import {NOTHING_REMOVED, removal} from '../../../model/network/queries/removal.ts';
import {whyUnreached} from '../../../model/network/queries/users.ts';
import {viewOf} from '../../../model/network/queries/view.ts';
import type {Guest} from '../../../model/network/workload.types.ts';
import {listSilentCables} from '../../../outcome/catalogue/silent.ts';
import {forecastTable} from '../../../outcome/forecast/forecast.ts';
import {usedGuests} from '../../../outcome/forecast/users.ts';
import type {Disruption, Outcome} from '../../../outcome/outcome.types.ts';
import {forecastSilently} from './costs.ts';
import {forecastPauses, listSlowBonds, UNTIL_SLOW_LACP} from './slow-lacp.ts';

/** Has an outcome for each part whose silent failure may cost more than a lost link, by the id of its row. */
export const forecastSilentOutcomes = memoize((network: Network): ReadonlyMap<string, Outcome> => {
	const usersBehind = createUsersFinder(network);
	const outcomes = (forecastTable(network) ?? []).flatMap(lostLink => {
		const {id} = lostLink.failure;
		const cables = listSilentCables(network, lostLink.failure);
		const forecast = forecastSilently(network).get(id) ?? lostLink;
		const [outcome = forecast.outcome] = forecastPauses(network, cables, forecast);
		const ids = uniq(cables.flatMap(usersBehind));
		const pause: Disruption = {
			subject: 'guest',
			ids,
			state: 'unreachable',
			...UNTIL_SLOW_LACP,
			cause: {kind: 'no-answer'},
		};
		const all =
			ids.length > 0 ? {...outcome, disruptions: [...outcome.disruptions, pause]} : outcome;
		return all === lostLink.outcome ? [] : [[id, all] as const];
	});
	return new Map(outcomes);
});

/**
 * Returns a function that names the guests whose users need a slow bond of a cable. The bond's hash may send their frames into that cable, while the
 * gateway's advertisements take another, so that its address stays where it is.
 */
function createUsersFinder(network: Network): (cable: CableId) => readonly string[] {
	const known = new Map<string, readonly string[]>();
	const stayingHolders = ({users}: Guest) => {
		const name = users?.gateway?.kind === 'server' ? undefined : users?.gateway?.address;
		const address = network.workload.addresses.find(candidate => candidate.name === name);
		const holders = address && holdersIn(viewOf(network, NOTHING_REMOVED), address);
		return holders && {holders: new Set(holders.map(({device}) => device))};
	};
	const listCutOff = (cables: readonly CableId[]): readonly string[] => {
		const visit = {removal: removal({cables})};
		return usedGuests(network).flatMap(guest =>
			whyUnreached(network, {...visit, guest, server: guest.server, ...stayingHolders(guest)})
				? guest.name
				: [],
		);
	};
	return cable =>
		listSlowBonds(network, cable).flatMap(bond => {
			const cables = plugsBeneath(network, bond).map(plug => plug.cable.id);
			const names = known.get(cables.join()) ?? listCutOff(cables);
			known.set(cables.join(), names);
			return names;
		});
}
