/** The durations from which something counts as harm. Summaries, tests, the impact table and the checks all use them. */
export const HARM_MS = {
	/** Two copies of a guest write to one disk from the first moment. */
	guestTwice: 0,
	/** A change that is over sooner, such as a live migration or a count of votes, is no outage. */
	outage: 100,
	/** Counting votes takes some rotations of the token, which add up on a slow ring. The wait for a QDevice takes longer. It is a guess. */
	recount: 1000,
	/** An address that moves is announced by both holders for a moment. */
	addressTwice: 1000,
	/** A shorter outage is no downtime, and the live lab's writers report a write only once it has waited this long (lab/observers). */
	downtime: 2000,
	/**
	 * The HA manager and its agents run a round every 10 s (pve-ha-manager, LRM and CRM loops), so they do not act on
	 * anything shorter.
	 */
	noticed: 10_000,
	/** Linux gives a SCSI command 30 s (SD_TIMEOUT). A guest sits out a shorter stall. */
	diskTimeout: 30_000,
} as const;

/** How often the driver asks for the QDevice's vote. It is cast every few seconds, so no loss of it is much shorter than this. */
export const LOOK_EVERY_MS = 2000;
