/** Reports what holds with a time's typical value, but not at the unfavourable end of its range. */
import {formatDurationMs} from '../../../core/units.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {slowestMs, timeMs} from '../../../model/network/times.ts';
import {networkBeforeCluster} from '../../checks/recovery/network-before-cluster.ts';
import {serviceAwayAfterFault} from '../../checks/recovery/service-away-after-fault.ts';
import type {CheckResult} from '../result.types.ts';
import {DRAFT_DEFAULTS, type FindingDraft, QUESTION_DEFAULTS} from './draft.ts';
import {readCheckFigures} from '../../checks/_figures.ts';
import {findCheckWith} from './read.ts';

export function timeDrafts(
	network: Network,
	results: readonly CheckResult[],
): readonly FindingDraft[] {
	const passed = (id: string) => findCheckWith({checks: results}, id, 'pass');
	const restart = passed(serviceAwayAfterFault.id);
	return [
		...(restart === undefined ? [] : guestBootDrafts(network, restart)),
		...(passed(networkBeforeCluster.id) === undefined ? [] : edgePortDrafts(network)),
		...hostNameDrafts(network),
	];
}

/**
 * Notes that guests may miss the owner's limit once their boot is counted. The check counts only until a guest is started, unless the design states
 * a boot time.
 */
function guestBootDrafts(network: Network, restart: CheckResult): readonly FindingDraft[] {
	const {longestMs, limitMs} = readCheckFigures(restart);
	const uncountedMs = slowestMs(network, 'guest-boot') - timeMs(network, 'guest-boot');
	const isTimed = longestMs !== undefined && longestMs > 0 && limitMs !== undefined;
	if (!isTimed || longestMs + uncountedMs <= limitMs) {
		return [];
	}
	return [
		{
			...QUESTION_DEFAULTS,
			id: 'time:guest-boot',
			state: 'note',
			title: 'how long guests boot',
			text:
				`Guests are started in time, but they are back in service within ${formatDurationMs(limitMs)} ` +
				`only if they boot within ${formatDurationMs(limitMs - longestMs)}.`,
			remedy: 'Time the slowest guest, and write it as `times.guestBoot`.',
		},
	];
}

/** Asks for edge ports, without which some switches forward too late for corosync. */
function edgePortDrafts(network: Network): readonly FindingDraft[] {
	const slowMs = slowestMs(network, 'edge-port');
	if (!network.devices.some(device => device.kind === 'switch' && device.spanningTree === 'rstp')) {
		return [];
	}
	const slow = {...network, times: {...network.times, 'edge-port': slowMs}};
	if (networkBeforeCluster.judge({network: slow, runs: []}).status === 'pass') {
		return [];
	}
	return [
		{
			...QUESTION_DEFAULTS,
			id: 'time:edge-port',
			state: 'to-decide',
			title: 'whether the nodes are on edge ports',
			text: `Unless the nodes are on edge ports, RSTP may block them for ${formatDurationMs(slowMs)}, and corosync starts without a network.`,
			remedy: 'Make the nodes’ switch ports edge ports (PortFast), and write `times.edgePort: 0s`.',
		},
	];
}

/** Notes that sanlock needs fixed host names. They only shorten a host's return, so a test with a deadline asks for them. */
function hostNameDrafts({workload: {sanlock}}: Network): readonly FindingDraft[] {
	if (sanlock === null || sanlock.hasFixedHostNames === true) {
		return [];
	}
	return [
		{
			...DRAFT_DEFAULTS,
			id: 'time:sanlock-host-name',
			state: 'note',
			title: 'sanlock needs fixed host names',
			text:
				'Set `our_host_name` in sanlock.conf on each host, and write `fixedHostNames: true`. ' +
				'Otherwise a host that has crashed first waits out its own old lease, which takes 140 s by default.',
		},
	];
}
