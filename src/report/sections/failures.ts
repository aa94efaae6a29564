/** The table that the verdict rests on: each thing that can fail, and what becomes of what people use. */
import {safeOutageText} from '../../judge/checks/recovery/token-vs-watchdog.ts';
import {type Cell, damagesData, isNoticed, recoversByItself} from '../../judge/impact/index.ts';
import {ASPECT_WORDS, cellText} from '../../judge/impact/words/index.ts';
import type {Result} from '../../judge/scoring/result.types.ts';
import {aside, list, section, table, text} from '../document/blocks.ts';
import type {SectionBlock, TableRow} from '../document/document.types.ts';
import {anchor, replayLink} from '../page/parts.ts';
import type {Tone} from '../summary/answer.types.ts';
import {countedText, downtimeText} from '../summary/downtime.ts';
import {type FailureLine, failureTable, describeTableMarks} from '../summary/failure-table.ts';
import {HARM_WORDS, harmsByScenario} from '../summary/harm.ts';
import {runOfLine} from '../summary/scenarios.ts';
import {listSilentNotes} from '../summary/silent-failures.ts';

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
	const rows = lines.map(line => rowOf(line, runOfLine(line, result)));
	return {
		...section(
			'What each failure costs',
			table(columns, rows),
			text(omission),
			list(listSilentNotes(result)),
			aside(describeTableMarks(lines)),
		),
		id: 'costs',
	};
}

function rowOf(line: FailureLine, scenario: string | undefined): TableRow {
	const {title, tone, cells, evidence, exceptions} = line;
	return {
		tone,
		cells: [title, ...cells.map(cellText), [evidence, exceptions].filter(Boolean).join('; ')],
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

/** What depends on timing, and what faults beyond the required ones do to any such cluster. */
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
				details: [aside(background === ofKind[index - 1]?.background ? null : background)],
			}));
		return {...section(HARM_WORDS[kind], list(items)), id: `harm-${kind}`};
	});
}
