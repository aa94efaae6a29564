/** Rebuilds the findings of a result that was saved without them. */
import {losesQuorum} from '../../impact/index.ts';
import {graverFirst, PLAIN} from '../findings/draft.ts';
import {type Finding, findingOfCheck, UNTESTED} from '../findings/read.ts';
import type {CheckResult, StoredResult} from '../result.types.ts';

/** The text by which a remedy in a result without findings shows that its check waited for a run. It must stay as it is when today's messages change. */
const OLDER_RUN_MARK = 'ringproof prove';

const awaitedRun = ({remedy}: CheckResult): boolean => remedy?.includes(OLDER_RUN_MARK) === true;

/** Rebuilds the findings of a result that was saved without them. Each of its reasons, which come from checks or missed expectations, becomes a finding. */
export function rebuiltFindings(result: StoredResult): readonly Finding[] {
	const {reasons, checks, verdict} = result;
	const isForecast = checks.every(({evidence}) => evidence === 'static');
	const findings = [...new Set(reasons)].flatMap((text, index): Finding | readonly Finding[] => {
		const matching = checks.filter(({reason}) => reason === text);
		const check = matching.find(({status}) => status === 'fail') ?? matching[0];
		if (check !== undefined) {
			return check.status === 'pass' ||
				(isForecast && check.status === 'unknown' && awaitedRun(check))
				? []
				: withFailures(findingOfCheck(check), result);
		}
		const {riskPoints: _, ...plain} = PLAIN;
		const isOpen = verdict !== 'not-ready';
		return {
			...plain,
			id: isOpen && isForecast ? UNTESTED : `reason:${index + 1}`,
			state: 'blocks',
			...(isOpen && {unanswered: true}),
			title: text,
			text,
		};
	});
	return findings.sort(graverFirst);
}

/** The check of the required failures stands for the rows that break the requirements. */
function withFailures(finding: Finding, {consequences}: StoredResult): Finding {
	if (finding.id !== 'required-failures-survived') {
		return finding;
	}
	const violated = consequences.filter(({status}) => status === 'violated');
	return {
		...finding,
		failures: violated.map(({id}) => id),
		questions: violated.some(losesQuorum) ? ['quorum'] : [],
	};
}
