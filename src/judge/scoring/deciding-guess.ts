/** Whether a guess decides the verdict, and not only the answer of one check. */
import {listOpenFindings} from './findings/read.ts';
import type {Result} from './result.types.ts';
import type {Assumed} from '../assumptions/assumed.schema.ts';

/** These checks block once they are known to fail. */
const BLOCKING: ReadonlySet<string> = new Set([
	'ring-latency',
	'storage-latency',
	'required-failures-survived',
]);

/** A guess decides the verdict if its worse values block the design, or if its better ones leave no finding to act on. */
export function decidesVerdict({matters}: Assumed, result: Pick<Result, 'findings'>): boolean {
	return (
		matters !== undefined &&
		(matters.isDemanded ||
			BLOCKING.has(matters.check) ||
			listOpenFindings(result).every(
				({id, unanswered}) => id === matters.check && unanswered === true,
			))
	);
}
