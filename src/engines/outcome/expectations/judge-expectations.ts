/** Judges each claim of a scenario's expectations against the run's history. */
import {onceEach} from '../../../core/once-each.ts';
import {formatDurationMs} from '../../../core/units.ts';
import type {Claim, Expectation} from '../../interface/expectation.types.ts';
import type {ScenarioRun} from '../../interface/run.types.ts';
import {recordsGuests} from '../../interface/guest-spans.ts';
import {inOrder} from '../../interface/timeline.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {movedGuests, guestNamed} from '../../../model/network/queries/moved-guests.ts';
import type {ClaimAnswer, Case, JudgedClaim} from './answer.types.ts';
import {claimWords, isMomentary} from './claims.ts';
import {unlessStorageIsImpaired} from '../doubts/impaired-storage.ts';
import {unlessCommandIsMissing} from './command-answer.ts';
import {laterAnswers, unlessCutShort} from './keeps-holding.ts';
import {isMeasured, unlessMeasuredLate} from './measured-answers.ts';
import {momentaryAnswers} from './momentary-answers.ts';
import {unlessStoreIsLeftOut} from '../doubts/left-out-stores.ts';
import {withUnpartedStores} from '../faults/partition-sides.ts';
import {unlessRetransmitting} from '../doubts/retransmits.ts';
import {
	unlessCephIsUnwatched,
	unlessServerQuorumIsLost,
	unlessStallIsTooShort,
} from '../doubts/unwatched-storage.ts';
import {runningAnswer} from './running-answers.ts';
import {timeInVersionOne, timeUnderFaults} from './watched-time.ts';

const NOT_REACHED: ClaimAnswer = {status: 'unknown', found: 'the scenario did not get that far'};

const NO_HA_MANAGER: ClaimAnswer = {
	status: 'unknown',
	found: 'this engine has no HA manager; use `--engine simulator`',
	needsSimulator: true,
};

/** A pass needs evidence, and this is where it is asked for. Each of these may take a pass back, or add what it does not show. */
const RESERVATIONS = [
	unlessCutShort,
	unlessMeasuredLate,
	unlessCommandIsMissing,
	unlessStorageIsImpaired,
	unlessCephIsUnwatched,
	unlessServerQuorumIsLost,
	unlessStallIsTooShort,
	unlessRetransmitting,
	withUnpartedStores,
];

export function judgeExpectations(network: Network, run: ScenarioRun): readonly JudgedClaim[] {
	return memoized(network)(run);
}

const memoized = onceEach((network: Network) =>
	onceEach((run: ScenarioRun) =>
		(run.expectations ?? []).flatMap(expectation => judgeOne(network, run, expectation)),
	),
);

function judgeOne(
	network: Network,
	run: ScenarioRun,
	expectation: Expectation,
): readonly JudgedClaim[] {
	const {moment, place, claims} = expectation;
	const found = caseOf(network, run, expectation);
	const hasHaManager = recordsGuests(run);
	const momentary = found && momentaryAnswers(claims.filter(isMomentary), found);
	const answerOf = (claim: Claim): ClaimAnswer => {
		if (found === null) {
			return NOT_REACHED;
		}
		if (!isObservable(network, claim, hasHaManager)) {
			return NO_HA_MANAGER;
		}
		const answer = isMomentary(claim)
			? (momentary?.get(claim) ?? NOT_REACHED)
			: runningAnswer(claim, found);
		return unlessStoreIsLeftOut(answer, claim, found);
	};
	const answers = new Map(claims.map(claim => [claim, answerOf(claim)]));
	const timeOf = expectation.isAboutActiveFaults === true ? timeUnderFaults : timeInVersionOne;
	const later = found && laterAnswers(found, answers, timeOf(found));
	const finalAnswer = (claim: Claim): ClaimAnswer => {
		const answer = later?.get(claim) ?? answers.get(claim) ?? NOT_REACHED;
		return found === null
			? answer
			: RESERVATIONS.reduce((soFar, reserve) => reserve(soFar, claim, found), answer);
	};
	return claims.map(asked => ({
		moment,
		claim: claimWords(asked) + withinWords(expectation, asked),
		place,
		expectation,
		asked,
		mark: found?.mark ?? null,
		...finalAnswer(asked),
	}));
}

function caseOf(network: Network, run: ScenarioRun, expectation: Expectation): Case | null {
	const all = inOrder(run.events);
	const index = all.findIndex(
		event => event.kind === 'expectation' && event.moment === expectation.moment,
	);
	const mark = all[index];
	if (mark?.kind !== 'expectation') {
		return null;
	}
	const next = all.findIndex(({kind}, position) => position > index && kind === 'expectation');
	const later = all.slice(index + 1, next === -1 ? undefined : next);
	return {network, run, expectation, mark, events: all.slice(0, index), later};
}

/** Returns a suffix such as ", within 3 min" if the time limit applies to this claim. */
export function withinWords({withinMs}: Expectation, claim: Claim): string {
	return withinMs === null || !(isMomentary(claim) || isMeasured(claim))
		? ''
		: `, within ${formatDurationMs(withinMs)}`;
}

/** Whether the run can answer a claim. A lab without an HA manager moves no guests and resets no nodes. */
export function isObservable(network: Network, claim: Claim, hasHaManager: boolean): boolean {
	if (hasHaManager || movedGuests(network).length === 0) {
		return true;
	}
	return claim.kind === 'service' || claim.kind === 'users'
		? guestNamed(network, claim.name)?.highlyAvailable !== true
		: !['reset', 'downtime', 'stall'].includes(claim.kind);
}
