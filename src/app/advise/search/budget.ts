/** How far the search for repairs goes. It counts forecasts and proofs instead of time, so that every machine gives the same answer. */
import type {Network} from '../../../model/network/network.types.ts';

export type RepairSearchBudget = {
	/** The forecasts for the findings of one design. As many again are in reserve for findings whose cheapest repairs fail. */
	readonly forecasts: number;
	/** The forecasts of `advise`, which also repairs the designs that its repairs lead to. */
	readonly forecastsInAll: number;
	/** The changed designs that `advise` simulates, and how many of them it suggests. */
	readonly proofs: number;
	readonly suggestions: number;
	/** How often the needed steps may be simulated. Once is enough unless a blocker shows only in runs. */
	readonly proofsOfSteps: number;
	/** Whether `advise` simulates the unchanged design even if the forecast already finds it not ready. */
	readonly provesRefused: boolean;
};

/** A forecast takes a fraction of a second up to 8 nodes, and seconds beyond. With more than 24 nodes, a proof takes minutes. */
const SMALL = {
	nodesMax: 8,
	forecasts: 14,
	forecastsInAll: 80,
	proofs: 7,
	suggestions: 3,
	proofsOfSteps: 5,
};
const MEDIUM = {
	nodesMax: 24,
	forecasts: 6,
	forecastsInAll: 30,
	proofs: 4,
	suggestions: 3,
	proofsOfSteps: 2,
};
const LARGE = {forecasts: 6, forecastsInAll: 24, proofs: 2, suggestions: 1, proofsOfSteps: 0};

export function budgetFor({cluster}: Network): RepairSearchBudget {
	const size = [SMALL, MEDIUM].find(({nodesMax}) => (cluster?.members.length ?? 0) <= nodesMax);
	return {...(size ?? LARGE), provesRefused: size !== undefined};
}
