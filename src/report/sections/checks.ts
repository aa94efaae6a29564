/** Every check that applies, with its figures and its source, and what was required. */
import {groupBy} from '../../core/group-by.ts';
import type {CheckResult, Result} from '../../judge/scoring/result.types.ts';
import {CATEGORY_WORDS, checkTitle, EVIDENCE_TAGS, statusCounts, valueEntries} from '../words.ts';
import {aside, facts, list, section, table} from '../document/blocks.ts';
import type {Item, Section} from '../document/document.types.ts';
import {anchor} from '../page/parts.ts';
import {checkTone} from '../summary/findings.ts';
import {remedyBlock} from './findings.ts';

const RULE =
	'A mandatory check that fails makes the design not ready. Unknown never counts as passed.';

const NONE_MANDATORY = 'No mandatory one fails.';

export function checksSection(result: Result): Section {
	const {checks, requirements} = result;
	const applicable = checks.filter(({status}) => status !== 'not-applicable');
	const failed = checks.filter(({status}) => status === 'fail');
	const isExcused = failed.length > 0 && failed.every(({gate}) => !gate);
	const required = (requirements?.lines ?? []).map(line => [`\`${line.text}\``, line.source]);
	return {
		...section(
			'Checks',
			aside(`${statusCounts(applicable)}. ${isExcused ? `${NONE_MANDATORY} ` : ''}${RULE}`),
			...[...groupBy(applicable, ({category}) => category)].map(([category, own]) =>
				section(CATEGORY_WORDS[category], list(own.map(check => checkItem(check, result)))),
			),
			{
				...section('Requirements', table(['Requirement', 'Source'], required)),
				aside: requirements?.profile,
			},
		),
		id: 'checks',
	};
}

/** A finding has only a remedy that was tried. What a check advises in general stands here alone. */
function checkItem(check: CheckResult, result: Result): Item {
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
