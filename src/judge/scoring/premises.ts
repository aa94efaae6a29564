/**
 * If a premise does not hold, a check that found no flaw has tested nothing, so its pass is withdrawn. It gets no finding, because another check
 * reports the cause. A flaw that it did find still counts.
 */
import type {CheckId} from '../../model/network/check-ids.ts';
import type {Network} from '../../model/network/network.types.ts';
import {untested} from '../checks/_outcome.ts';
import {findCheck} from '../checks/index.ts';
import type {CheckResult} from './result.types.ts';
import {findCheckWith} from './findings/read.ts';

export function withoutUntestedPasses(
	results: readonly CheckResult[],
	network: Network,
): readonly CheckResult[] {
	const failed = (id: CheckId) => findCheckWith({checks: results}, id, 'fail');
	return results.map(result => {
		const premises = result.status === 'pass' ? (findCheck(result.id)?.premises ?? []) : [];
		const [unmet] = premises.flatMap(premise => premise({network, failed}) ?? []);
		return unmet === undefined ? result : untested(result, unmet);
	});
}
