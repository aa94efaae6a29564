/**
 * Two sites that lose each other and both reach the tie-breaker are equals in a `connectivity` election. Ceph then goes by scores
 * that remember earlier absences (src/mon/ConnectionTracker.cc), so a reboot can decide it. The worse choice is assumed.
 */
import type {DeviceId} from '../../../core/ids.ts';
import type {Network} from '../../network/network.types.ts';
import {deviceOf, memberIds} from '../../network/queries/lookup.ts';
import {guestsOn} from './kind.ts';

/** Ranks what it costs if Ceph goes on only at this monitor's site. The worst is a site without quorum, and then one without guests. */
export function rankLeaderImpact(
	network: Network,
	monitor: DeviceId,
	isQuorate: (node: DeviceId) => boolean,
): number {
	const {site} = deviceOf(network, monitor);
	const isAtSite = (server: DeviceId): boolean => deviceOf(network, server).site === site;
	const nodes = memberIds(network).filter(isAtSite);
	if (nodes.length > 0 && !nodes.some(isQuorate)) {
		return 2;
	}
	return guestsOn(network.workload, 'ceph').some(({server}) => isAtSite(server)) ? 0 : 1;
}
