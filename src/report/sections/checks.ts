/** The checks that apply: in a report what no finding says, and with `--verbose` all of them, with what was required. */
import {groupBy} from '../../core/group-by.ts';
import type {CheckResult, Result} from '../../judge/scoring/result.types.ts';
import {categoryTitle, valueEntries} from '../words.ts';
import {aside, counter, facts, list, section, table, text} from '../document/blocks.ts';
import type {ListItem, SectionBlock} from '../document/document.types.ts';
import {anchor} from '../page/parts.ts';
import {checkTone} from '../summary/findings.ts';
import {isReported, remedyBlock} from './findings.ts';
import {EVIDENCE_TAGS} from '../../outcome/words/evidence.ts';

/** Lists the checks that warn in other words than any finding. The section is folded, unless a warning belongs to no finding. */
export function checksSection(result: Result): SectionBlock {
	const {warnings} = sortChecks(result);
	const isCovered = warnings.every(({id}) =>
		result.findings.some(finding => finding.checks.includes(id)),
	);
	const required = result.requirements.lines.map(line => `\`${line.text}\``).join(', ');
	return {
		...section('Checks', listChecks(warnings, result), {...text(required), label: 'Required'}),
		id: 'checks',
		role: isCovered ? 'folded' : undefined,
	};
}

/** Every check with its reason, and each requirement with its source. */
export function allChecksSection(result: Result): SectionBlock {
	const {warnings, inLab, reported, passed} = sortChecks(result);
	const {lines, profile} = result.requirements;
	const categories = [...groupBy(passed, ({category}) => category)].map(([category, checks]) =>
		section(categoryTitle(category), listChecks(checks, result)),
	);
	const required = lines.map(line => [`\`${line.text}\``, line.source]);
	return section(
		'Checks',
		listChecks([...warnings, ...inLab], result),
		counter('Reported as findings', reported.length, listChecks(reported, result)),
		counter(inLab.length === 0 ? 'Passed' : 'Also passed', passed.length, ...categories),
		{...section('Requirements', table(['Requirement', 'Source'], required)), aside: profile},
	);
}

function sortChecks(result: Result) {
	const passing = result.checks.filter(({status}) => status === 'pass');
	const others = result.checks.filter(({status}) => status === 'fail' || status === 'unknown');
	return {
		warnings: others.filter(check => !isReported(check, result)),
		reported: others.filter(check => isReported(check, result)),
		inLab: passing.filter(({evidence}) => evidence === 'measured'),
		passed: passing.filter(({evidence}) => evidence !== 'measured'),
	};
}

const listChecks = (checks: readonly CheckResult[], result: Result) =>
	list(checks.map(check => checkItem(check, result)));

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
