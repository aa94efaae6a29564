/** Reports what holds with a time's typical value, but not at the unfavourable end of its range. */
import type {CheckResult} from '../result.types.ts';
import {type Flaw, flaw, question} from '../findings/flaw.ts';
import type {Network} from '../../../model/network/network.types.ts';
import type {Rule} from './rule.types.ts';
import {findCheckWith} from '../findings/read.ts';
import {formatDurationMs} from '../../../core/units.ts';
import {networkBeforeCluster} from '../../checks/recovery/network-before-cluster.ts';
import {readCheckFigures} from '../../checks/_figures.ts';
import {serviceAwayAfterFault} from '../../checks/recovery/service-away-after-fault.ts';
import {slowestMs, timeMs} from '../../../model/network/times.ts';

export const guestsBootInTime: Rule = {
	id: 'time:guest-boot',
	titles: {pass: 'Guests are back within the owner’s limit even if they boot slowly'},
	category: 'recovery',
	source: 'The range of `times.guestBoot`.',
	gate: false,
	find(facts) {
		const restart = findCheckWith(facts, serviceAwayAfterFault.id, 'pass');
		return restart === undefined ? [] : findSlowBoot(facts.network, restart);
	},
};

export const edgePortsForward: Rule = {
	id: 'time:edge-port',
	titles: {pass: 'The nodes’ switch ports forward before corosync starts'},
	category: 'recovery',
	source: 'The range of `times.edgePort`.',
	gate: false,
	find: facts =>
		findCheckWith(facts, networkBeforeCluster.id, 'pass') ? findSlowPorts(facts.network) : [],
};

export const hostNamesFixed: Rule = {
	id: 'time:sanlock-host-name',
	titles: {pass: 'sanlock has fixed host names'},
	category: 'recovery',
	source: 'sanlock(8), `our_host_name`.',
	gate: false,
	find: ({network}) => findChangingNames(network),
};

/**
 * Notes that guests may miss the owner's limit once their boot is counted. The check counts only until a guest is started, unless the design states
 * a boot time.
 */
function findSlowBoot(network: Network, restart: CheckResult): readonly Flaw[] {
	const {longestMs, limitMs} = readCheckFigures(restart);
	const uncountedMs = slowestMs(network, 'guest-boot') - timeMs(network, 'guest-boot');
	const isTimed = longestMs !== undefined && longestMs > 0 && limitMs !== undefined;
	if (!isTimed || longestMs + uncountedMs <= limitMs) {
		return [];
	}
	return [
		question({
			id: 'time:guest-boot',
			cause: 'remark',
			state: 'note',
			title: 'how long guests boot',
			reason:
				`Guests are started in time, but they are back in service within ${formatDurationMs(limitMs)} ` +
				`only if they boot within ${formatDurationMs(limitMs - longestMs)}.`,
			remedy: 'Time the slowest guest, and write it as `times.guestBoot`.',
		}),
	];
}

/** Asks for edge ports, without which some switches forward too late for corosync. */
function findSlowPorts(network: Network): readonly Flaw[] {
	const slowMs = slowestMs(network, 'edge-port');
	if (!network.devices.some(device => device.kind === 'switch' && device.spanningTree === 'rstp')) {
		return [];
	}
	const slow = {...network, times: {...network.times, 'edge-port': slowMs}};
	if (networkBeforeCluster.judge({network: slow, runs: []}).status === 'pass') {
		return [];
	}
	return [
		question({
			id: 'time:edge-port',
			cause: 'slow-edge-ports',
			state: 'to-decide',
			title: 'whether the nodes are on edge ports',
			reason: `Unless the nodes are on edge ports, RSTP may block them for ${formatDurationMs(slowMs)}, and corosync starts without a network.`,
			remedy: 'Make the nodes’ switch ports edge ports (PortFast), and write `times.edgePort: 0s`.',
		}),
	];
}

/** Notes that sanlock needs fixed host names. They only shorten a host's return, so a test with a deadline asks for them. */
function findChangingNames({workload: {sanlock}}: Network): readonly Flaw[] {
	if (sanlock === null || sanlock.hasFixedHostNames === true) {
		return [];
	}
	return [
		flaw({
			id: 'time:sanlock-host-name',
			cause: 'remark',
			state: 'note',
			title: 'sanlock needs fixed host names',
			reason:
				'Set `our_host_name` in sanlock.conf on each host, and write `fixedHostNames: true`. ' +
				'Otherwise a host that has crashed first waits out its own old lease, which takes 140 s by default.',
		}),
	];
}
