/** Reading the impact table: its types, and what a stored row means for quorum, storage and guests. */
export {causeOf} from './causes.ts';
export {type CombinedGroup, combineEffects} from './combined-effect.ts';
export {
	addedLosses,
	comparedCost,
	damagesData,
	dataLostOf,
	freezesCluster,
	isAboutGuest,
	isGuestLoss,
	isHarm,
	isNoticed,
	isQuorumLoss,
	isStorageLoss,
	losesQuorum,
	pausedShares,
	recoversByItself,
	severityOf,
	staysDown,
	stopsMoreThanGuests,
	worstOf,
} from './consequence.ts';
export type {Aspect, Cause, Cell, Consequence, Loss, Row} from './consequence.types.ts';
export {
	countLostGuests,
	countMostHit,
	guestInterruptionMs,
	readEffect,
	splitsQuorum,
	takesEveryGuest,
	takesGuests,
	waitsForFence,
} from './effect.ts';
export {foldRows, pickExample, worstCells} from './fold.ts';
export {
	ASPECTS,
	CAUSES,
	CONSEQUENCES,
	costSchema,
	evidenceSchema,
	rowSchema,
	subjectsSchema,
} from './row.schema.ts';
export {isCombination, isSinglePoint} from './table.ts';
export {
	basisOf,
	NO_GUEST_NETWORK,
	OUTAGE_STANDINGS,
	USERS_BASES,
	usersSummaryOf,
} from './users-summary.ts';
export {
	awayTimes,
	type AwayTimes,
	downtimeBy,
	MINUTES_A_YEAR,
	type MinutesRange,
	unratedAmong,
	type YearlyDowntime,
	yearlyDowntimeOf,
} from './yearly-downtime.ts';
