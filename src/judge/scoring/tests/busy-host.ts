/** Judges a test's expectations where a busy host or a queue may have decided them. */
import {formatDurationMs} from '../../../core/units.ts';
import {besideUsersContainers, busySigns, hostSigns} from '../../../engines/interface/busyness.ts';
import type {RttPair} from '../../../engines/interface/probe.types.ts';
import {
	atLeast,
	withHalfOfQueue,
	withPairs,
	withRealTail,
} from '../../../engines/interface/round-trip-bounds.ts';
import type {ScenarioRun} from '../../../engines/interface/run.types.ts';
import type {JudgedClaim} from '../../expectations/answer.types.ts';
import {judgeExpectations} from '../../expectations/judge-expectations.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {findExplainingStall} from './host-stalls.ts';

/** Judges a run's expectations, allowing for a busy host that may have made the cluster miss a limit. */
export function judgeAllowingForBusyHost(
	network: Network,
	run: ScenarioRun,
): readonly JudgedClaim[] {
	const claims = judgeExpectations(network, run);
	if (run.evidence !== 'measured' || claims.every(({status}) => status !== 'fail')) {
		return claims;
	}
	const signs = busySigns(network, run);
	const lowerBound = (pair: RttPair): RttPair =>
		pair.slowMotion !== undefined || signs.length > 0 ? atLeast(pair) : pair;
	const judgedWith = (change: (pair: RttPair) => RttPair): readonly JudgedClaim[] =>
		judgeExpectations(network, {...run, events: run.events.map(event => withPairs(event, change))});
	const atBest = judgedWith(lowerBound);
	const withQueue = judgedWith(withHalfOfQueue);
	const [sign = null] = signs.map(({text}) => text);
	const [signOnHost] = hostSigns(network, run.events).map(({text}) => text);
	return claims.map((claim, index) => {
		if (claim.status !== 'fail' || claim.isCertain === true) {
			return claim;
		}
		const {measured, ...withoutFigure} = claim;
		if (claim.asked.kind !== 'round-trip' || measured === undefined) {
			return unlessBusy(
				claim,
				claim.asked.kind === 'round-trip' ? sign : findExplainingStall(network, run, claim),
			);
		}
		const best = atBest[index];
		if (best?.status === 'fail') {
			// The claim fails even with the lower bounds. If it has no figure, round trips were lost, which a busy host can cause too.
			return best.measured === undefined ? unlessBusy(best, sign) : claim;
		}
		return withQueue[index]?.status === 'fail'
			? blameQueue(claim, signOnHost)
			: {...withoutFigure, status: 'unknown', found: tooClose(sign)};
	});
}

/** A stall of the host may explain a failure, which then has no answer. */
export const failUnlessBusy = (found: string, sign: string | null) =>
	sign === null
		? ({status: 'fail', found} as const)
		: ({status: 'unknown', found: `${found}, but the host was overloaded (${sign})`} as const);

const unlessBusy = (claim: JudgedClaim, sign: string | null): JudgedClaim => ({
	...claim,
	...failUnlessBusy(claim.found, sign),
});

/**
 * Withdraws a pass for round trips that ran beside the user's own containers, if a twentieth of them missed the limit at real speed. Their traffic
 * may have queued.
 */
export function unlessQueueIsHidden(
	network: Network,
	run: ScenarioRun,
	claims: readonly JudgedClaim[],
): readonly JudgedClaim[] {
	const beside = new Set(besideUsersContainers(run.events));
	if (beside.size === 0) {
		return claims;
	}
	const atWorst = judgeExpectations(network, {
		...run,
		events: run.events.map(event => (beside.has(event) ? withPairs(event, withRealTail) : event)),
	});
	return claims.map((claim, index) => {
		const {status, measured = 0} = atWorst[index] ?? claim;
		const found = `probably ${QUEUE}: some took ${formatDurationMs(measured)} at real speed, but a stall of the host could explain that too`;
		return claim.status === 'pass' && status === 'fail'
			? {...claim, status: 'unknown', found}
			: claim;
	});
}

const QUEUE =
	'a queue or a relay on the path, such as a queue of your own traffic, delayed the slowest round trips';

/** Blames a queue on the path for a missed limit. It is named before any doubt about the host, because another run would meet the same queue. */
function blameQueue(claim: JudgedClaim, sign: string | undefined): JudgedClaim {
	const found = `${QUEUE}: ${claim.found}`;
	return sign === undefined
		? {...claim, found}
		: {...claim, status: 'unknown', found: `probably ${found}. The host was busy too (${sign})`};
}

const tooClose = (sign: string | null): string =>
	sign === null
		? 'the round trips are too close to the limit for this host to tell'
		: `the host was overloaded, so the round trips are not known (${sign})`;
