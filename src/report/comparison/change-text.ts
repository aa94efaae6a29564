/** Words a change for the worse. */
import {listed} from '../../core/text.ts';
import {formatRoundTrips} from '../../core/quantity-text.ts';
import {withoutRepeatedKind} from '../../outcome/words/failure-names.ts';
import {toWorseFailure} from '../../judge/compare/worse-failure.ts';
import {describeWorseFailure} from '../regressions/failure-rows.ts';
import type {SeedTally} from '../../judge/compare/by-chance.ts';
import type {DesignChange} from '../../judge/compare/changes.ts';
import type {WorseHarm} from '../../judge/compare/other-harm.ts';
import type {Cost} from '../../judge/checks/check.types.ts';
import {formatAmount} from '../../judge/compare/amounts.ts';

export function describeChange(change: DesignChange): string {
	switch (change.kind) {
		case 'check':
			return describeCheck(change);
		case 'failure':
		case 'silent':
			return `if ${withoutRepeatedKind(change.row)} fails, ${describeWorseFailure(toWorseFailure(change))}`;
		case 'finding':
			return change.finding.text;
		case 'link':
			return describeLink(change);
		case 'verdict':
			return `The verdict was ${change.before}, and is ${change.after.verdict}. ${change.after.reasons.join(' ')}`;
		case 'harm':
			return describeHarm(change);
		case 'protection':
			return change.text;
	}
}

/** The same change as a merit of the other design, worded to follow its name. */
export function describeMerit(
	change: DesignChange<'protection' | 'harm' | 'link' | 'check'>,
): string {
	switch (change.kind) {
		case 'protection':
			return change.merit;
		case 'harm':
			return `suffers less in the test “${change.title}”`;
		case 'link':
			return `has a faster ${change.spare ? 'spare ' : ''}corosync link`;
		case 'check':
			return change.old?.status === 'fail'
				? `has less of a flaw that both have (“${change.old.title}”)`
				: `does better in the check “${change.old?.title ?? change.check.title}”`;
	}
}

/** A check's reason names its worst subject, which need not be the one that got worse. */
function describeCheck({check, old, isLarger, worseSubjects}: DesignChange<'check'>): string {
	if (worseSubjects.length > 0) {
		return `It got worse for ${listed(worseSubjects.map(describeSubject))}. ${check.reason}`;
	}
	return isLarger && old ? `${check.reason} In the baseline: ${old.reason}` : check.reason;
}

function describeSubject(cost: Cost): string {
	const {subject, measure, was} = cost;
	const earlier = was === undefined ? '' : `, was ${formatAmount({...cost, amount: was})}`;
	// A status has no amount, and a ratio means nothing without its check.
	return measure === 'status' || measure === 'size'
		? subject
		: `${subject} (${formatAmount(cost)}${earlier})`;
}

function describeLink({spare, before, after, missedMs, status}: DesignChange<'link'>): string {
	const which = spare ? `On the spare link ${spare.link} (${spare.over}),` : 'Idle';
	const miss = `${status === 'fail' ? 'miss' : 'probably miss'} ${formatRoundTrips(missedMs)}`;
	const [now, earlier] = [after, before].map(({lowMs, highMs}) => formatRoundTrips(lowMs, highMs));
	return `${which} round trips take ${now}, and ${miss}. In the baseline: ${earlier}.`;
}

export const describeTally = ({seeds, before, after}: SeedTally): string =>
	`with ${after} of ${seeds} seeds, and in the baseline with ${before}`;

function describeHarm({title, now, was = null, noLongerReset = [], tally}: WorseHarm): string {
	if (tally === undefined) {
		return `“${title}” did harm in the lab: ${now}. The baseline’s lab saw none, and the simulator does not show it.`;
	}
	const sentences = [
		`“${title}” does more harm: ${now}.`,
		`In the baseline${was === null ? ' it went unnoticed' : `: ${was}`}.`,
		noLongerReset.length > 0 &&
			`HA moved the guests of ${listed(noLongerReset)} only after a reset, which no longer happens.`,
		`The simulator shows such harm ${describeTally(tally)}.`,
	];
	return sentences.filter(Boolean).join(' ');
}
