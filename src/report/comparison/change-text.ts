/** Words a change for the worse. */
import {formatRoundTrips} from '../../core/quantity-text.ts';
import {capital} from '../../core/text.ts';
import {withoutRepeatedKind} from '../../judge/impact/failure-names.ts';
import {rangeText} from '../../judge/scoring/answers/latency-case.ts';
import type {DesignChange} from '../../judge/scoring/changes/change.types.ts';

export function describeChange(change: DesignChange): string {
	switch (change.kind) {
		case 'check':
			return `${change.check.reason}${change.isLarger ? ` In the baseline: ${change.old?.reason ?? ''}` : ''}`;
		case 'failure':
			return `${withoutRepeatedKind(change.row)} (${change.how})`;
		case 'finding':
			return change.finding.text;
		case 'answer':
			return `${capital(change.question)}: ${change.after.text} In the baseline: ${change.before.text}`;
		case 'link':
			return describeLink(change);
		case 'verdict':
			return `The verdict was ${change.before}, and is ${change.after.verdict}. ${change.after.reasons.join(' ')}`;
		case 'harm':
		case 'protection':
			return change.reason;
	}
}

function describeLink({spare, before, after, missedMs, status}: DesignChange<'link'>): string {
	const which = spare ? `On the spare link ${spare.link} (${spare.over}),` : 'Idle';
	const miss = `${status === 'fail' ? 'miss' : 'probably miss'} ${formatRoundTrips(missedMs)}`;
	return `${which} round trips take ${rangeText(after)}, and ${miss}. In the baseline: ${rangeText(before)}.`;
}
