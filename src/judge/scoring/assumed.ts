/** A check that passes only because of a guessed value becomes unknown. Its reason then gives the threshold at which the answer changes, and what to ask. */
import type {Assumed, AssumptionThreshold} from '../assumptions/assumed.schema.ts';
import type {Check} from '../checks/check.types.ts';
import {withRemedy} from '../checks/_outcome.ts';
import type {CheckResult} from './result.types.ts';

/**
 * Adds the guesses that a check depends on to its result. A mandatory check that fails at the typical value stays as it is. One that passes or
 * does not apply becomes unknown. Any other keeps its status, unless a guess decides a limit that the owner demanded: then it is unknown, and blocks.
 */
export function weighGuesses(
	result: CheckResult,
	{pass, afterFailure = pass}: Check['titles'],
	assumed: readonly Assumed[],
): CheckResult {
	const thresholds = assumed.flatMap(({matters}) => (matters?.check === result.id ? matters : []));
	const {status, gate, reason, remedy} = result;
	const [first] = thresholds;
	if (first === undefined || (status === 'fail' && gate)) {
		return result;
	}
	const texts = thresholds.map(({text}) => text).join(' ');
	const isDemanded = thresholds.some(threshold => threshold.isDemanded);
	if (status === 'pass' || status === 'not-applicable') {
		const open = thresholds.find(({isNote}) => isNote !== true);
		return {
			...withQuestion(result, open ?? first),
			status: 'unknown',
			gate: isDemanded,
			reason: texts,
			title: thresholds.every(({isAfterFailure}) => isAfterFailure) ? afterFailure : pass,
			...(open === undefined && {isNote: true}),
		};
	}
	const asked = thresholds.flatMap(({isNote, text}) => (isNote === true ? [] : text));
	return isDemanded
		? {
				...withQuestion(result, first),
				status: 'unknown',
				gate: true,
				title: pass,
				reason: `${texts} ${reason}`,
			}
		: {...result, reason: [reason, ...asked].join(' '), remedy: remedy ?? first.question};
}

const withQuestion = (
	result: CheckResult,
	{question, request}: AssumptionThreshold,
): CheckResult => ({...withRemedy(result, question), ...(request && {request})});
