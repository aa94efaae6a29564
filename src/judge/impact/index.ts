/** The public face of the impact table: what a failure does, and the words for it. */
export type {Identified, WithNetwork} from './changes/compared.types.ts';
export {costlierFailures, findKnownRisks, type CostlierFailure} from './changes/of-failures.ts';
export {doesAsMuch, findLostResets, lossesIn, otherHarmIn} from './changes/of-other-harm.ts';
export {describeHigherCost, hidesCost, losesRecovery} from './changes/of-rows.ts';
export {withRenamedParts} from './changes/renamed.ts';
export {earlierGuests, pairSameGuests, unpairedNotes} from './changes/same-guests.ts';
export {
	addedLosses,
	damagesData,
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
	guestInterruptionMs,
	readEffect,
	splitsQuorum,
	takesEveryGuest,
	takesGuests,
	waitsForFence,
} from './effect.ts';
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
export {effectText} from './words/long.ts';
export {describeLoss} from './words/loss.ts';
export {mostOf, quorumEffect, type Subject, subjectOf, workloadEffect} from './words/short.ts';
