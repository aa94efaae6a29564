/** The table that the verdict rests on: each thing that can fail, and what becomes of what people use. */
import {nameRanges} from '../../core/name-ranges.ts';
import {severityOf} from '../../judge/impact/consequence.ts';
import type {Cell} from '../../judge/impact/consequence.types.ts';
import {withoutRepeatedKind} from '../../judge/impact/failure-names.ts';
import type {Result} from '../../judge/scoring/result.types.ts';
import {aside, facts, list, section, table} from '../document/blocks.ts';
import type {Item, Section, TableRow} from '../document/document.types.ts';
import {anchor, replayLink} from '../page/parts.ts';
import type {Tone} from '../summary/answer.types.ts';
import {
	ASPECT_WORDS,
	cellText,
	type FailureLine,
	failureTable,
	keyOf,
} from '../summary/failure-table.ts';

export function failuresSection(result: Result): Section {
	const {aspects, lines} = failureTable(result);
	const columns = ['Failure', ...aspects.map(aspect => ASPECT_WORDS[aspect]), 'Evidence'];
	return {
		...section('What each failure costs', table(columns, lines.map(rowOf)), aside(keyOf(lines))),
		id: 'costs',
	};
}

function rowOf(line: FailureLine, index: number): TableRow {
	const {title, tone, rows, cells, evidence, exceptions} = line;
	const [scenario] = rows.flatMap(({runs}) => runs);
	return {
		tone,
		cells: [title, ...cells.map(cellText), [evidence, exceptions].filter(Boolean).join('; ')],
		link: `failure-${index}`,
		colours: [...cells.map(cell => colourOf(cell, tone)), 'note'],
		markup: scenario === undefined ? undefined : replayLink(scenario),
	};
}

function colourOf({consequence, caveat}: Cell, tone: Tone): Tone | null {
	if (consequence === 'unnoticed') {
		return caveat !== undefined && (tone === 'risk' || tone === 'fail') ? tone : 'note';
	}
	if (tone === 'fail' || consequence === 'corrupts') {
		return 'fail';
	}
	return consequence === 'interrupted' ? null : 'risk';
}

export function failureDetailsSection(result: Result): Section {
	const titles = new Map(result.scenarios.map(({id, title}) => [id, title]));
	const items = failureTable(result).lines.map((line, index) => detailItem(line, index, titles));
	return {...section('Failures in detail', list(items)), id: 'failure-details'};
}

function detailItem(line: FailureLine, index: number, titles: ReadonlyMap<string, string>): Item {
	const {title, tone, rows, cells, reason, evidence} = line;
	const effects = cells
		.filter(({text, origin}) => text !== '' && origin !== 'guests')
		.sort((a, b) => severityOf(b) - severityOf(a));
	const caveats = cells.flatMap(({caveat}) => caveat ?? []).toReversed();
	const story = reason ?? [...new Set([...effects.map(({text}) => text), ...caveats])].join('; ');
	const scenarios = [...new Set(rows.flatMap(({runs}) => runs))]
		.filter(id => titles.has(id))
		.map(id => ({label: titles.get(id), link: anchor('scenario', id), text: ''}));
	return {
		tone,
		label: title,
		tags: [evidence],
		text: story || 'nothing is interrupted',
		entry: {
			id: `failure-${index}`,
			// On paper, the table says enough of what is survived.
			print: tone === 'pass' ? 'never' : undefined,
			evidence: [
				facts([
					{label: 'Covers', text: nameRanges(rows.map(withoutRepeatedKind)).join(', ')},
					...effects.map(({aspect, text}) => ({label: ASPECT_WORDS[aspect], text})),
				]),
				list(scenarios),
			],
		},
	};
}
