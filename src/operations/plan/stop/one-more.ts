/** What one more failure would cost while the part is stopped. */
import {capital} from '../../../core/text.ts';
import {groupBy} from '../../../core/group-by.ts';
import {type Failure, tableFailuresOf} from '../../../judge/impact/catalogue/index.ts';
import {
	addedLosses,
	findRootCause,
	damagesData,
	type Loss,
	severityOf,
	stopsMoreThanGuests,
} from '../../../judge/impact/index.ts';
import {failuresText, describeWorstLosses} from '../../../judge/impact/words/index.ts';
import {combineParts} from '../parts.ts';
import {forecastAll, underHa} from '../state/start.ts';
import {failureKind, nameInId} from '../../../model/network/failure-ids.ts';
import {type StopAssessment, needsDisarming} from './assess.ts';

export type Further = {readonly failure: Failure; readonly losses: readonly Loss[]};

/** Every failure of the impact table that is not part of the stop, with the losses that it adds. */
export function furtherFailures(assessment: StopAssessment): readonly Further[] {
	const {start, parts, network, allLosses} = assessment;
	const gone = [...start.down, ...parts];
	const failures = tableFailuresOf(start.design).filter(
		({id}) => !gone.some(goneFailure => goneFailure.id === id),
	);
	const forecasts = forecastAll(
		underHa(network, start.isHaDisarmed || needsDisarming(assessment)),
		failures.map(failure => combineParts(start.design, [...gone, failure])),
	);
	return failures.map((failure, index) => ({
		failure,
		losses: addedLosses(forecasts[index]?.losses ?? [], allLosses),
	}));
}

const LINES_MAX = 5;

/** Failures of one kind and cause share a line, the worst first. */
export function oneMoreLines(
	{network}: StopAssessment,
	all: readonly Further[],
): readonly string[] {
	const harmful = all
		.filter(({losses}) => losses.length > 0)
		.map(further => ({...further, weight: weightOf(further.losses)}))
		.sort((a, b) => b.weight - a.weight);
	const groups = [
		...groupBy(
			harmful,
			({failure, losses}) => `${failureKind(failure)} ${findRootCause(losses, losses) ?? ''}`,
		).values(),
	];
	const lines = groups.slice(0, LINES_MAX).map(([worst, ...others]) => {
		const named = [worst.failure, ...others.map(({failure}) => failure)] as const;
		const who = failuresText(
			named,
			all.map(({failure}) => failure),
		);
		const text = describeWorstLosses(network, worst.losses) ?? '';
		const haveSameLosses = others.every(
			({losses}) => describeWorstLosses(network, losses) === text,
		);
		const example = haveSameLosses
			? ''
			: ` (the worst is ${nameInId(worst.failure).replace(/\/.*/, '')})`;
		return `If ${who} fails${example}: ${text}.`;
	});
	const leftOut = groups.slice(LINES_MAX).flat().length;
	const harmless = all.length - harmful.length;
	return [
		...lines,
		...(leftOut > 0 ? [`${leftOut} more failures cost less than these.`] : []),
		...(harmless > 0
			? [
					capital(
						`${harmful.length > 0 ? 'the other' : 'all'} ${harmless} single failures stop nothing.`,
					),
				]
			: []),
	];
}

/** Ranks losses: damaged data first, then lost quorum or storage, then by their severity and number. */
function weightOf(losses: readonly Loss[]): number {
	const factor = losses.some(damagesData) ? 1e12 : losses.some(stopsMoreThanGuests) ? 1e6 : 1;
	return factor * losses.reduce((sum, loss) => sum + severityOf(loss) ** 2, 0);
}
