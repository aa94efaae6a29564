/** Decides which findings set two designs apart. Every format of a comparison uses this, so that none takes a renamed flaw for a gain. */
import {
	type Finding,
	findingsByFailure,
	isOfCheck,
	isOpenFinding,
	rowsOfFinding,
	isFatal,
} from '../../judge/scoring/findings/read.ts';
import type {ComparedPair, Comparison} from './comparison.types.ts';
import {partName} from '../../outcome/words/failure-names.ts';
import {countGuestsWith} from '../../outcome/fates.ts';
import type {DesignChange} from '../../judge/compare/changes.ts';
import {isOnlyHere} from '../../judge/compare/findings.ts';
import type {CheckId} from '../../model/network/check-id.types.ts';

/** Every cluster depends on these, whether or not its design names them. So a design that leaves one out gets no credit for avoiding its loss. */
export const EVER_PRESENT: ReadonlySet<string> = new Set([
	'site',
	'firewall',
	'uplink',
	'power feed',
]);

/** Whether both verdicts hold round trips to the same limit. */
export const haveOneLimit = ({latency: [first, second]}: Comparison): boolean =>
	first === null || second === null || first.limitMs === second.limitMs;

/** What is worse in this design than in the other. A change's `direction` leads from the first design (side 0) to the second. */
export const listDrawbacks = ({changes}: ComparedPair, side: 0 | 1): readonly DesignChange[] =>
	changes.filter(({direction}) => (direction === 'worse') === (side === 1));

/**
 * The findings of a design that the other one does not have, not even on parts with other names. A blocker that is only a risk in the other design
 * counts too, if both have the same purpose.
 */
export function findExclusiveFindings(compared: ComparedPair, side: 0 | 1): readonly Finding[] {
	const [firstPurpose, secondPurpose] = compared.pair.map(
		({result}) => result.requirements.purpose?.name,
	);
	const changes = listDrawbacks(compared, side).filter(change => change.kind === 'finding');
	return changes.filter(isOnlyHere).flatMap(({finding, wasOfSameKind}) => {
		const state = wasOfSameKind?.state ?? 'note';
		const isWorse = state === 'to-decide' && isFatal(finding) && firstPurpose === secondPurpose;
		return state === 'note' || isWorse ? finding : [];
	});
}

/** The findings of one design that the other could show too, and does not. */
const unsharedFindings = (compared: ComparedPair, side: 0 | 1): readonly Finding[] =>
	findExclusiveFindings(compared, side).filter(finding => !isOutOfSight(finding, compared, side));

/** The other design's findings that count in favour of this one. */
export function avoidedFindings(compared: ComparedPair, side: 0 | 1): readonly Finding[] {
	const other = otherSide(side);
	const judged = new Set(compared.pair[side].result.consequences.map(partName));
	return unsharedFindings(compared, other).filter(finding => {
		const [worst = ''] = rowsOfFinding(finding, compared.unaccepted[other].result).map(partName);
		return !EVER_PRESENT.has(worst) || judged.has(worst);
	});
}

/** Whether a finding of `findExclusiveFindings` is one that its design accepts. */
export function isAccepted({pair}: ComparedPair, side: 0 | 1, finding: Finding): boolean {
	const {result} = pair[side];
	const stated = isOfCheck(finding)
		? [result.findings.find(({id}) => id === finding.id)]
		: finding.failures.map(id => findingsByFailure(result).get(id));
	return stated.length > 0 && stated.every(own => own === undefined || !isOpenFinding(own));
}

export const SIDES = [0, 1] as const;

export const otherSide = (side: 0 | 1): 0 | 1 => (side === 0 ? 1 : 0);

/** Whether the other design cannot show this side's finding: it has no guest network, a looser limit, no cluster that forms, or no run. */
function isOutOfSight(
	finding: Finding,
	{comparison, unaccepted}: ComparedPair,
	side: 0 | 1,
): boolean {
	const {knowsUsers, evidence, checks} = comparison;
	const other = otherSide(side);
	// Guests that stop are seen without a guest network too.
	const stopsGuests = rowsOfFinding(finding, unaccepted[side].result).some(
		row => countGuestsWith(row, 'runs-twice', 'stopped') > 0,
	);
	const isOtherBlind = knowsUsers[side] && !knowsUsers[other] && !stopsGuests;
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
