/** The table that the verdict rests on: each thing that can fail, and what becomes of what people use. */
import {capital} from '../../core/text.ts';
import {safeOutageText} from '../../judge/checks/recovery/token-vs-watchdog.ts';
import {type Cell, damagesData, isNoticed, recoversByItself} from '../../judge/impact/index.ts';
import {ASPECT_WORDS, cellText} from '../../judge/impact/words/index.ts';
import type {Result} from '../../judge/scoring/result.types.ts';
import {aside, list, section, table, text} from '../document/blocks.ts';
import type {Blocks, SectionBlock, TableRow} from '../document/document.types.ts';
import {anchor, replayLink} from '../page/parts.ts';
import type {Tone} from '../summary/answer.types.ts';
import {countedText, downtimeText} from '../summary/downtime.ts';
import {type FailureLine, failureTable, describeTableMarks} from '../summary/failure-table.ts';
import {HARM_WORDS, harmsByScenario} from '../summary/harm.ts';
import {runOfLine} from '../summary/scenarios.ts';
import {shortTable} from '../summary/short-table.ts';
import {EVIDENCE_TAGS, SILENT_HEADING} from '../words.ts';
import {silentRemedyText} from '../summary/steps.ts';

/** The table, and beneath it what follows for a restart of the switches and for a whole year. */
export function costsSection(result: Result): SectionBlock {
	const {yearlyDowntime: downtime, checks} = result;
	const failures = failuresSection(result);
	const watchdog = checks.find(({id}) => id === 'token-vs-watchdog');
	const outage = watchdog === undefined ? null : safeOutageText(watchdog);
	const yearly = downtime && `${downtimeText(downtime)}. ${countedText(downtime)}`;
	return {
		...failures,
		blocks: [...failures.blocks, text(outage), {...text(yearly), label: 'Downtime per year'}],
	};
}

export function failuresSection(result: Result): SectionBlock {
	const {aspects, lines, omission} = failureTable(result);
	const columns = ['Failure', ...aspects.map(aspect => ASPECT_WORDS[aspect]), 'Evidence'];
	const footnotes = [...new Set(lines.map(({exceptions}) => exceptions))].filter(Boolean);
	const signOf = (footnote: string): string => superscript(footnotes.indexOf(footnote) + 1);
	const rows = lines.map(line =>
		rowOf(
			{...line, evidence: line.evidence + (line.exceptions && signOf(line.exceptions))},
			runOfLine(line, result),
		),
	);
	return {
		...section(
			'What each failure costs',
			table(columns, rows),
			aside(footnotes.map(footnote => `${signOf(footnote)} ${capital(footnote)}.`).join(' ')),
			text(omission),
			aside(describeTableMarks(lines)),
			...silentBlocks(result),
		),
		id: 'costs',
	};
}

const superscript = (number: number): string =>
	String(number).replaceAll(/\d/g, digit => '⁰¹²³⁴⁵⁶⁷⁸⁹'.charAt(Number(digit)));

function silentBlocks(result: Result): Blocks {
	const {columns, silentLines} = shortTable(result);
	const rows = silentLines.map(({tone, cells, rows: failures}) => {
		const evidence = new Set(
			failures.map(({silent}) => EVIDENCE_TAGS[silent?.evidence ?? 'static']),
		);
		return {tone, cells: [...cells, [...evidence].join(', ')]};
	});
	// Page 1 has the remedy if it is against an outage.
	const remedy = silentRemedyText(result) === null ? silentRemedyText(result, true) : null;
	return rows.length === 0
		? []
		: [
				text(`${SILENT_HEADING}.`),
				table(['Failure', ...columns.slice(1), 'Evidence'], rows),
				text(remedy),
			];
}

function rowOf(line: FailureLine, scenario: string | undefined): TableRow {
	const {title, tone, cells, evidence} = line;
	return {
		tone,
		cells: [title, ...cells.map(cellText), evidence],
		colours: [...cells.map(cell => colourOf(cell, tone)), 'note'],
		...(scenario !== undefined && {
			link: anchor('scenario', scenario),
			markup: replayLink(scenario),
		}),
	};
}

function colourOf(cell: Cell, tone: Tone): Tone | null {
	if (!isNoticed(cell)) {
		return cell.caveat !== undefined && (tone === 'risk' || tone === 'fail') ? tone : 'note';
	}
	if (tone === 'fail' || damagesData(cell)) {
		return 'fail';
	}
	return recoversByItself(cell) ? null : 'risk';
}

/** What depends on timing, and what faults beyond the required ones do. Paper has each harm, and leaves out only how such a fault arises. */
export function harmSections(result: Result): readonly SectionBlock[] {
	const all = harmsByScenario(result);
	const ran = new Set(result.scenarios.map(({id}) => id));
	return (['blocking', 'timing', 'beyond'] as const).map(kind => {
		const items = all
			.filter(harm => harm.kind === kind)
			.map(({tone, title, text: words, evidence, background, scenario}, index, ofKind) => ({
				tone,
				label: title,
				link: ran.has(scenario) ? anchor('scenario', scenario) : undefined,
				text: `${words} (${evidence})`,
				details: [
					{
						...aside(background === ofKind[index - 1]?.background ? null : background),
						isScreenOnly: kind === 'beyond' && tone === 'risk',
					},
				],
			}));
		return {...section(HARM_WORDS[kind], list(items)), id: `harm-${kind}`};
	});
}
