/** How severe a disruption is. An outcome is as severe as its worst one. */
import {maxBy} from 'es-toolkit/array';
import {sumBy} from 'es-toolkit/math';
import {maxOf} from '../core/lists.ts';
import {HARM_MS} from '../engines/readings/thresholds.ts';
import type {Cause} from './cause.types.ts';
import {durationMs, topicOf} from './disruptions.ts';
import type {Consequence, Disruption, WithOutcome} from './outcome.types.ts';
import {CONSEQUENCES} from './states.ts';

type Harmful = Disruption | WithOutcome | {readonly consequence: Consequence};

export function consequenceOf(harmful: Harmful): Consequence {
	if ('outcome' in harmful) {
		return worstConsequence(harmful.outcome.disruptions);
	}
	return 'consequence' in harmful ? harmful.consequence : classify(harmful);
}

const DAMAGING: readonly Cause['kind'][] = ['runs-twice', 'two-holders', 'two-quorums'];

/** An address has two holders, but nobody hears both. */
const UNHEARD: readonly Cause['kind'][] = ['holder-cut-off', 'gateway-per-side'];

/** The cluster gets over the first two by itself. */
const HARMLESS: readonly Cause['kind'][] = ['new-membership', 'overlap', ...UNHEARD];

/** A node and a failed write count by what they do to guests. */
const isHarmless = ({subject, state, cause, isStandby}: Disruption): boolean =>
	subject === 'node' || state === 'failed' || isStandby === true || HARMLESS.includes(cause.kind);

function classify(disruption: Disruption): Consequence {
	const {subject, state, toMs, cause} = disruption;
	if (isHarmless(disruption)) {
		return 'unnoticed';
	}
	const isOwnCause = subject !== 'guest' || state === 'runs-twice';
	if (state === 'diverged' || (isOwnCause && DAMAGING.includes(cause.kind))) {
		return 'corrupts';
	}
	if (subject === 'cluster' || toMs === null) {
		return subject === 'cluster' ? 'frozen' : 'down';
	}
	const isNeverBrief = state === 'down' || state === 'held-twice';
	return isNeverBrief || durationMs(disruption) > HARM_MS.noticed ? 'interrupted' : 'unnoticed';
}

export const severityOf = (harmful: Harmful): number =>
	CONSEQUENCES.indexOf(consequenceOf(harmful));

export const worstConsequence = (all: readonly Harmful[]): Consequence =>
	CONSEQUENCES[maxOf(all.map(severityOf), 0)] ?? 'unnoticed';

export const isNoticed = (harmful: Harmful): boolean => consequenceOf(harmful) !== 'unnoticed';

/** Whether everything keeps running, but nothing can be started, moved or changed. */
export const freezesCluster = (harmful: Harmful): boolean => consequenceOf(harmful) === 'frozen';

export const recoversByItself = (harmful: Harmful): boolean =>
	consequenceOf(harmful) === 'interrupted';

export const staysDown = (harmful: Harmful): boolean => consequenceOf(harmful) === 'down';

export const damagesData = (harmful: Harmful): boolean => consequenceOf(harmful) === 'corrupts';

/** Whether two sides act as if each were alone: they have quorum, run a guest, write their own copies, or answer for an address. */
export const isSplitBrain = (entry: Disruption): boolean =>
	['split-brain', 'runs-twice', 'diverged', 'held-twice'].includes(entry.state) &&
	!UNHEARD.includes(entry.cause.kind);

/** Whether somebody has to act. */
export const needsRepair = (harmful: Harmful): boolean =>
	isNoticed(harmful) && !recoversByItself(harmful);

/** Whether the users' own switch or machine has failed, which is not the cluster's fault. */
export const isOfOwnUsers = ({cause}: Disruption): boolean => cause.extent === 'users-down';

/** Whether quorum, storage, an address or the cluster's path to its users is lost until somebody acts. */
export const stopsMoreThanGuests = (disruption: Disruption): boolean =>
	topicOf(disruption) !== 'guests' &&
	!isOfOwnUsers(disruption) &&
	(freezesCluster(disruption) || staysDown(disruption));

/** Orders by severity, and then by length. */
export const worstFirst = (a: Disruption, b: Disruption): number =>
	severityOf(b) - severityOf(a) ||
	Number(durationMs(b) > durationMs(a)) - Number(durationMs(a) > durationMs(b));

/** Keeps those that are as severe as the worst, the longest first. */
export function keepWorst(disruptions: readonly Disruption[]): readonly Disruption[] {
	const worst = worstConsequence(disruptions);
	return disruptions.filter(disruption => consequenceOf(disruption) === worst).sort(worstFirst);
}

/** Picks the seed in which most went wrong. Among equals, it is the first. */
export const pickWorstOutcome = <Seed extends WithOutcome>(
	seeds: readonly Seed[],
): Seed | undefined =>
	maxBy(seeds, ({outcome}) =>
		sumBy(outcome.disruptions, entry => severityOf(entry) * entry.ids.length),
	);
