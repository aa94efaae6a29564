/** What a check tells the findings about its outcome. A result keeps these switches among the check's `values`. */
import type {CheckId} from '../../model/network/check-ids.ts';
import type {CheckOutcome} from './check.types.ts';

type Switches = {
	/** It changes neither the verdict nor the score. */
	readonly isNote?: boolean;
	/** What is unknown matters only once something has failed. */
	readonly isAfterFailure?: boolean;
	/** Round trips miss the limit even when idle, so only the loss of packets under load is open. */
	readonly isSlowAtRest?: boolean;
	/** The slowest round trip under load needs a failure. */
	readonly afterFailure?: boolean;
	/** It joins no other finding. */
	readonly standsAlone?: boolean;
	/** It joins the finding of this check, and no other. */
	readonly followsFrom?: CheckId;
	/** A link stays full for so long that watchdogs reset nodes. */
	readonly resetsNodes?: boolean;
	/** Leases expire, which stops guests and leaves quorum alone. */
	readonly losesLeases?: boolean;
	/** The round trip also misses a mandatory limit, which holds for every purpose. */
	readonly missesRttGate?: boolean;
	/** A job fills every link, but is not known to outlast a watchdog. */
	readonly isShortJob?: boolean;
	/** The flaw lies beneath every corosync link. */
	readonly isEveryLink?: boolean;
	/** The limit is open, but the typical figure misses it. */
	readonly isLikelyMissed?: boolean;
	/** One failure can bring corosync onto the link. */
	readonly isFallback?: boolean;
	/** The spare link carries nothing at all. */
	readonly isDead?: boolean;
	/** The figure that is missed is packet loss, and not a round trip. */
	readonly isLoss?: boolean;
	/** The root of the spanning tree decides a round trip. */
	readonly changesLatency?: boolean;
	/** It applies to the design, but another check reports what keeps it from being tested. */
	readonly isUntested?: boolean;
	/** The flaw lets a node without the others have quorum. */
	readonly risksQuorum?: boolean;
	/** A node that has lost all others may keep quorum, and is then not reset. */
	readonly oneNodeCanKeepQuorum?: boolean;
	/** The live lab cannot answer it. */
	readonly simulatorOnly?: boolean;
	/** Guests are unreachable on their own node, before anything fails. */
	readonly isAtHome?: boolean;
	/** Traffic without a limit can fill every corosync link. */
	readonly unlimited?: boolean;
	/** Corosync shares only a broadcast domain with storage, and no cable. */
	readonly isOneSegment?: boolean;
};

type Values = CheckOutcome['values'];

/** Returns switches as `values`. A misspelt name does not compile. */
export const switches = (set: Switches): Values => set;

export const switchesOf = ({
	values,
}: {
	readonly values: Readonly<Record<string, unknown>>;
}): Switches => values;
