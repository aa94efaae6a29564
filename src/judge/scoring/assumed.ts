/** A check that passes only because of a guessed value becomes unknown. Its reason then gives the threshold at which the answer changes, and what to ask. */
import type {Assumed, AssumptionThreshold} from '../assumptions/assumed.schema.ts';
import type {CheckOutcome} from '../checks/check.types.ts';
import {outcomeFlags} from '../checks/_flags.ts';
import {withRemedy} from '../checks/_outcome.ts';
import {toTexts} from '../../core/named-items.ts';

type JudgedCheck = Pick<CheckOutcome, 'status' | 'reason' | 'remedy' | 'values'> & {
	readonly id: string;
	readonly gate: boolean;
};

/**
 * Adds the guesses that a check depends on to its result. A mandatory check that fails at the typical value stays as it is. One that passes or
 * does not apply becomes unknown. Any other keeps its status, unless a guess decides a limit that the owner demanded: then it is unknown, and blocks.
 */
export function withGuesses<Result extends JudgedCheck>(
	result: Result,
	assumed: readonly Assumed[],
): Result {
	const thresholds = assumed.flatMap(({matters}) => (matters?.check === result.id ? matters : []));
	const {status, gate, reason, remedy} = result;
	const [first] = thresholds;
	if (first === undefined || (status === 'fail' && gate)) {
		return result;
	}
	const texts = toTexts(thresholds).join(' ');
	const isDemanded = thresholds.some(threshold => threshold.isDemanded);
	if (status === 'pass' || status === 'not-applicable') {
		const open = thresholds.find(({isNote}) => isNote !== true);
		const values = {
			...result.values,
			...(open === undefined && outcomeFlags({isNote: true})),
			...(thresholds.every(({isAfterFailure}) => isAfterFailure) &&
				outcomeFlags({isAfterFailure: true})),
		};
		return {
			...withQuestion(result, open ?? first),
			status: 'unknown',
			gate: isDemanded,
			reason: texts,
			values,
		};
	}
	const asked = thresholds.flatMap(({isNote, text}) => (isNote === true ? [] : text));
	return isDemanded
		? {
				...withQuestion(result, first),
				status: 'unknown',
				gate: true,
				reason: `${texts} ${reason}`,
			}
		: {...result, reason: [reason, ...asked].join(' '), remedy: remedy ?? first.question};
}

const withQuestion = <Result extends JudgedCheck>(
	result: Result,
	{question, request}: AssumptionThreshold,
): Result => ({...withRemedy(result, question), ...(request && {request})});
