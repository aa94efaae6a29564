/** Judges the claims that are measured once, right after their expectation's moment. */
import {formatDurationMs} from '../../../core/units.ts';
import type {Claim} from '../../interface/expectation.types.ts';
import type {Case, ClaimAnswer, Measurement} from './answer.types.ts';
import {configAnswer, linksAnswer, lostLink} from './config-answers.ts';
import {keptAnswer} from './kept-answer.ts';
import {mtuAnswer} from './mtu-answer.ts';
import {roundTripAnswer, unlessLinkReturnsImpaired} from './round-trip-answer.ts';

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
export function timelyAnswer(claim: MeasuredClaim, one: Case): ClaimAnswer {
	const {expectation, mark, events, span} = one;
	const answer = measuredAnswer(claim, one);
	const deadlineMs = mark.sinceMs + (expectation.withinMs ?? Infinity);
	const late = events.filter(({atMs}) => atMs > deadlineMs);
	if (answer.status !== 'pass') {
		return answer;
	}
	if (claim.kind !== 'links' && late.some(({kind}) => kind === 'fault')) {
		return MEASURED_LATE;
	}
	const watch = span.watchOf(claim);
	if (claim.kind !== 'links') {
		return claim.kind === 'round-trip' ? unlessLinkReturnsImpaired(answer, one, watch) : answer;
	}
	const link = late.findLast(event => event.kind === 'knet-link' && event.state === 'up');
	if (link !== undefined) {
		const found = `the last link was back only after ${formatDurationMs(link.atMs - mark.sinceMs)}`;
		return {status: 'fail', found, failedAtMs: deadlineMs};
	}
	const [loss] = watch.flatMap(event => {
		const why = lostLink(event);
		return why === null ? [] : {fromMs: event.atMs, why};
	});
	return keptAnswer(answer, one, {claim, loss});
}

const MEASURED_LATE: ClaimAnswer = {
	status: 'unknown',
	found:
		'it was measured after its deadline, and a fault had ended in between; expect it in an earlier step',
};
