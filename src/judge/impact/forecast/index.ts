/** Forecasting which nodes keep quorum after a failure, without a run. */
export {add, type Bits, bitsOf, copy, hasBit, isEmpty, isSame, remove, wordsFor} from './bits.ts';
export {type DamageParts, removalBy} from './damage.ts';
export {
	CLUSTER_OUTCOMES,
	type ClusterOutcome,
	type OutcomeCode,
	outcomeOf,
} from './model/cluster-outcome.ts';
export {compileStatic, type StaticModel} from './model/model.ts';
export {createWalker, type Walker} from './model/walker.ts';
export {standings} from './standing.ts';
export type {SurvivingState} from './standing.types.ts';
export type {Subject, WorkloadEvent} from './workload/subjects.ts';
export {outcomeOfTroubles} from './workload/troubles.ts';
