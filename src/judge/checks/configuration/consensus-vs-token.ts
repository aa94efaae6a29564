import {formatDurationMs} from '../../../core/units.ts';
import type {Check} from '../check.types.ts';
import {failed, forCluster, notApplicable, passed} from '../_outcome.ts';

export const consensusVsToken: Check = {
	id: 'consensus-vs-token',
	titles: {
		pass: 'Nodes have time to agree on a membership',
		fail: 'Nodes have too little time to agree on a membership',
	},
	category: 'configuration',
	source:
		'corosync.conf(5), consensus: larger than the token for three and more nodes; exec/totemconfig.c: not below the join timeout.',
	gate: true,
	costs: 'whole',
	judge: forCluster((_, cluster) => {
		const {consensusMs, effectiveTokenMs, joinMs} = cluster.totem;
		const isRefused = consensusMs < joinMs;
		const figures = `The consensus timeout is ${formatDurationMs(consensusMs)}, the token timeout ${formatDurationMs(effectiveTokenMs)}.`;
		const values = {consensusMs, tokenMs: effectiveTokenMs, joinMs};
		if (!isRefused && cluster.members.length < 3) {
			return notApplicable('With fewer than three nodes a short consensus timeout does no harm.');
		}
		return !isRefused && consensusMs >= effectiveTokenMs
			? passed(figures, values)
			: failed(
					{
						reason:
							figures +
							(isRefused
								? ` Corosync refuses to start with a consensus timeout below the join timeout of ${formatDurationMs(joinMs)}.`
								: ' Nodes that answer late are left out, so memberships change although no node has failed.'),
						remedy:
							'Remove `consensus` from the totem section: corosync then takes 1.2 × the token timeout.',
						gate: isRefused,
					},
					values,
				);
	}),
};
