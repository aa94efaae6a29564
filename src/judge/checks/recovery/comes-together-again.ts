import {counted} from '../../../core/text.ts';
import {isRecoveryCutShort, tunnelRecoveryMs} from '../../../engines/readings/recovery.ts';
import {formatDurationMs} from '../../../core/units.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {reconnectMsMax} from '../../../model/overlays/index.ts';
import type {Check} from '../check.types.ts';
import {evidenceOfReadings, failed, forCluster, passed, unknown} from '../_outcome.ts';
import {roundedMs, nameTests} from '../_words.ts';
import {tunnelWithGroup} from './_lost-group.ts';
import {clusterHasFormed} from '../_premises.ts';
import {observationsOf} from '../../../outcome/history/single-fault.ts';
import {maxOf} from '../../../core/lists.ts';

const TEXT = {
	apart: (tests: string, watchedMs: number) =>
		`After the repair in ${tests}, the cluster did not re-form within ${formatDurationMs(watchedMs)}`,
	cutShort: (tests: string) => `The wait after the repair was too short to tell in ${tests}`,
};

export const comesTogetherAgain: Check = {
	id: 'comes-together-again',
	titles: {
		pass: 'The cluster re-forms after every repair',
		fail: 'The cluster does not re-form after a repair',
	},
	category: 'recovery',
	source:
		'Liveness: once every fault has ended, only the cluster’s own timers may keep its nodes apart.',
	gate: false,
	premises: [clusterHasFormed],
	costs: 'runs',
	judge: forCluster(({network, runs}) => {
		const observations = observationsOf(network, runs).filter(({fault}) => fault.healed);
		if (observations.length === 0) {
			return unknown('No scenario broke and repaired anything in a fully formed cluster.');
		}
		const evidence = evidenceOfReadings(observations);
		const open = observations.filter(({restoredMs}) => restoredMs === null);
		const apart = open.filter(({run}) => !isRecoveryCutShort(network, run));
		const restored = observations.flatMap(({restoredMs}) => restoredMs ?? []);
		const slowestMs = Math.max(0, ...restored);
		const values = {
			repairs: observations.length,

			slowestMs: roundedMs(slowestMs),
		};
		if (open.length === 0) {
			const reason = `The cluster re-formed after each of ${counted(observations.length, 'repair')}, within ${formatDurationMs(slowestMs)}.`;
			return passed(reason, values, evidence);
		}
		if (apart.length === 0) {
			const reason = `${TEXT.cutShort(nameTests(open.map(({run}) => run)))}${becauseOfTunnels(network)}.`;
			return {
				...unknown(
					reason,
					'Run these scenarios with `recovery: full`, or in the simulator.',
					evidence,
				),
				values,
				awaits: 'simulator',
			};
		}
		const watchedMs = Math.min(...apart.map(({timeline, fault}) => timeline.toMs - fault.toMs));
		const reason = TEXT.apart(nameTests(apart.map(({run}) => run)), watchedMs);
		const tunnel = tunnelWithGroup(network);
		if (tunnel !== undefined && watchedMs > reconnectMsMax(network, tunnel)) {
			const texts = {
				reason: `${reason}. If ${tunnel.id} restarts before the token times out, corosync does not join its multicast group on the new interface.`,
				remedy: 'Set `transport: udpu`, or keep the token shorter than a restart of the tunnel.',
			};
			return failed(texts, values, evidence);
		}
		return failed(
			{
				reason: `${reason}${becauseOfTunnels(network)}.`,
				remedy:
					tunnelRecoveryMs(network) > 0
						? 'Shorten the timers of the tunnels, or take corosync off them.'
						: 'See in the timeline of these scenarios which node stays out, and which of its links stays down.',
			},
			values,
			evidence,
		);
	}),
};

function becauseOfTunnels(network: Network): string {
	const longestMs = maxOf(
		network.overlays.map(overlay => reconnectMsMax(network, overlay)),
		0,
	);
	return longestMs === 0
		? ''
		: `; a tunnel may need ${formatDurationMs(longestMs)} to recover once its peer is back`;
}
