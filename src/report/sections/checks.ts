/** Every check that applies, with its figures and its source, and what was required. */
import {groupBy} from '../../core/group-by.ts';
import type {CheckId} from '../../model/network/check-ids.ts';
import type {CheckResult, Result} from '../../judge/scoring/result.types.ts';
import {CATEGORY_WORDS, checkTitle, EVIDENCE_TAGS, valueEntries} from '../words.ts';
import {aside, counter, facts, list, section, table} from '../document/blocks.ts';
import type {ListItem, SectionBlock} from '../document/document.types.ts';
import {anchor} from '../page/parts.ts';
import {checkTone} from '../summary/findings.ts';
import {remedyBlock} from './findings.ts';

/** These checks only sum up the table of failures. */
const OF_THE_TABLE: readonly string[] = [
	'required-failures-survived',
	'single-points-of-failure',
	'quorum-through-every-single-failure',
	'storage-through-every-single-failure',
] satisfies readonly CheckId[];

type Place = 'listed' | 'reported' | 'passed';

/** Lists the checks that warn of something that no finding says, and those of a live lab. The others are counted, and unfold. */
export function checksSection(result: Result): SectionBlock {
	const {checks, requirements} = result;
	const applicable = checks.filter(({status}) => status !== 'not-applicable');
	const places = groupBy(applicable, check => placeOf(check, result));
	const listOf = (group: readonly CheckResult[]) =>
		list(group.map(check => checkItem(check, result)));
	const [reported, passed] = [places.get('reported') ?? [], places.get('passed') ?? []];
	const listed = places.get('listed') ?? [];
	const categories = [...groupBy(passed, ({category}) => category)].map(
		([category, categoryChecks]) => section(CATEGORY_WORDS[category], listOf(categoryChecks)),
	);
	const passedInLab = listed.filter(({status}) => status === 'pass');
	const warnings = listed.filter(({status}) => status !== 'pass');
	const addsToFindings =
		warnings.length > 0 &&
		warnings.every(({id}) => result.findings.some(finding => finding.checks.includes(id)));
	const required = (requirements?.lines ?? []).map(line => [`\`${line.text}\``, line.source]);
	return {
		...section(
			'Checks',
			aside(addsToFindings ? 'Each warning here belongs to a finding above.' : null),
			listOf([...warnings, ...passedInLab]),
			counter('Reported as findings', reported.length, listOf(reported)),
			counter(passedInLab.length === 0 ? 'Passed' : 'Also passed', passed.length, ...categories),
			{
				...section('Requirements', table(['Requirement', 'Source'], required)),
				aside: requirements?.profile,
				role: 'folded',
			},
		),
		id: 'checks',
	};
}

function placeOf(check: CheckResult, result: Result): Place {
	if (check.status === 'pass') {
		return check.evidence === 'measured' ? 'listed' : 'passed';
	}
	return isReported(check, result) ? 'reported' : 'listed';
}

/** Whether a finding has the check's words, or reports the failures that the check sums up. */
function isReported({id, status, reason}: CheckResult, {findings}: Result): boolean {
	const isSum = status === 'fail' && OF_THE_TABLE.includes(id);
	return findings.some(
		({id: findingId, text, quotes = [], checks, failures}) =>
			[findingId, ...quotes].includes(id) ||
			text === reason ||
			(isSum && checks.includes(id) && failures.length > 0),
	);
}

/** A finding has only a remedy that was tried. What a check advises in general stands here alone. */
function checkItem(check: CheckResult, result: Result): ListItem {
	const {id, gate, evidence, reason, remedy, values, source} = check;
	const figures = valueEntries(values).map(([label, value]) => ({label, text: value}));
	return {
		tone: checkTone(check, result),
		label: checkTitle(check),
		tags: [...(gate ? ['mandatory'] : []), EVIDENCE_TAGS[evidence]],
		text: reason,
		entry: {
			id: anchor('check', id),
			evidence: [remedyBlock(remedy, 'Advice'), facts(figures), aside(`${source} · \`${id}\``)],
		},
	};
}
