import {formatDurationMs} from '../../../core/units.ts';
import type {Check} from '../check.types.ts';
import {failed, NO_CLUSTER, notApplicable, passed} from '../_outcome.ts';
import {unstableMembership} from '../_symptoms.ts';

const TEXT = {
	few: 'With fewer than three nodes a short consensus timeout does no harm.',
	figures: (consensusMs: number, tokenMs: number) =>
		`The consensus timeout is ${formatDurationMs(consensusMs)}, the token timeout ${formatDurationMs(tokenMs)}.`,
	short: ' Nodes that answer late are left out, so memberships change although no node has failed.',
	refused: (joinMs: number) =>
		` Corosync refuses to start with a consensus timeout below the join timeout of ${formatDurationMs(joinMs)}.`,
	remedy: 'Remove `consensus` from the totem section: corosync then takes 1.2 × the token timeout.',
};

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
	questions: [],
	denies: ['quorum', 'users'],
	harm: null,
	premises: [],
	symptoms: {rank: 4, include: unstableMembership},
	costs: 'whole',
	judge({network: {cluster}}) {
		if (cluster === null) {
			return NO_CLUSTER;
		}
		const {consensusMs, effectiveTokenMs, joinMs} = cluster.totem;
		const isRefused = consensusMs < joinMs;
		const figures = TEXT.figures(consensusMs, effectiveTokenMs);
		const values = {consensusMs, tokenMs: effectiveTokenMs, joinMs};
		if (!isRefused && cluster.members.length < 3) {
			return notApplicable(TEXT.few);
		}
		return !isRefused && consensusMs >= effectiveTokenMs
			? passed('static', figures, values)
			: {
					...failed(
						'static',
						{
							reason: figures + (isRefused ? TEXT.refused(joinMs) : TEXT.short),
							remedy: TEXT.remedy,
						},
						values,
					),
					gate: isRefused,
				};
	},
};
