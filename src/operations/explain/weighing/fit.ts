/** Scores a suspicion, which is a possible cause: its rule's weight is multiplied by one factor for each test of how well it fits. */
import type {Suspicion} from './suspicion.types.ts';
import {type Fit, OTHERS_LOST_EACH_OTHER} from './factors.ts';

export type Weighed = {
	readonly suspicion: Suspicion;
	/** From 0 to 1. */
	readonly score: number;
	/** The strongest argument against it, or `null` if there is none. */
	readonly doubt: string | null;
};

export const FITS: Fit = [1, null];
/** Rules the suspicion out. */
export const NEVER: Fit = [0, null];

/** The tolerance for comparing times. Timestamps have a resolution of one second, and clocks differ a little. */
export const SLACK_MS = 2000;

/** Suspicions that are further away in time are not looked at. */
export const NEAR_MS = 600_000;

export const weighedBy = (suspicion: Suspicion, fits: readonly Fit[]): Weighed => ({
	suspicion,
	score: fits.reduce((product, [share]) => product * share, suspicion.rule.weight),
	doubt: fits.toSorted(([a], [b]) => a - b)[0]?.[1] ?? null,
});

/** The same fault on several nodes within this time has one cause outside of them. */
export const TOGETHER_MS = 10_000;

/** Rates a fault as the cause of a break between all nodes. It fits only if another node had the same fault at the same time. */
export const sharedFit = ({cause, node, fromMs}: Suspicion, all: readonly Suspicion[]): Fit =>
	all.some(
		other =>
			other.cause === cause &&
			other.node !== node &&
			Math.abs(other.fromMs - fromMs) <= TOGETHER_MS,
	)
		? FITS
		: OTHERS_LOST_EACH_OTHER;
