/** Comparing the impact tables of two designs. */
export {backgroundOf} from './beyond-required.ts';
export type {Identified, WithNetwork} from './compared.types.ts';
export {type CostlierFailure, costlierFailures, findKnownRisks} from './of-failures.ts';
export {doesAsMuch, findLostResets, lossesIn, otherHarmIn} from './of-other-harm.ts';
export {describeHigherCost, hidesCost, losesRecovery} from './of-rows.ts';
export {withRenamedParts} from './renamed.ts';
export {earlierGuests, pairSameGuests, unpairedNotes} from './same-guests.ts';
