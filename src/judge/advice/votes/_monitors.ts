/** Which servers should run Ceph's monitors. */
import {difference} from 'es-toolkit/array';
import {groupBy} from '../../../core/group-by.ts';
import {oneOrMany} from '../../../core/text.ts';
import {PER_SITE} from '../../checks/storage/stretch-sites-redundant.ts';
import {isOfKind} from '../../../model/network/failure-ids.ts';
import {siteOf, switchesBeneath} from '../cabling/_cabling.ts';
import type {DesignAsWritten} from '../_change.ts';
import type {ProblemToRepair} from '../_problems.ts';
import {formatNamesBriefly} from '../_repair.ts';
import {tableFailuresOf} from '../../../outcome/catalogue/failures.ts';
import {removalOfDamage} from '../../../outcome/forecast/damage.ts';
import {demandOn} from '../../../outcome/catalogue/demand.ts';

/**
 * Returns the hosts for the monitors of stretch mode, without the tie-breaker. Returns `null` unless Ceph has to survive the loss of one of
 * two sites, and both have enough OSD hosts.
 */
export function chooseStretchMonitors(
	{spec, network}: DesignAsWritten,
	{losses}: ProblemToRepair,
): readonly string[] | null {
	const {osdHosts = [], monitors = []} = network.workload.ceph ?? {};
	const hasMonitor = (host: string): number => Number(monitors.some(({device}) => device === host));
	const hosts = osdHosts.map(({device}) => device).sort((a, b) => hasMonitor(b) - hasMonitor(a));
	const sites = [...groupBy(hosts, host => siteOf(spec, host)).values()];
	const isWanted =
		network.requirements.survival.survive.site !== 'accept' ||
		losses.some(({id}) => isOfKind(id, 'site'));
	return isWanted && sites.length === 2 && sites.every(({length}) => length >= PER_SITE)
		? sites.flatMap(siteHosts => siteHosts.slice(0, PER_SITE))
		: null;
}

/** Picks servers in their order, and skips each one that fails together with an earlier pick in a failure that has to be survived. */
export function pickIndependentServers(
	design: DesignAsWritten,
	servers: readonly string[],
	{withSwitches = false} = {},
): readonly string[] {
	const failures = listLostServerSets(design, withSwitches);
	const chosen: string[] = [];
	for (const server of servers) {
		if (!failures.some(dead => dead.has(server) && chosen.some(other => dead.has(other)))) {
			chosen.push(server);
		}
	}
	return chosen;
}

/**
 * Lists the servers that are lost in each failure that has to be survived. `withSwitches` adds those that lose all their switches on Ceph's
 * public network.
 */
function listLostServerSets(
	design: DesignAsWritten,
	withSwitches: boolean,
): readonly ReadonlySet<string>[] {
	const {network} = design;
	const ends = withSwitches ? (network.workload.ceph?.publicNetwork ?? []) : [];
	const plugs = ends.map(end => ({server: end.device, switches: switchesBeneath(design, [end])}));
	return tableFailuresOf(network)
		.filter(failure => demandOn(network.requirements.survival, failure) !== 'accept')
		.map(({dead, damage}) => {
			const lost: ReadonlySet<string> = removalOfDamage([damage]).devices;
			const behind = plugs.filter(
				({switches}) => switches.length > 0 && switches.every(name => lost.has(name)),
			);
			return new Set([...dead, ...behind.map(({server}) => server)]);
		});
}

export function removalText({network}: DesignAsWritten, kept: readonly string[]): string {
	const monitors = (network.workload.ceph?.monitors ?? []).map(({device}) => device);
	const removed = difference(monitors, kept);
	return removed.length === 0
		? ''
		: ` Remove the ${oneOrMany(removed, 'monitor', 'monitors')} on ${formatNamesBriefly(removed)}.`;
}
