/**
 * The commands that give quorum to the nodes that a lost site leaves.
 *
 * corosync never expects fewer votes than the members and a configured QDevice have, even if that is dead (exec/votequorum.c,
 * get_total_votes and recalculate_quorum). So nodes that do not outvote the QDevice need more votes of their own.
 */
import type {DeviceId} from '../../core/ids.ts';
import type {Cluster} from '../../model/network/cluster.types.ts';
import {allVotes, memberVotes} from '../../model/network/queries/votes.ts';

export type TakeoverVotes = {
	/** The nodes on each of which the commands run. */
	readonly on: readonly DeviceId[];
	readonly commands: readonly string[];
	/** Whether they change more than the expected votes, which corosync restores by itself. */
	readonly changesVotes: boolean;
};

const WITHOUT_QDEVICE = 'corosync-cmapctl -s quorum.device.votes u32 0';

export function takeoverVotes(cluster: Cluster, left: readonly DeviceId[]): TakeoverVotes {
	const {qdevice, quorum} = cluster;
	const members = cluster.members.filter(({device}) => left.includes(device));

	// `wait_for_all` waits for every expected vote, so outvoting the QDevice is not enough.
	if (qdevice !== null && quorum.waitForAll === true) {
		return {
			on: left,
			commands: [WITHOUT_QDEVICE, expectVotes(cluster, memberVotes(members))],
			changesVotes: true,
		};
	}
	const on = left.slice(0, 1);
	const extraVotes = Math.max(0, (qdevice?.votes ?? 0) + 1 - memberVotes(members));
	const expected = allVotes({members, qdevice}) + extraVotes;
	if (extraVotes === 0) {
		return {on, commands: [expectVotes(cluster, expected)], changesVotes: false};
	}
	const raise = `corosync-quorumtool -v ${(members[0]?.votes ?? 1) + extraVotes}`;
	return {
		on,
		commands: expected === allVotes(cluster) ? [raise] : [expectVotes(cluster, expected), raise],
		changesVotes: true,
	};
}

export const expectVotes = ({preset}: Cluster, votes: number): string =>
	`${preset.startsWith('proxmox') ? 'pvecm expected' : 'corosync-quorumtool -e'} ${votes}`;
