/** Whether votequorum's rules let both sides of some partition have quorum. */
import {difference} from 'es-toolkit/array';
import type {DeviceId} from '../../core/ids.ts';
import {listed} from '../../core/text.ts';
import type {QuorumConfig} from '../../model/cluster/votequorum/config.types.ts';
import {quorumConfigOf} from '../../model/cluster/votequorum/section.ts';
import type {Cluster} from '../../model/network/cluster.types.ts';
import {memberIds} from '../../model/network/queries/lookup.ts';
import {isQuorateAfterBoot, isQuorateAlone} from '../../outcome/forecast/votes.ts';

/** Up to this many members, all 2 ^ 11 partitions are tried. Larger clusters are split between neighbouring nodeids only. */
const MEMBERS_EXHAUSTIVE_MAX = 12;

export type PossibleSplit = {
	readonly reason: string;
	/** What has to happen for the split: one partition, a boot during one, or a longer series of events. The last is only a risk. */
	readonly takes: 'partition' | 'boot' | 'series';
	/** The option in corosync.conf that makes the split possible. It is absent if the votes alone allow it. */
	readonly option?: string;
};

/** Describes how votequorum's rules let both sides have quorum, or returns `null` if they do not. */
export function findPossibleSplit(cluster: Cluster): PossibleSplit | null {
	const withoutReboot = findQuorateHalves(cluster, isQuorateAlone);
	const halves = withoutReboot ?? findQuorateHalves(cluster, isQuorateAfterBoot);
	if (halves === null) {
		return findSplitByOption(cluster);
	}
	const [left = '', right = ''] = halves.map(group => listed(group));
	const reason = `Partitioned, ${left} on one side and ${right} on the other would both have quorum.`;
	return withoutReboot === null
		? {
				reason: `${reason} It takes a reboot of the smaller side, after which it expects too few votes.`,
				takes: 'boot',
			}
		: {reason, takes: 'partition'};
}

/** Finds an option that makes quorum depend on the memberships that a node saw earlier. Nodes that were apart may then both claim quorum. */
function findSplitByOption(cluster: Cluster): PossibleSplit | null {
	const result = quorumConfigOf(cluster);
	const voters = cluster.members.filter(({votes}) => votes > 0);
	if (!result.ok || voters.length < 3) {
		return null;
	}
	const {lastManStanding, waitForAll, allowDownscale, expectedVotes} = result.config;
	// Quorum never falls below two votes, so two quorums take four. A node with several votes turns last_man_standing off.
	if (lastManStanding && voters.length >= 4 && voters.every(({votes}) => votes === 1)) {
		const option = 'last_man_standing';
		return waitForAll
			? {
					reason:
						'`last_man_standing` lowers quorum as nodes leave. If a partition follows, nodes that return can form a second quorum, even with `wait_for_all`.',
					takes: 'series',
					option,
				}
			: {
					reason:
						'`last_man_standing` lowers quorum as nodes leave. Without `wait_for_all`, nodes that then boot during a partition can form a second quorum.',
					takes: 'boot',
					option,
				};
	}
	if (allowDownscale && expectedVotes >= 4) {
		return {
			reason:
				'`allow_downscale` lowers the expected votes as nodes shut down. If they return during a partition, both sides can have quorum.',
			takes: 'series',
			option: 'allow_downscale',
		};
	}
	return findSplitByTie(result.config);
}

function findSplitByTie({tieBreaker, expectedVotes}: QuorumConfig): PossibleSplit | null {
	// One fixed tie-breaker node is safe only with an even sum. Half of 5 votes is rounded down, so 2 votes count as a tie while 3 are a majority.
	const isFixedTie =
		tieBreaker.kind === 'list' && tieBreaker.nodeids.length === 1 && expectedVotes % 2 === 0;
	return tieBreaker.kind === 'none' || isFixedTie
		? null
		: {
				reason:
					'With `auto_tie_breaker`, both sides can have quorum if a node changes sides during a partition.',
				takes: 'series',
				option: 'auto_tie_breaker',
			};
}

/** Returns two groups of nodes that would both be quorate, or `null` if there are none. */
function findQuorateHalves(
	cluster: Cluster,
	isQuorate: typeof isQuorateAlone,
): readonly (readonly DeviceId[])[] | null {
	for (const group of listPartitionSides(cluster)) {
		const rest = difference(memberIds({cluster}), group);
		if (isQuorate(cluster, group) && isQuorate(cluster, rest)) {
			return [group, rest];
		}
	}
	return null;
}

/** Lists one side of each partition. The first node is always on the other side. */
function listPartitionSides({members}: Cluster): readonly (readonly DeviceId[])[] {
	const [, ...others] = members.map(({device}) => device);
	if (members.length > MEMBERS_EXHAUSTIVE_MAX) {
		return others.map((_, index) => others.slice(index));
	}
	const groups: (readonly DeviceId[])[] = [[]];
	for (const device of others) {
		groups.push(...groups.map(group => [...group, device]));
	}
	return groups.filter(group => group.length > 0);
}
