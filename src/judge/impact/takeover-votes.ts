/**
 * The commands that give quorum to the nodes that a lost site leaves, and those that undo it.
 *
 * corosync never expects fewer votes than the members and a configured QDevice have, even if that is dead (exec/votequorum.c,
 * get_total_votes and recalculate_quorum). So nodes that do not outvote the QDevice need more votes of their own.
 */
import type {DeviceId} from '../../core/ids.ts';
import type {Cluster} from '../../model/network/cluster.types.ts';
import {allVotes, memberVotes} from '../../model/network/queries/votes.ts';

/** All commands run on the first node that is left. */
export type TakeoverVotes = {
	readonly gainQuorum: readonly string[];
	/** For when all voters are back. It is empty if corosync restores the votes by itself. */
	readonly restore: readonly string[];
};

/** `wait_for_all` waits for the QDevice's vote too. */
const STOP_WAITING = 'corosync-cmapctl -s quorum.cancel_wait_for_all u8 1';

export function takeoverVotes(cluster: Cluster, left: readonly DeviceId[]): TakeoverVotes {
	const {qdevice, quorum, preset} = cluster;
	const members = cluster.members.filter(({device}) => left.includes(device));
	const expect = (votes: number): string =>
		`${preset.startsWith('proxmox') ? 'pvecm expected' : 'corosync-quorumtool -e'} ${votes}`;
	const vote = (extra: number): string =>
		`corosync-quorumtool -v ${(members[0]?.votes ?? 1) + extra}`;
	const extraVotes = Math.max(0, (qdevice?.votes ?? 0) + 1 - memberVotes(members));
	const expected = allVotes({members, qdevice}) + extraVotes;
	return {
		gainQuorum: [
			...(extraVotes > 0 && expected === allVotes(cluster) ? [] : [expect(expected)]),
			...(extraVotes > 0 ? [vote(extraVotes)] : []),
			...(qdevice !== null && quorum.waitForAll === true ? [STOP_WAITING] : []),
		],
		restore: extraVotes > 0 ? [vote(0), expect(allVotes(cluster))] : [],
	};
}
