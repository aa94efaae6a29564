/** Handles JOIN messages, whose lists name the known nodes (`proc`) and the failed ones. Bare line numbers refer to exec/totemsrp.c of corosync 3.1.7. */
import type {JoinMessage} from './messages.ts';
import {createCommitToken, enterCommit} from './commit.ts';
import {dispute} from './dispute.ts';
import {candidates, consensusReached, enterGather} from './gather.ts';
import {isSubset, NO_NODES, sameNodes, nodeSetUnion} from './node-set.ts';
import {loseRecovery} from './loss.ts';
import type {TotemState, Turn} from './state.ts';

/** A JOIN or LEAVE came in (:4792). */
export function receiveJoin(state: TotemState, join: JoinMessage, turn: Turn): void {
	if (flushAfterPause(state, turn)) {
		return;
	}
	state.ringSeqSeen = Math.max(state.ringSeqSeen, join.ringSeq);
	switch (state.phase) {
		case 'operational':
			if (!isStale(state, join)) {
				processJoin(state, join, turn);
			}
			break;
		case 'gather':
			processJoin(state, join, turn);
			break;
		case 'commit':
			if (isFromNewMember(state, join)) {
				processJoin(state, join, turn);
				enterGather(state, turn);
			}
			break;
		case 'recovery':
			if (isFromNewMember(state, join)) {
				processJoin(state, join, turn);
				loseRecovery(state, turn);
				enterGather(state, turn);
			}
			break;
	}
}

/** Whether `receiveJoin` would leave the machine as it is, and say nothing. */
export function ignoresJoin(state: TotemState, join: JoinMessage): boolean {
	if (join.leaving || join.ringSeq > state.ringSeqSeen || !Number.isNaN(state.pausedSinceMs)) {
		return false;
	}
	switch (state.phase) {
		case 'operational':
			return isStale(state, join);
		case 'gather':
			return sameNodes(join.proc, state.proc) && sameNodes(join.failed, state.failed)
				? state.consensus.includes(join.from) && !wouldCommit(state)
				: addsNothing(state, join) || state.failed.includes(join.from);
		case 'commit':
		case 'recovery':
			return !isFromNewMember(state, join);
	}
}

const wouldCommit = (state: TotemState): boolean =>
	consensusReached(state) && (state.failedToReceive || candidates(state)[0] === state.nodeid);

/** A process that stood still for more than half a token timeout throws queued membership messages away (:748). */
function flushAfterPause(state: TotemState, turn: Turn): boolean {
	const pausedMs = turn.nowMs - state.pausedSinceMs;
	if (pausedMs > state.config.timers.tokenMs / 2) {
		turn.sink.report({kind: 'pause', pausedMs});
		return turn.sink.drainMulticast();
	}
	return false;
}

/** A ring in operation ignores who declared it failed, and members that still speak of an older ring (:4761). */
function isStale(state: TotemState, join: JoinMessage): boolean {
	return (
		join.failed.includes(state.nodeid) ||
		(state.members.includes(join.from) && join.ringSeq < state.ring.seq)
	);
}

function isFromNewMember(state: TotemState, join: JoinMessage): boolean {
	return state.newMembers.includes(join.from) && join.ringSeq >= state.ring.seq;
}

/** Compares the lists of the sender with one's own (:4481). */
function processJoin(state: TotemState, join: JoinMessage, turn: Turn): void {
	if (sameNodes(join.proc, state.proc) && sameNodes(join.failed, state.failed)) {
		agree(state, join, turn);
	} else if (addsNothing(state, join) || state.failed.includes(join.from)) {
		// Nothing to learn: the lists stay, and so does the consensus timer.
	} else {
		const {proc, failed} = state;
		mergeLists(state, join);
		if (proc === state.proc && failed === state.failed) {
			dispute(state, join, turn);
		} else {
			enterGather(state, turn);
		}
		return;
	}
	if (state.phase === 'operational') {
		enterGather(state, turn);
	}
}

function addsNothing(state: TotemState, join: JoinMessage): boolean {
	return isSubset(join.proc, state.proc) && isSubset(join.failed, state.failed);
}

function agree(state: TotemState, join: JoinMessage, turn: Turn): void {
	if (!join.leaving && !state.consensus.includes(join.from)) {
		state.consensus = nodeSetUnion(state.consensus, [join.from]);
	}
	if (!consensusReached(state)) {
		return;
	}
	if (state.failedToReceive) {
		// Everybody agreed that this node is lost: it goes on alone.
		state.failedToReceive = false;
		state.proc = [state.nodeid];
		state.failed = NO_NODES;
		enterCommit(state, createCommitToken(state), turn);
	} else if (candidates(state)[0] === state.nodeid) {
		enterCommit(state, createCommitToken(state), turn);
	}
}

function mergeLists(state: TotemState, join: JoinMessage): void {
	state.proc = nodeSetUnion(state.proc, join.proc);
	if (join.failed.includes(state.nodeid)) {
		state.failed = nodeSetUnion(state.failed, [join.from]);
	} else if (state.members.includes(join.from)) {
		state.failed = nodeSetUnion(state.failed, join.failed);
	}
}
