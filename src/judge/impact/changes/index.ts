/** Comparing the impact tables of two designs. */
export type {IdentifiedChange, WithNetwork} from './compared.types.ts';
export {
	CLEAR_GROWTH,
	type Cost,
	findRises,
	formatAmount,
	isClearlyMore,
	isWithinAmount,
	type Measure,
	statusCost,
} from './costs.ts';
export {type CostlierFailure, findCostlierFailures, findKnownRisks} from './of-failures.ts';
export {
	costOfLoss,
	doesAsMuchHarm,
	findLostResets,
	lossesIn,
	findSevereLossGroups,
} from './of-other-harm.ts';
export {describeHigherCost, hidesCost, losesRecovery} from './of-rows.ts';
export {findCostlierSilentFailures} from './of-silent-failures.ts';
export {withRenamedParts} from './renamed.ts';
export {earlierGuests, pairSameGuests, unpairedNotes} from './same-guests.ts';
