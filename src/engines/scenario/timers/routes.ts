/** A routing daemon gives up a silent neighbour after its dead time, and has to hear one that is back before it uses it. */
import {cablesBeneath} from '../../../model/network/queries/cables-beneath.ts';
import {endsFirstExchange, exchangeMs} from '../../../model/network/queries/first-exchange.ts';
import {portKey} from '../../../model/network/queries/lookup.ts';
import {neighbourHops} from '../../../model/network/queries/routed-hops.ts';
import {byDamage, cableCondition} from './damage.ts';
import type {Countdown, Timer} from './timer.types.ts';

/**
 * Measured with FRR 8.4.4: routes are computed once a second, a neighbour is used up to 4 s after its first hello, and a
 * fabricd that never ends its first exchange needs up to seven attempts for that.
 */
const COMPUTED_MS = 1000;
const LEARNT_MS = 4000;
const ATTEMPTS_MAX = 7;

export const routeTimer: Timer = network => {
	const {routing} = network;
	if (!routing || routing.protocol === 'static') {
		return null;
	}
	const attemptsMs = endsFirstExchange(routing) ? 0 : ATTEMPTS_MAX * exchangeMs(routing);
	const hops = routing.servers.flatMap(({device}) => neighbourHops(network, device));
	return byDamage(damage =>
		hops.flatMap(({from, to}): readonly Countdown[] => {
			const conditionsAt = ({device, port}: typeof from) =>
				cablesBeneath(network, device, port).map(cable => cableCondition(network, damage, cable));
			const [near, far] = [conditionsAt(from), conditionsAt(to)];
			if (near.length > 0 && near.every(condition => condition === 'unlinked')) {
				return [];
			}
			const hears =
				!damage.idle.has(to.device) &&
				[near, far].every(cables => cables.length === 0 || cables.includes('open'));
			const hop = `${portKey(from)} ${hears ? 'hears' : 'misses'} ${portKey(to)}`;
			return [
				[hop, hears ? routing.helloMs + LEARNT_MS + attemptsMs : routing.deadMs + COMPUTED_MS],
			];
		}),
	);
};
