import {hasFlag, type Votequorum} from './state.ts';
import {NODE_FLAGS, type QuorumStatus} from './votequorum.types.ts';

/**
 * What corosync-quorumtool would show on this node now. During a synchronisation this may already differ from what
 * corosync's clients were last told.
 */
export const quorumStatus = (vq: Votequorum): QuorumStatus => {
	let totalVotes = hasFlag(vq.self, NODE_FLAGS.qdeviceCastVote) ? vq.deviceVotes : 0;
	for (const peer of vq.peers) {
		if (peer.state === 'member') totalVotes += peer.votes;
	}
	return {
		quorate: vq.quorate,
		expectedVotes: vq.self.expectedVotes,
		totalVotes,
		quorumVotes: vq.quorumVotes,
		members: vq.members,
	};
};
