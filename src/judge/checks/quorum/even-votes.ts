import {memberVotes, whyQdeviceWeakens} from '../../../model/network/queries/votes.ts';
import {isFencedFirst} from '../../../model/network/queries/fencing.ts';
import type {Check} from '../check.types.ts';
import {failed, forCluster, passed, withOutcomeTitle} from '../_outcome.ts';
import {adviseAddingVote} from '../_words.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {asNote} from '../_vendor-rules.ts';
import {quorumConfigOf} from '../../../model/cluster/votequorum/section.ts';
import type {Cluster} from '../../../model/network/cluster.types.ts';
import {allVotesCount} from '../_premises.ts';
import {removalOfDamage} from '../../../outcome/forecast/damage.ts';
import {forecastTable} from '../../../outcome/forecast/forecast.ts';
import {partitionsOf} from '../../../outcome/forecast/votes.ts';
import {losesQuorum} from '../../../outcome/quorum.ts';

export const evenVotes: Check = {
	id: 'even-votes',
	titles: {
		pass: 'Votes cannot split evenly',
		fail: 'Votes can split evenly',
	},
	category: 'quorum',
	source:
		'pve-docs, pvecm: a QDevice for clusters with an even number of nodes, recommended for two, discouraged for odd numbers.',
	gate: false,
	premises: [allVotesCount],
	costs: 'whole',
	judge: forCluster(({network}, cluster) => {
		const votes = memberVotes(cluster.members);
		const deviceVotes = cluster.qdevice?.votes ?? 0;
		const values = {nodeVotes: votes, deviceVotes};
		const reason = whyQdeviceWeakens(cluster);
		if (reason !== null) {
			return failed(
				{
					reason,
					remedy: 'Remove the QDevice (`pvecm qdevice remove`), or add a node.',
					title: 'A QDevice weakens a cluster with an odd number of votes',
				},
				values,
			);
		}
		if (cluster.quorum.twoNode && isFencedFirst(cluster)) {
			return withOutcomeTitle(
				'An even split is left to fencing',
				passed(
					'With `two_node` one vote is enough, so fencing has to decide which node survives.',
					values,
				),
			);
		}
		const total = votes + deviceVotes;
		if (total % 2 === 1) {
			return passed(`${total} votes cannot split evenly.`, values);
		}
		const even = failed(
			{
				reason: `${total} votes can split ${total / 2} to ${total / 2}, and ${splitOutcome(cluster, total)}.`,
				remedy: adviseAddingVote(total),
			},
			values,
		);
		return isSplitByAFailure(network, total) ? even : asNote(even);
	}),
};

/** Says what votequorum makes of an even split, with the options that take effect. */
function splitOutcome(cluster: Cluster, total: number): string {
	const result = quorumConfigOf(cluster);
	const {twoNode = false, tieBreaker, expectedVotes = total} = result.ok ? result.config : {};
	if (twoNode && cluster.members.length === 2) {
		return 'with `two_node` both sides keep quorum';
	}
	return tieBreaker !== undefined && tieBreaker.kind !== 'none'
		? 'only the side with the tie breaker keeps quorum'
		: `quorum needs ${Math.floor(Math.max(total, expectedVotes) / 2) + 1}`;
}

/** Whether a failure of the table costs quorum because it leaves half of the votes together. */
function isSplitByAFailure(network: Network, total: number): boolean {
	const members = network.cluster?.members ?? [];
	return (forecastTable(network) ?? [])
		.filter(losesQuorum)
		.some(({failure: {dead, damage}}) =>
			partitionsOf(network, dead, removalOfDamage([damage])).some(
				side => 2 * memberVotes(members.filter(({device}) => side.includes(device))) === total,
			),
		);
}
