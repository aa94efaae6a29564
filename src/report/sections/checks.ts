/** Every check that applies, with its figures and its source, and what was required. */
import {groupBy} from '../../core/group-by.ts';
import type {CheckResult, Result} from '../../judge/scoring/result.types.ts';
import {categoryTitle, valueEntries} from '../words.ts';
import {aside, counter, facts, list, section, table} from '../document/blocks.ts';
import type {ListItem, SectionBlock} from '../document/document.types.ts';
import {anchor} from '../page/parts.ts';
import {checkTone} from '../summary/findings.ts';
import {isReported, remedyBlock} from './findings.ts';
import {EVIDENCE_TAGS} from '../../outcome/words/evidence.ts';

type Place = 'listed' | 'reported' | 'passed';

/**
 * Lists the checks that warn in other words than any finding, and those of a live lab. The others are counted, and unfold. The section itself is
 * folded, unless a warning belongs to no finding.
 */
export function checksSection(result: Result): SectionBlock {
	const {checks, requirements} = result;
	const applicable = checks.filter(({status}) => status !== 'not-applicable');
	const places = groupBy(applicable, check => placeOf(check, result));
	const listOf = (group: readonly CheckResult[]) =>
		list(group.map(check => checkItem(check, result)));
	const [reported, passed] = [places.get('reported') ?? [], places.get('passed') ?? []];
	const listed = places.get('listed') ?? [];
	const categories = [...groupBy(passed, ({category}) => category)].map(
		([category, categoryChecks]) => section(categoryTitle(category), listOf(categoryChecks)),
	);
	const passedInLab = listed.filter(({status}) => status === 'pass');
	const warnings = listed.filter(({status}) => status !== 'pass');
	const isCovered = warnings.every(({id}) =>
		result.findings.some(finding => finding.checks.includes(id)),
	);
	const required = requirements.lines.map(line => [`\`${line.text}\``, line.source]);
	return {
		...section(
			'Checks',
			listOf([...warnings, ...passedInLab]),
			counter('Reported as findings', reported.length, listOf(reported)),
			counter(passedInLab.length === 0 ? 'Passed' : 'Also passed', passed.length, ...categories),
			{
				...section('Requirements', table(['Requirement', 'Source'], required)),
				aside: requirements.profile,
				role: 'folded',
			},
		),
		id: 'checks',
		role: isCovered ? 'folded' : undefined,
	};
}

function placeOf(check: CheckResult, result: Result): Place {
	if (check.status === 'pass') {
		return check.evidence === 'measured' ? 'listed' : 'passed';
	}
	return isReported(check, result) ? 'reported' : 'listed';
}

/** What a check advises in general stands only where no repair was tried on this design. */
function checkItem(check: CheckResult, result: Result): ListItem {
	const {id, gate, evidence, reason, remedy, values, source} = check;
	const isRepaired = result.findings.some(
		({checks, repair}) => checks.includes(id) && repair !== undefined,
	);
	const figures = valueEntries(values).map(([label, value]) => ({label, text: value}));
	return {
		tone: checkTone(check, result),
		label: check.title,
		tags: [...(gate ? ['mandatory'] : []), EVIDENCE_TAGS[evidence]],
		text: reason,
		entry: {
			id: anchor('check', id),
			evidence: [
				remedyBlock(isRepaired ? null : remedy, 'Advice'),
				facts(figures),
				aside(`${source} · \`${id}\``),
			],
		},
	};
}
