import {formatDurationMs} from '../../../core/units.ts';
import type {Check} from '../check.types.ts';
import {costOf} from '../_costs.ts';
import {failed, forCluster, passed} from '../_outcome.ts';

/** The smallest token that any corosync release came with: 1000 ms in 2.4 and 3.0 (exec/totemconfig.c). */
const TOKEN_MS_MIN = 1000;

export const tokenVsStalls: Check = {
	id: 'token-vs-stalls',
	titles: {
		pass: 'The token timeout tolerates short node stalls',
		fail: 'The token timeout is too short for node stalls',
	},
	category: 'configuration',
	source:
		'corosync, exec/totemconfig.c: token 1000 ms up to 3.0, 3000 ms since 3.1.0, raised because hosts and hypervisors stall.',
	gate: true,
	costs: ({cluster}) =>
		cluster
			? [costOf('the token’s shortfall', 'time', TOKEN_MS_MIN - cluster.totem.effectiveTokenMs)]
			: [],
	judge: forCluster((_, cluster) => {
		const {effectiveTokenMs} = cluster.totem;
		const values = {tokenMs: effectiveTokenMs};

		return effectiveTokenMs >= TOKEN_MS_MIN
			? passed(`The token timeout is ${formatDurationMs(effectiveTokenMs)}.`, values)
			: failed(
					{
						reason:
							`The token timeout is ${formatDurationMs(effectiveTokenMs)}: a node that stalls for longer drops out of the cluster. ` +
							`No corosync release used less than ${formatDurationMs(TOKEN_MS_MIN)}.`,
						remedy: 'Remove `token` from the totem section of corosync.conf.',
					},
					values,
				);
	}),
};
