/** Whether a node of a DRBD 9 resource may write, by what it reaches (drbd_state.c, calc_quorum). */

export type QuorumRule = {
	/** The copies of the resource, and how many of them a node must reach, its own included. A `quorum` of 0 turns the rule off. */
	readonly copies: number;
	readonly quorum: number;
	/** Nodes that take part without a disk. */
	readonly diskless: number;
};

export type ReachedPeers = {
	readonly copies: number;
	readonly diskless: number;
	/** Copies on nodes that have left in order. Nobody can write there, so they no longer count. */
	readonly outdated: number;
};

/**
 * With an even number of copies, a node that misses one keeps the quorum that it had while it reaches most of the diskless nodes.
 * They never give it to anybody who has none.
 */
export function hasQuorum(
	{copies, quorum, diskless}: QuorumRule,
	reached: ReachedPeers,
	hadQuorum: boolean,
): boolean {
	if (reached.copies === 0) {
		return false;
	}
	const isEverybodyKnown = reached.copies + reached.outdated >= copies;
	if (quorum === 0 || isEverybodyKnown || reached.copies >= quorum) {
		return true;
	}
	const isTie = copies % 2 === 0 && reached.copies === quorum - 1;
	return isTie && hadQuorum && 2 * reached.diskless > diskless;
}

/**
 * Whether a copy becomes outdated when it reaches the Primary only through a third node. That holds with and without quorum
 * (drbd_state.c, do_twopc_after_lost_peer). A second Primary does not.
 */
export const outdatesCopies = (resource: {readonly allowsTwoPrimaries: boolean}): boolean =>
	!resource.allowsTwoPrimaries;
