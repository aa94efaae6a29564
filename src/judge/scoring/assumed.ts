/** A check that passes only on a guess has no answer yet: it says where the answer changes, and what to ask. */
import type {Assumed, Tipping} from '../assumptions/assumed.schema.ts';
import type {CheckOutcome} from '../checks/check.types.ts';
import {switches} from '../checks/_switches.ts';
import {withRemedy} from '../checks/_outcome.ts';

type Judged = Pick<CheckOutcome, 'status' | 'reason' | 'remedy' | 'values'> & {
	readonly id: string;
	readonly gate: boolean;
};

/** Adds the guesses that a check depends on to its result. A mandatory limit that is missed at the typical value stays failed. */
export function withGuesses<Result extends Judged>(
	result: Result,
	assumed: readonly Assumed[],
): Result {
	const tippings = assumed.flatMap(({matters}) => (matters?.check === result.id ? matters : []));
	const {status, gate, reason, remedy} = result;
	const [first] = tippings;
	if (first === undefined || (status === 'fail' && gate)) {
		return result;
	}
	const texts = tippings.map(({text}) => text).join(' ');
	const isDemanded = tippings.some(tipping => tipping.isDemanded);
	if (status === 'pass' || status === 'not-applicable') {
		const open = tippings.find(({isNote}) => isNote !== true);
		const values = {
			...result.values,
			...(open === undefined && switches({isNote: true})),
			...(tippings.every(({isAfterFailure}) => isAfterFailure) && switches({isAfterFailure: true})),
		};
		return {
			...withQuestion(result, open ?? first),
			status: 'unknown',
			gate: isDemanded,
			reason: texts,
			values,
		};
	}
	const asked = tippings.flatMap(({isNote, text}) => (isNote === true ? [] : text));
	return isDemanded
		? {
				...withQuestion(result, first),
				status: 'unknown',
				gate: true,
				reason: `${texts} ${reason}`,
			}
		: {...result, reason: [reason, ...asked].join(' '), remedy: remedy ?? first.question};
}

const withQuestion = <Result extends Judged>(
	result: Result,
	{question, request}: Tipping,
): Result => ({...withRemedy(result, question), ...(request && {request})});
