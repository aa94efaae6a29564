/** Which findings set two designs apart. Every form of a comparison asks here, so that none calls a renamed flaw a gain. */
import type {CheckId} from '../../model/network/check-ids.ts';
import {partName} from '../../judge/impact/failure-names.ts';
import {changesBetween} from '../../judge/scoring/changes/changes.ts';
import {isFatal} from '../../judge/scoring/findings/draft.ts';
import {type Finding, rowsOf} from '../../judge/scoring/findings/read.ts';
import type {Result} from '../../judge/scoring/result.types.ts';
import type {Comparison, Side} from './comparison.types.ts';

/** Every cluster depends on these, whether or not its design names them. */
const EVER_PRESENT: ReadonlySet<string> = new Set(['site', 'firewall', 'uplink', 'power feed']);

/** Whether both verdicts hold round trips to the same limit. */
export const haveOneLimit = ({latency: [one, two]}: Comparison): boolean =>
	one === null || two === null || one.limitMs === two.limitMs;

/**
 * The findings of each design that the other one does not have, not even on parts with other names. A flaw of which the other
 * has only a risk left counts too, unless it is the other's goal that asks for less.
 */
export function ownFindings(
	{findings}: Comparison,
	results: Side<Result>,
): Side<readonly Finding[]> {
	const [one, two] = results.map(({requirements}) => requirements?.purpose?.name);
	const ownOf = (side: 0 | 1): readonly Finding[] =>
		changesBetween(results[otherSide(side)], results[side])
			.findings.filter(({finding}) => findings[side].some(({id}) => id === finding.id))
			.filter(({finding, wasAlike}) => {
				const state = wasAlike?.state ?? 'note';
				return state === 'note' || (state === 'to-decide' && isFatal(finding) && one === two);
			})
			.map(({finding}) => finding);
	return [ownOf(0), ownOf(1)];
}

/** The findings of one design that the other could show too, and does not. */
export const unsharedFindings = (
	comparison: Comparison,
	results: Side<Result>,
	side: 0 | 1,
): readonly Finding[] =>
	ownFindings(comparison, results)[side].filter(one => !isOutOfSight(one, comparison, side));

/** The other design's findings that count in favour of this one. */
export function avoidedFindings(
	comparison: Comparison,
	results: Side<Result>,
	side: 0 | 1,
): readonly Finding[] {
	const other = otherSide(side);
	const judged = new Set(results[side].consequences.map(partName));
	const isLeftOut = (finding: Finding): boolean => {
		const [worst = ''] = rowsOf(finding, results[other]).map(partName);
		return EVER_PRESENT.has(worst) && !judged.has(worst);
	};
	return unsharedFindings(comparison, results, other).filter(one => !isLeftOut(one));
}

export const otherSide = (side: 0 | 1): 0 | 1 => (side === 0 ? 1 : 0);

/** Whether the other design cannot show this side's finding: it has no guest network, a looser limit, no cluster that forms, or no run. */
function isOutOfSight(finding: Finding, comparison: Comparison, side: 0 | 1): boolean {
	const {knowsUsers, evidence, checks} = comparison;
	const other = otherSide(side);
	const isOtherBlind = knowsUsers[side] && !knowsUsers[other];
	const isOtherBroken = checks.some(
		({id, status}) => id === ('cluster-forms' satisfies CheckId) && status[other] === 'fail',
	);
	return (
		(finding.questions.includes('latency') && !haveOneLimit(comparison)) ||
		(finding.questions.includes('users') && isOtherBlind) ||
		(finding.failures.length > 0 && isOtherBroken) ||
		(finding.failures.length === 0 && finding.evidence !== 'static' && evidence[other] === 'static')
	);
}
