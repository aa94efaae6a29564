/** What one more failure would cost while the part is stopped. */
import {compact} from 'es-toolkit/array';
import {sumBy} from 'es-toolkit/math';
import {groupsOf} from '../../../core/group-by.ts';
import {combineParts, otherFailures} from '../parts.ts';
import {forecastAll, underHa} from '../state/start.ts';
import {failureKind, nameInId} from '../../../model/network/failure-ids.ts';
import {type StopAssessment, needsDisarming} from './assess.ts';
import type {Failure} from '../../../outcome/catalogue/failure.types.ts';
import {failuresText} from '../../../outcome/words/failure-names.ts';
import {findRootCause, listAdded} from '../../../outcome/root-causes.ts';
import {damagesData, severityOf, stopsMoreThanGuests} from '../../../outcome/severity.ts';
import {describeHarm} from '../../../outcome/words/harm.ts';
import type {Disruption} from '../../../outcome/outcome.types.ts';

/** One more failure, and the losses that it adds to those of the stop. */
export type Further = {readonly failure: Failure; readonly losses: readonly Disruption[]};

/** Every failure of the impact table that is not part of the stop, with the losses that it adds. */
export function furtherFailures(assessment: StopAssessment): readonly Further[] {
	const {start, parts, network, allLosses} = assessment;
	const downParts = [...start.down, ...parts];
	const failures = otherFailures(start.design, downParts);
	const forecasts = forecastAll(
		underHa(network, start.isHaDisarmed || needsDisarming(assessment)),
		failures.map(failure => combineParts(start.design, [...downParts, failure])),
	);
	return failures.map((failure, index) => ({
		failure,
		losses: listAdded(forecasts[index]?.outcome.disruptions ?? [], allLosses),
	}));
}

const LINES_MAX = 5;

/** Describes the harmful failures, the worst first, and counts the rest. Those of one kind whose losses have the same root cause share a line. */
export function oneMoreLines(
	{network}: StopAssessment,
	outcomes: readonly Further[],
): readonly string[] {
	const harmful = outcomes
		.filter(({losses}) => losses.length > 0)
		.map(further => ({...further, weight: weightOf(further.losses)}))
		.sort((a, b) => b.weight - a.weight);
	const groups = groupsOf(
		harmful,
		({failure, losses}) => `${failureKind(failure)} ${findRootCause(losses) ?? ''}`,
	);
	const lines = groups.slice(0, LINES_MAX).map(([worst, ...others]) => {
		const named = [worst.failure, ...others.map(({failure}) => failure)] as const;
		const failuresPhrase = failuresText(
			named,
			outcomes.map(({failure}) => failure),
		);
		const text = describeHarm(network, worst.losses) ?? '';
		const haveSameLosses = others.every(({losses}) => describeHarm(network, losses) === text);
		// A daemon's name is like `pve1/corosync`, and the example keeps only the node.
		const example = haveSameLosses
			? ''
			: ` (the worst is ${nameInId(worst.failure).replace(/\/.*/, '')})`;
		return `If ${failuresPhrase} fails${example}: ${text}.`;
	});
	const leftOutCount = groups.slice(LINES_MAX).flat().length;
	const harmlessCount = outcomes.length - harmful.length;
	return compact([
		...lines,
		leftOutCount > 0 && `${leftOutCount} more failures cost less than these.`,
		harmlessCount > 0 &&
			`${harmful.length > 0 ? 'The other' : 'All'} ${harmlessCount} single failures stop nothing.`,
	]);
}

/**
 * Returns a number to sort by. Damaged data comes first, and then lost quorum, storage or reachability; the factors only keep these classes
 * apart. Within a class the severities are squared, so that one severe loss outweighs a few mild ones.
 */
function weightOf(losses: readonly Disruption[]): number {
	const factor = losses.some(damagesData) ? 1e12 : losses.some(stopsMoreThanGuests) ? 1e6 : 1;
	return factor * sumBy(losses, loss => loss.ids.length * severityOf(loss) ** 2);
}
