/** The public face of the impact table: what a failure does, and the words for it. */
export {causeOf} from './causes.ts';
export type {Identified, WithNetwork} from './changes/compared.types.ts';
export {costlierFailures, findKnownRisks, type CostlierFailure} from './changes/of-failures.ts';
export {doesAsMuch, findLostResets, lossesIn, otherHarmIn} from './changes/of-other-harm.ts';
export {describeHigherCost, hidesCost, losesRecovery} from './changes/of-rows.ts';
export {withRenamedParts} from './changes/renamed.ts';
export {earlierGuests, pairSameGuests, unpairedNotes} from './changes/same-guests.ts';
export {type CombinedGroup, combineEffects} from './combined-effect.ts';
export {
	addedLosses,
	damagesData,
	dataLostOf,
	freezesCluster,
	isAboutGuest,
	isGuestLoss,
	isHarm,
	isNoticed,
	isQuorumLoss,
	isStorageLoss,
	recoversByItself,
	staysDown,
} from './consequence.ts';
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
export {countGuests, dataLostText} from './words/amounts.ts';
export {
	ASPECT_WORDS,
	cellText,
	CONSEQUENCE_WORDS,
	describeLastingLoss,
	describeRow,
	describeUnreachable,
	explainCellWords,
	tellingCells,
} from './words/cells.ts';
export {interruptionText} from './words/interruption.ts';
export {
	describeSilentCause,
	describeSilentGroup,
	describeSilentQuorum,
	describeSilentRemedies,
	describeSilentWorkload,
	explainSilentCause,
	groupSilentRows,
	onlyPauses,
	type SilentGroup,
} from './words/silent.ts';
export {effectText} from './words/long.ts';
export {describeLoss} from './words/loss.ts';
export {worstFirst} from './words/losses.ts';
export {quorumEffect, type Subject, subjectOf, workloadEffect} from './words/short.ts';
