/** Reports what holds with a time's typical value, but not at the unfavourable end of its range. */
import {formatDurationMs} from '../../../core/units.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {arraysServing} from '../../../model/network/queries/arrays.ts';
import {slowestMs, TIME_ASSUMPTIONS, timeMs} from '../../../model/network/times.ts';
import {pingTimeoutSecondsBelow, stallMsMax} from '../../../model/workload/storage/gluster.ts';
import {guestsOn} from '../../../model/workload/storage/kind.ts';
import {networkBeforeCluster} from '../../checks/recovery/network-before-cluster.ts';
import {serviceAwayAfterFault} from '../../checks/recovery/service-away-after-fault.ts';
import type {CheckResult} from '../result.types.ts';
import {type FindingDraft, PLAIN} from './draft.ts';
import {figuresOf} from '../../checks/_figures.ts';

export function timeDrafts(
	network: Network,
	results: readonly CheckResult[],
): readonly FindingDraft[] {
	const passed = (id: string) => results.find(check => check.id === id && check.status === 'pass');
	const restart = passed(serviceAwayAfterFault.id);
	return [
		...(restart === undefined ? [] : guestBootDrafts(network, restart)),
		...(passed(networkBeforeCluster.id) === undefined ? [] : edgePortDrafts(network)),
		...diskTimeoutDrafts(network),
		...hostNameDrafts(network),
	];
}

/** The owner's limit ends when a guest is started, unless the design says how long guests boot. */
function guestBootDrafts(network: Network, restart: CheckResult): readonly FindingDraft[] {
	const {longestMs, limitMs} = figuresOf(restart);
	const uncountedMs = slowestMs(network, 'guest-boot') - timeMs(network, 'guest-boot');
	const isTimed = longestMs !== undefined && longestMs > 0 && limitMs !== undefined;
	if (!isTimed || longestMs + uncountedMs <= limitMs) {
		return [];
	}
	return [
		{
			...PLAIN,
			id: 'time:guest-boot',
			state: 'note',
			unanswered: true,
			title: 'how long guests boot',
			text:
				`Guests are started in time, but they are back in service within ${formatDurationMs(limitMs)} ` +
				`only if they boot within ${formatDurationMs(limitMs - longestMs)}.`,
			remedy: 'Time the slowest guest, and write it as `times.guestBoot`.',
		},
	];
}

/** Nobody is asked for this time, because the runbook has the ports configured as edge ports. */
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
			...PLAIN,
			id: 'time:edge-port',
			state: 'note',
			title: 'The nodes need edge ports',
			text: `Make the nodes’ switch ports edge ports. Otherwise RSTP may block them for ${formatDurationMs(slowMs)}, and corosync starts without a network.`,
		},
	];
}

/** Nobody is asked for the names, because the runbook has them set (sanlock 3.8: main.c, setup_host_name; delta_lease.c). */
function hostNameDrafts({workload: {sanlock}}: Network): readonly FindingDraft[] {
	if (sanlock === null) {
		return [];
	}
	return [
		{
			...PLAIN,
			id: 'time:sanlock-host-name',
			state: 'note',
			title: 'sanlock needs fixed host names',
			text:
				'Set `our_host_name` in sanlock.conf on each host. ' +
				'Otherwise a host that has crashed first waits out its own old lease, which takes 140 s by default.',
		},
	];
}

type Pause = {
	readonly pauseMs: number;
	readonly title: string;
	/** What pauses I/O, with the words that come before the time. */
	readonly cause: string;
	/** How to keep the pause below a limit, if a setting can. */
	readonly shorten?: (limitMs: number) => string;
};

/** The stated takeovers of arrays. `assumptions/takeover.ts` judges a guessed one. */
function takeovers({workload, guesses}: Network): readonly Pause[] {
	return workload.sharedDisks
		.filter(({store}) => guestsOn(workload, store).length > 0)
		.flatMap(disk => arraysServing(workload, disk))
		.filter(({name}) => !guesses.takeover.includes(name))
		.map(({title, takeoverMs, mirror}) => ({
			pauseMs: Math.max(takeoverMs, mirror?.takeoverMs ?? 0),
			title: 'A takeover may outlast the guests’ disk timeout',
			cause: `A takeover in ${title} pauses I/O for`,
		}));
}

function brickLosses({workload}: Network): readonly Pause[] {
	return workload.gluster
		.filter(
			({name, bricks}) => bricks.length > 1 && guestsOn(workload, `gluster:${name}`).length > 0,
		)
		.map(({name, pingTimeoutMs}) => ({
			pauseMs: stallMsMax(pingTimeoutMs),
			title: 'The loss of a Gluster brick may outlast the guests’ disk timeout',
			cause: `A silent brick pauses I/O to the volume ${name} for up to`,
			shorten: limitMs =>
				`Set \`network.ping-timeout\` of the volume to at most ${pingTimeoutSecondsBelow(limitMs)} s.`,
		}));
}

/** Holds the longest pause of the guests' storage against their disk timeout. */
function diskTimeoutDrafts(network: Network): readonly FindingDraft[] {
	const {times} = network;
	const [slowest] = [...takeovers(network), ...brickLosses(network)].sort(
		(a, b) => b.pauseMs - a.pauseMs,
	);
	const statedMs = times?.['guest-disk-timeout'];
	const shortestMs = statedMs ?? TIME_ASSUMPTIONS['guest-disk-timeout'].range[0];
	if (slowest === undefined || slowest.pauseMs <= shortestMs) {
		return [];
	}
	const timeoutMs = timeMs(network, 'guest-disk-timeout');
	const timeout =
		statedMs === undefined
			? `is often ${formatDurationMs(shortestMs)} or ${formatDurationMs(timeoutMs)}`
			: `is ${formatDurationMs(statedMs)}`;
	const longer = `the disk timeout in the guests above ${formatDurationMs(slowest.pauseMs)}, and write it as \`times.guestDiskTimeout\`.`;
	return [
		{
			...PLAIN,
			id: 'time:guest-disk-timeout',
			state: slowest.pauseMs > timeoutMs ? 'to-decide' : 'note',
			...(statedMs === undefined && {unanswered: true}),
			title: slowest.title,
			text:
				`${slowest.cause} ${formatDurationMs(slowest.pauseMs)}. ` +
				`Guests get I/O errors after their disk timeout, which ${timeout}.`,
			remedy:
				slowest.shorten === undefined
					? `Set ${longer}`
					: `${slowest.shorten(shortestMs)} Or set ${longer}`,
		},
	];
}
