/** Finds the parts whose silent failure (with the links up) takes so long to fail over that the watchdog may reset nodes first. */
import type {Network} from '../../model/network/network.types.ts';
import {plugsBelow} from '../../model/network/queries/guest-network.ts';
import {workingLinks} from '../../model/network/queries/unjoined-pairs.ts';
import {listFailoverMechanisms} from '../checks/recovery/_failover-mechanisms.ts';
import {switchingVsWatchdog} from '../checks/recovery/switching-vs-watchdog.ts';
import type {CheckResult} from './result.types.ts';
import {findById} from '../../core/named-items.ts';

/** Returns the ids of these parts' rows in the impact table. */
export function listSlowFailovers(
	network: Network,
	checks: readonly CheckResult[],
): ReadonlySet<string> {
	const outcome = findById(checks, switchingVsWatchdog.id);
	// `mendsMs` is how long the failover takes, and `watchdogMs` the longest stall that resets no node.
	const {mendsMs, watchdogMs} = outcome?.values ?? {};
	if (outcome === undefined || typeof watchdogMs !== 'number' || Number(mendsMs) <= watchdogMs) {
		return new Set();
	}
	const warned = switchingVsWatchdog.caveats?.(network, outcome) ?? [];
	return new Set([
		...warned.flatMap(({failures}) => failures),
		...listSharedSwitches(network, watchdogMs),
	]);
}

/**
 * Lists the switches that every corosync link reaches over a slow bond. One link covers for another's cables, but all bonds' hashes may choose the
 * same switch.
 */
function listSharedSwitches(network: Network, watchdogMs: number): readonly string[] {
	const [first = [], ...others] = workingLinks(network).map(ring =>
		listFailoverMechanisms(network, ring)
			.filter(({isBond, silentMs}) => isBond === true && silentMs > watchdogMs)
			.flatMap(({covers}) => covers)
			.flatMap(part => ('overlay' in part ? [] : plugsBelow(network, part)))
			.map(({to}) => `switch:${to.device}`),
	);
	return first.filter(id => others.every(switches => switches.includes(id)));
}
