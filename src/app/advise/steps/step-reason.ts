/** Why a step is to be taken. */
import {hasCheck} from '../../../model/network/check-ids.ts';
import {type Finding, gistOf} from '../../../judge/scoring/findings/read.ts';
import type {Judgement} from '../../../judge/scoring/judge.ts';
import {findById} from '../../../core/named-items.ts';
import {staysFull} from '../../../judge/checks/_outcome.ts';

/** Returns the reason for a step. For load on corosync's link, it names the mechanism instead of the finding's figures, which rest on guessed buffers. */
export function describeReason(finding: Finding, judgement: Judgement): string {
	const {id, unanswered, checks} = finding;
	const {gate, flaw} = findById(judgement.checks, id) ?? {};
	const isOfLoad = id === 'ring-under-load' || id === 'ring-and-storage';
	const breaksLimit = gate === true && !staysFull({flaw});
	if (
		!isOfLoad ||
		breaksLimit ||
		(unanswered === true && flaw !== 'unlimited-traffic') ||
		flaw === 'one-segment'
	) {
		return gistOf(finding, judgement);
	}
	const sender = hasCheck(checks, 'ring-and-storage') ? 'Storage' : 'Bulk traffic';
	return `${sender} can fill corosync’s link, and nodes that lose quorum are reset.`;
}
