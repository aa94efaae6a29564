/** What votequorum does when corosync has reloaded its configuration (votequorum.c, votequorum_refresh_config). */
import type {QuorumConfig} from './config.types.ts';
import {ALLOW_DECREASE, expectOfMembers, recalculate} from './recalculate.ts';
import {sendDeviceInfo, sendOwnInfo} from './send.ts';
import {setWaitForAllPending, type Votequorum} from './state.ts';

/** The keys that are read only at the start have to be the same in `config` as before. */
export const reloadVotequorum = (vq: Votequorum, config: QuorumConfig): void => {
	const expectedBefore = vq.self.expectedVotes;
	vq.config = config;
	vq.self.expectedVotes = Math.max(config.expectedVotes, vq.trackedExpectedVotes);
	vq.expectedVotesBarrier = vq.self.expectedVotes;
	vq.deviceVotes = config.device?.votes ?? 0;
	if (!config.waitForAll) setWaitForAllPending(vq, false);
	sendOwnInfo(vq);
	sendDeviceInfo(vq);
	if (vq.self.expectedVotes !== expectedBefore) {
		vq.sink.multicast({type: 'expected-votes', votes: vq.self.expectedVotes});
	}
};

/** Every member expects as many from now on, and the quorum may fall. */
export const takeExpectedVotes = (vq: Votequorum, votes: number): void => {
	expectOfMembers(vq, votes);
	vq.expectedVotesBarrier = votes;
	recalculate(vq, ALLOW_DECREASE);
};
