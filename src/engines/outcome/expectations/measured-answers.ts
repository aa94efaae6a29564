/** Judges the claims that are measured once, right after their expectation's moment. */
import {formatDurationMs} from '../../../core/units.ts';
import type {Claim} from '../../interface/expectation.types.ts';
import type {Case, ClaimAnswer, Measurement} from './answer.types.ts';
import {configAnswer, linksAnswer} from './config-answers.ts';
import {mtuAnswer} from './mtu-answer.ts';
import {roundTripAnswer} from './round-trip-answer.ts';

export type MeasuredClaim = Extract<Claim, {kind: 'config' | 'links' | 'mtu' | 'round-trip'}>;

export const isMeasured = (claim: Claim): claim is MeasuredClaim =>
	['config', 'links', 'mtu', 'round-trip'].includes(claim.kind);

export function measuredAnswer(claim: MeasuredClaim, one: Measurement): ClaimAnswer {
	switch (claim.kind) {
		case 'config':
			return configAnswer(claim.isApplied, one);
		case 'links':
			return linksAnswer(one);
		case 'mtu':
			return mtuAnswer(one);
		case 'round-trip':
			return roundTripAnswer(claim.rttMsMax, one);
	}
}

/** An earlier step may have lasted beyond the deadline. The measurement then shows the deadline only if nothing has changed since. */
export function unlessMeasuredLate(
	answer: ClaimAnswer,
	claim: Claim,
	{expectation, mark, events}: Case,
): ClaimAnswer {
	const {withinMs} = expectation;
	if (withinMs === null || answer.status !== 'pass' || !isMeasured(claim)) {
		return answer;
	}
	const late = events.filter(({atMs}) => atMs > mark.sinceMs + withinMs);
	const link = late.findLast(event => event.kind === 'knet-link' && event.state === 'up');
	if (claim.kind === 'links' && link !== undefined) {
		const found = `the last link was back only after ${formatDurationMs(link.atMs - mark.sinceMs)}`;
		return {status: 'fail', found, failedAtMs: mark.sinceMs + withinMs};
	}
	return claim.kind !== 'links' && late.some(({kind}) => kind === 'fault')
		? {
				status: 'unknown',
				found:
					'it was measured after its deadline, and a fault had ended in between; expect it in an earlier step',
			}
		: answer;
}
