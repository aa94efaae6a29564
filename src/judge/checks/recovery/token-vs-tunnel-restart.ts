import {maxBy, uniq} from 'es-toolkit/array';
import {formatDurationMs} from '../../../core/units.ts';
import {reconnectMsMax} from '../../../model/overlays/index.ts';
import type {Check} from '../check.types.ts';
import {failed, forCluster, notApplicable, passed} from '../_outcome.ts';
import {tunnelsOfLinks} from '../_reach-causes.ts';
import {workingLinks} from '../../../model/network/queries/unjoined-pairs.ts';
import {listGapCosts, gapCaveat, tunnelGaps} from './_gaps.ts';
import {figures} from '../_figures.ts';
import {FORMS} from '../../../outcome/words/forms.ts';
import {reformMsOf, recoveryMsOf} from '../../../engines/readings/recovery.ts';

const recoveryText = (ms: number): string =>
	ms === 0
		? 'has no timeout of its own to wait for after a failure'
		: `may need ${formatDurationMs(ms)} to recover from a failure`;

export const tokenVsTunnelRestart: Check = {
	id: 'token-vs-tunnel-restart',
	titles: {
		pass: 'Tunnels recover before corosync times out',
		fail: 'Corosync times out before tunnels recover',
	},
	category: 'recovery',
	source:
		'The tunnel’s own timers against corosync’s token and consensus (totemconfig.c): a tunnel that recovers later can drop nodes.',
	gate: false,
	figures: {tunnelMs: 'estimate'},
	costs: network =>
		listGapCosts(
			tunnelGaps(network, recoveryMsOf).filter(({ms}) => ms > reformMsOf(network.cluster)),
		),
	caveats(network) {
		const limitMs = reformMsOf(network.cluster);
		return tunnelGaps(network, recoveryMsOf)
			.filter(({ms}) => ms > 0)
			.map(gap =>
				gap.ms > limitMs
					? gapCaveat(gap)
					: {failures: gap.failures, cells: {quorum: FORMS.recoversIn(gap)}, isHarmless: true},
			);
	},
	judge: forCluster(({network}, cluster) => {
		const carriers = tunnelsOfLinks(network);
		const slowest = maxBy(
			carriers.map(overlay => ({id: overlay.id, kind: overlay.kind, ms: recoveryMsOf(overlay)})),
			({ms}) => ms,
		);
		if (slowest === undefined) {
			return notApplicable('Corosync uses no tunnel.');
		}
		if (carriers.length < workingLinks(network).length) {
			return notApplicable('Another corosync link needs no tunnel.');
		}
		const reformMs = reformMsOf(cluster);
		const values = {
			...figures({tunnelMs: slowest.ms}),
			tokenAndConsensusMs: reformMs,
			overlay: slowest.id,
		};
		const summary = `The ${slowest.kind} tunnel ${slowest.id} ${recoveryText(slowest.ms)}; corosync times out after ${formatDurationMs(reformMs)}`;
		const later = uniq(carriers)
			.filter(overlay => reconnectMsMax(network, overlay) > slowest.ms)
			.map(
				overlay =>
					` After a long outage, ${overlay.id} may need ${formatDurationMs(reconnectMsMax(network, overlay))} to reconnect.`,
			)
			.join('');
		return slowest.ms <= reformMs
			? passed(`${summary}.${later}`, values)
			: failed(
					{
						reason: `${summary}. A tunnel failure can then drop nodes from the cluster.${later}`,
						gist: `Corosync times out before the tunnel ${slowest.id} recovers.`,
						remedy: `Shorten the timers of ${slowest.id}, or take corosync off that tunnel.`,
					},
					values,
				);
	}),
};
