/** What a corosync is started with: the cluster as it is configured, and what its machine's disk remembers. */
import {bug} from '../../../core/errors.ts';
import type {TotemConfig} from '../../../model/cluster/totem/state.ts';
import {TOTEM_LIMITS, totemTimers} from '../../../model/cluster/totem/timers.ts';
import type {QuorumConfig} from '../../../model/cluster/votequorum/config.types.ts';
import {quorumConfigOf} from '../../../model/cluster/votequorum/section.ts';
import type {Cluster} from '../../../model/network/cluster.types.ts';
import type {World} from '../world.ts';
import type {Host} from './host.ts';
import {memoize} from '../../../core/memoize.ts';

export function totemConfig(world: World, host: Host, cluster: Cluster): TotemConfig {
	const nodeid = nodeidOf(cluster, host);
	return {
		nodeid,
		timers: timersOf(cluster),
		limits: TOTEM_LIMITS,
		cancelHoldOnRetransmit: cluster.corosyncVersion === 2,
		storedRingSeq: host.disk.ringSeq,
		random: world.prng.fork(`corosync ${nodeid} ${host.disk.corosyncStarts}`).next,
	};
}

export function timersOf({totem, members}: Cluster): TotemConfig['timers'] {
	const {effectiveTokenMs: tokenMs, ...settings} = totem;
	return totemTimers({...settings, tokenMs, tokenCoefficientMs: 0}, members.length);
}

/** The quorum section as votequorum resolves it at its start. */
export const quorumConfig = memoize((cluster: Cluster): QuorumConfig => {
	const result = quorumConfigOf(cluster);
	return result.ok ? result.config : bug(`corosync would not start: ${result.error.message}`);
});

export function nodeidOf(cluster: Cluster, host: Host): number {
	const member =
		cluster.members.find(({device}) => device === host.server.id) ??
		bug(`${host.server.id} is no member of the cluster`);
	return member.nodeid;
}
