/** Typed flags by which a check tells the scoring how to treat its outcome. They are saved among the check's `values`, so their names must not change. */
import type {CheckId} from '../../model/network/check-ids.ts';
import type {CheckOutcome} from './check.types.ts';

type OutcomeFlags = {
	/** The outcome is only a note, which changes neither the verdict nor the score. */
	readonly isNote?: boolean;
	/** What is unknown matters only once something has failed. */
	readonly isAfterFailure?: boolean;
	/** Round trips miss the limit even when idle, so only the loss of packets under load is open. */
	readonly isSlowAtRest?: boolean;
	/** The slowest round trip under load occurs only after a failure. */
	readonly afterFailure?: boolean;
	/** The outcome gets a finding of its own, and is never merged into another. */
	readonly standsAlone?: boolean;
	/** The outcome is merged into the finding of the named check, and into no other. */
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
	/** It is unknown whether the limit is met, but the typical figure misses it. */
	readonly isLikelyMissed?: boolean;
	/** One failure can bring corosync onto the link. */
	readonly isFallback?: boolean;
	/** The spare link carries nothing at all. */
	readonly isDead?: boolean;
	/** The figure that is missed is packet loss, and not a round trip. */
	readonly isLoss?: boolean;
	/** The root of the spanning tree decides a round trip. */
	readonly changesLatency?: boolean;
	/** The check applies to the design, but a flaw that is reported elsewhere keeps it from testing anything. */
	readonly isUntested?: boolean;
	/** The flaw lets a node without the others have quorum. */
	readonly risksQuorum?: boolean;
	/** A node that has lost all others may keep quorum, and is then not reset. */
	readonly oneNodeCanKeepQuorum?: boolean;
	/** The live lab cannot answer this check. */
	readonly simulatorOnly?: boolean;
	/** Guests are unreachable on their own node, before anything fails. */
	readonly isAtHome?: boolean;
	/** Traffic without a limit can fill every corosync link. */
	readonly unlimited?: boolean;
	/** Corosync shares only a broadcast domain with storage, and no cable. */
	readonly isOneSegment?: boolean;
};

type Values = CheckOutcome['values'];

/** Returns flags as `values`. A misspelt name does not compile. */
export const outcomeFlags = (flags: OutcomeFlags): Values => flags;

export const readOutcomeFlags = ({
	values,
}: {
	readonly values: Readonly<Record<string, unknown>>;
}): OutcomeFlags => values;

export const withFlags = <Outcome extends {readonly values: Values}>(
	outcome: Outcome,
	flags: OutcomeFlags,
): Outcome => ({...outcome, values: {...outcome.values, ...flags}});
