/** A check's outcome as a result stores it. */
import type {Check, CheckInput, CheckOutcome} from '../checks/check.types.ts';
import type {CheckResult} from './result.types.ts';
import {discountBusyHost} from './trust.ts';

/** `ask` evaluates the check. It is asked again, with less of the runs, if a busy host may explain a failure. */
export function resultOfCheck(
	{id, titles, category, gate, source}: Check,
	input: CheckInput,
	ask: (asked: CheckInput) => CheckOutcome,
): CheckResult {
	const outcome = discountBusyHost(category, ask(input), {input, ask});
	const title = outcome.status === 'fail' ? titles.fail : titles.pass;
	return {id, title, category, gate, source, ...outcome};
}
