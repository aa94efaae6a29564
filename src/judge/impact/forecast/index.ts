/** Forecasting which nodes keep quorum after a failure, without a run. */
export {
	addBits,
	type Bits,
	bitsOf,
	copyBits,
	hasBit,
	hasNoBits,
	areSameBits,
	removeBits,
	wordsFor,
} from './bits.ts';
export {type DamageParts, removalOfDamage} from './damage.ts';
export {
	CLUSTER_OUTCOMES,
	type ClusterOutcome,
	type OutcomeCode,
	decodeOutcome,
} from './model/cluster-outcome.ts';
export {compileStatic, type StaticModel} from './model/model.ts';
export {createWalker, type Walker} from './model/walker.ts';
export {forecastSurvivingStates} from './surviving-states.ts';
export type {SurvivingState} from './surviving-state.types.ts';
export type {WorkloadSubject, WorkloadEvent} from './workload/subjects.ts';
export {outcomeOfTroubles} from './workload/troubles.ts';
