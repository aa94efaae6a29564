/**
 * A node that the HA manager no longer trusts is reset, even if it runs no guest: any node may be the master, whose
 * watchdog is armed too.
 */
import {longestDelayMs, pendingFenceMs} from '../../../model/network/queries/fencing.ts';
import {
	WATCHDOG_CLIENT_MS,
	WATCHDOG_DEVICE_MS,
	WATCHDOG_POLL_MS,
} from '../../../model/cluster/ha/times.ts';
import {REACTION_MS, SBD_SILENCE_MS} from '../../../model/cluster/pacemaker/times.ts';
import type {Cluster} from '../../../model/network/cluster.types.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {haManagerOf} from '../../../model/network/queries/moved-guests.ts';
import {effectiveDaemon} from '../../interface/effective.ts';
import {bmcTimes} from '../../interface/fence-device.ts';
import {reformMsOf} from '../../readings/recovery.ts';
import {effectsOf, isOff} from './damage.ts';
import type {Countdown, Timer} from './timer.types.ts';
import {hasKind} from '../../../core/of-kind.ts';

export const watchdogTimer: Timer = network => {
	const {cluster} = network;
	const times = cluster && resetTimes(network, cluster);
	if (cluster === null || times === null) {
		return null;
	}
	const daemon = haManagerOf(network);
	// A node that is off is fenced too, and that would hit it after a repair that comes too soon.
	const delayedFenceMs = pendingFenceMs(network);
	return ({damage, withoutQuorum}) => {
		const effects = effectsOf(damage);
		const armed = hasKind(effects, 'ha-disarmed') ? [] : cluster.members;
		return armed.flatMap(({device}): readonly Countdown[] => {
			const state = damage.idle.get(device) ?? effectiveDaemon({device, daemon}, effects);
			if (isOff(damage, device)) {
				return delayedFenceMs === 0 ? [] : [[`the fence of ${device} is delayed`, delayedFenceMs]];
			}
			if (state === 'stopped') {
				return [];
			}
			if (state !== 'running') {
				return [[`the HA manager of ${device} stands still`, times.stillMs]];
			}
			return withoutQuorum.has(device) ? [[`${device} has lost quorum`, times.inquorateMs]] : [];
		});
	};
};

/** The time from a fault by which a node that it has left without quorum is reset, or would be if it had Proxmox VE's watchdog. */
export function firstResetMs(network: Network): number {
	const {cluster} = network;
	const ownMs = (cluster && resetTimes(network, cluster)?.inquorateMs) ?? 0;
	const ofProxmoxMs = WATCHDOG_CLIENT_MS + WATCHDOG_POLL_MS + WATCHDOG_DEVICE_MS;
	return reformMsOf(cluster) + Math.max(ownMs, ofProxmoxMs);
}

/** The time to the reset of a node whose HA manager stands still, and of one without quorum. It is `null` if nothing resets nodes. */
function resetTimes(network: Network, {fencing, haFencing}: Cluster) {
	if (fencing === null) {
		const stillMs = WATCHDOG_POLL_MS + WATCHDOG_DEVICE_MS;
		return haFencing ? {stillMs, inquorateMs: WATCHDOG_CLIENT_MS + stillMs} : null;
	}
	const {agent, watchdogMs} = fencing;
	const {loginMs, powerOffMs} = bmcTimes(network);
	const actsMs = agent === 'fence_ipmilan' ? loginMs + powerOffMs : SBD_SILENCE_MS + watchdogMs;
	const resetMs = REACTION_MS + longestDelayMs(fencing) + actsMs;
	return agent === null ? null : {stillMs: resetMs, inquorateMs: resetMs};
}
