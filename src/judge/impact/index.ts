/** Reading the impact table: its types, and what a stored row means for quorum, storage and guests. */
export {cardsSchema} from './cards/cards.schema.ts';
export {findRootCause} from './causes.ts';
export {type CombinedEffect, type CombinedGroup, combineEffects} from './combined-effect.ts';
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
	worstConsequence,
} from './consequence.ts';
export type {
	ImpactAspect,
	Cause,
	Cell,
	Consequence,
	CostShare,
	Loss,
	Row,
} from './consequence.types.ts';
export {
	countLostGuests,
	countMostHit,
	guestInterruptionMs,
	isOnlyOfOwnUsers,
	isWithoutHa,
	readEffect,
	splitsGateway,
	splitsQuorum,
	takesEveryGuest,
	takesGuests,
	waitsForFence,
} from './effect.ts';
export {countSilentlyLostGuests, isSilentOutage, silentlyTakesQuorum} from './silent/harm.ts';
export {type GuestEffect, listGuestEffects, listSilentGuestEffects} from './guest-effects.ts';
export {foldRows} from './fold.ts';
export {
	IMPACT_ASPECTS,
	ROOT_CAUSES,
	CONSEQUENCES,
	costSchema,
	evidenceSchema,
	rowSchema,
	subjectsSchema,
} from './row.schema.ts';
export {countParts, isCombination, isSinglePoint} from './table.ts';
export {
	usersBasisOf,
	NO_GUEST_NETWORK,
	OUTAGE_STATUSES,
	USERS_BASES,
	summariseUserOutages,
} from './users-summary.ts';
export {
	awayTimes,
	type AwayTimes,
	downtimeBy,
	MINUTES_A_YEAR,
	type MinutesRange,
	unratedAmong,
	type YearlyDowntime,
	estimateYearlyDowntime,
} from './yearly-downtime.ts';
