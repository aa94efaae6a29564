/**
 * Two nodes of different old rings, each with somebody on its failed list whom the other trusts, never agree: neither
 * takes over the other's list, and each answers the other's JOIN at once and starts to wait anew (totemsrp.c:4567-4600).
 * Seven nodes with corosync 3.1.7 were seen to send ten thousand JOINs a second each, for 26 s after a bad line was well
 * again, and for more than 80 s in another run. What ends it is the load itself: kronosnet's heartbeats starve, links go
 * down, and whoever hears nothing of the others for long enough goes on without them.
 *
 * All of these JOINs say the same. So after a few answers the join timer alone repeats them, and how long the load takes
 * to part the two is drawn.
 */
import {enterGather} from './gather.ts';
import type {JoinMessage} from './messages.ts';
import {isSubset} from './node-set.ts';
import {TIMER, type TotemState, type Turn} from './state.ts';

const ANSWERS_MAX = 10;

/** How long a dispute lasts on average, in consensus timeouts: 26 s with one of 4.35 s. */
const CONSENSUS_TIMEOUTS = 6;

/** Lists came in that disagree with this node's and change nothing in them. */
export function dispute(state: TotemState, join: JoinMessage, turn: Turn): void {
	const answers = state.answers + 1;
	if (state.phase !== 'gather' || answers <= ANSWERS_MAX) {
		enterGather(state, turn);
	} else if (answers === ANSWERS_MAX + 1) {
		const {timers, random} = state.config;
		state.disputeEndsMs =
			turn.nowMs - Math.log(1 - random()) * CONSENSUS_TIMEOUTS * timers.consensusMs;
	}
	state.answers = answers;
	if (answers > ANSWERS_MAX && (turn.nowMs < state.disputeEndsMs || !isMutual(state, join))) {
		state.consensus = [state.nodeid];
		state.deadlinesMs[TIMER.consensus] = turn.nowMs + state.config.timers.consensusMs;
	}
}

/** Whether this node's lists also have nodes that the other's lack, so that both keep answering. If not, there is no load that could part the two. */
function isMutual({proc, failed}: TotemState, join: JoinMessage): boolean {
	return !isSubset(proc, join.proc) || !isSubset(failed, join.failed);
}
