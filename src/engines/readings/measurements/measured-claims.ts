/** The claims that a measurement answers. The driver measures until they would hold, and the judge adds their deadline and their watch. */
import type {Answer, MeasuredCase} from './measurement.types.ts';
import type {Claim} from '../../interface/expectation.types.ts';
import {judgeConfigClaim, judgeLinksClaim} from './config-answers.ts';
import {judgeRoundTripClaim} from './round-trip-answer.ts';
import {judgeMtuClaim} from './mtu-answer.ts';

export type MeasuredClaim = Extract<Claim, {kind: 'config' | 'links' | 'mtu' | 'round-trip'}>;

export const isMeasured = (claim: Claim): claim is MeasuredClaim =>
	['config', 'links', 'mtu', 'round-trip'].includes(claim.kind);

export function judgeMeasuredClaim(claim: MeasuredClaim, context: MeasuredCase): Answer {
	switch (claim.kind) {
		case 'config':
			return judgeConfigClaim(claim.isApplied, context);
		case 'links':
			return judgeLinksClaim(context);
		case 'mtu':
			return judgeMtuClaim(context);
		case 'round-trip':
			return judgeRoundTripClaim(claim.rttMsMax, context);
	}
}
