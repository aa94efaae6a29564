/** The whole table of failures. A line has the words of the first screen, and beneath them the reason and the remedy of its finding. */
import {intersection, uniq} from 'es-toolkit/array';
import {nameRanges} from '../../core/name-ranges.ts';
import {joined} from '../../core/text.ts';
import type {ScenarioRun} from '../../engines/interface/run.types.ts';
import {safeOutageText} from '../../judge/checks/recovery/token-vs-watchdog.ts';
import {findFlood} from '../../judge/scoring/answers/statements/broken.ts';
import {type Finding, findingsByFailure} from '../../judge/scoring/findings/read.ts';
import type {Result} from '../../judge/scoring/result.types.ts';
import {aside, section, table, text} from '../document/blocks.ts';
import type {Blocks, SectionBlock, TableRow} from '../document/document.types.ts';
import {anchor, replayLink} from '../page/parts.ts';
import {explainOutsideMark} from '../sheet/what-if.ts';
import {countedText, downtimeText, shownDowntime} from '../summary/downtime.ts';
import {shortTone} from '../summary/findings.ts';
import {describeKey} from '../summary/key.ts';
import {isInTable} from '../summary/risks.ts';
import {runOfFailures} from '../summary/scenarios.ts';
import {type ShortLine, shortTable} from '../summary/short-table.ts';
import {silentRemedyText} from '../summary/steps.ts';
import {describeScoreCost, findingDetails, fixBlock, withPoints} from './findings.ts';
import {listNames, nameGuests} from '../../outcome/words/guest-names.ts';
import {listLostGuests} from '../../outcome/words/short-cells.ts';
import type {Row} from '../../outcome/row.schema.ts';
import {isSinglePoint} from '../../outcome/rows.ts';
import {costText, describeCondition} from '../../outcome/words/findings.ts';

const FLOODED = 'A loop floods the network before anything fails, so no failure is listed.';

/** The table, and beneath it what follows for a restart of the switches and for a whole year. */
export function costsSection(result: Result, runs: readonly ScenarioRun[] = []): SectionBlock {
	const downtime = shownDowntime(result);
	const watchdog = result.checks.find(({id}) => id === 'token-vs-watchdog');
	const {columns, lines, minorLines, outsideLines} = shortTable(result);
	const all = [...lines, ...minorLines, ...outsideLines];
	const rows = all.map(line => ({
		...rowOf(line, result),
		details: [...listGuestsDown(line, result), ...explainFindings(line, all, {result, runs})],
	}));
	return {
		...section(
			'What each failure costs',
			table([...columns, 'Evidence'], rows),
			text(findFlood(result) === undefined ? null : FLOODED),
			aside(
				[describeKey(result, [...lines, ...minorLines]), explainOutsideMark(result)]
					.filter(Boolean)
					.join(' · '),
			),
			text(silentRemedyText(result)),
			text(watchdog && safeOutageText(watchdog)),
			{
				...text(downtime && `${downtimeText(downtime)}. ${countedText(downtime)}`),
				label: 'Downtime per year',
			},
		),
		id: 'costs',
	};
}

function rowOf(line: ShortLine, result: Result): TableRow {
	const {tone, cells, furtherStops = [], rows, evidence, isSilent} = line;
	const scenario = isSilent ? undefined : runOfFailures(rows, result);
	return {
		tone: shortTone(tone),
		cells: [...cells.slice(0, -1), [...cells.slice(-1), ...furtherStops].join('; '), evidence],
		...(scenario !== undefined && {
			link: anchor('scenario', scenario),
			markup: replayLink(scenario),
		}),
	};
}

/** The findings that a line's failures have, the most severe first. */
function listFindings({rows, isSilent}: ShortLine, result: Result): readonly Finding[] {
	const byFailure = findingsByFailure(result);
	const own = new Set(isSilent ? [] : rows.map(({id}) => byFailure.get(id)));
	return result.findings.filter(finding => own.has(finding));
}

/** Names the guests that stay down where the line only counts them, unless they are all. */
function listGuestsDown({rows, isSilent}: ShortLine, {users}: Result): Blocks {
	const lost = isSilent ? [] : listLostGuests(rows, {guests: users.guests});
	return lost.flatMap(({outcome, count}) => {
		const names = listNames(count.members);
		return outcome === 'unreachable' || nameGuests(count) !== null || names.length === count.total
			? []
			: {
					...aside(joined(nameRanges(names))),
					label: rows.length > 1 ? 'Down in one of these' : 'Down',
				};
	});
}

type Sources = {readonly result: Result; readonly runs: readonly ScenarioRun[]};

/** Each finding is explained at its first line. A later line gets only its fix, which may be another part of the repair. */
function explainFindings(line: ShortLine, all: readonly ShortLine[], sources: Sources): Blocks {
	const {result} = sources;
	return listFindings(line, result).flatMap(finding => {
		const own = narrowRepair(finding, line.rows);
		const lines = all.filter(other => listFindings(other, result).includes(finding));
		if (lines[0] === line) {
			return explainFinding(own, line, sources);
		}
		const same =
			lines.find(other => narrowRepair(finding, other.rows).remedy === own.remedy) ?? line;
		return same === line
			? fixBlock(own, result)
			: {...text(own.remedy === null ? null : `As for ${same.cells[0] ?? ''}.`), label: 'Fix'};
	});
}

/** Leaves a finding only those changes of its repair that these failures need, and only their drawbacks. */
function narrowRepair(finding: Finding, rows: readonly Row[]): Finding {
	const {repair = [], repairByFailure = {}, steps = [], failures} = finding;
	const wanted = rows.flatMap(({id}) =>
		failures.includes(id) ? (repairByFailure[id] ?? repair) : [],
	);
	const own = intersection(repair, wanted);
	const remedy = own.map(change => steps[repair.indexOf(change)]).join(' ');
	if (own.length === repair.length) {
		return finding;
	}
	const {drawbackByFailure: drawbacks} = finding;
	const drawback = drawbacks
		? uniq(rows.flatMap(({id}) => drawbacks[id] ?? [])).join(' ') || undefined
		: finding.drawback;
	return {...finding, repair: own, remedy, toBuy: [], drawback};
}

/** A finding that a check explains keeps its place among the findings, and the line only points there. */
function explainFinding(finding: Finding, {rows}: ShortLine, {result, runs}: Sources): Blocks {
	if (!isInTable(finding, result)) {
		return [{...aside(`See the finding “${finding.title}”.`), label: 'Why'}];
	}
	const [worst] = finding.failures.flatMap(id => rows.find(row => row.id === id) ?? []);
	const causes = result.checks.filter(({id}) => finding.quotes?.includes(id) === true);
	const why = [
		worst !== undefined &&
			!isToldByCell(worst) &&
			`${rows.length > 1 ? `${describeCondition(worst)}, ` : ''}${costText(worst)}.`,
		...causes.map(({reason}) => reason),
	].filter(Boolean);
	const points = describeScoreCost(finding, result);
	return [
		why.length === 0
			? {...aside(points), label: 'Score'}
			: {...aside(withPoints(why.join(' '), points)), label: 'Why'},
		...findingDetails(finding, result, runs),
	];
}

/** Whether all that a failure does is to leave guests down with their node, whose cause the cell has. */
const isToldByCell = (row: Row): boolean =>
	row.status === 'survived' &&
	!isSinglePoint(row) &&
	listLostGuests([row], {guests: 0}).every(({outcome}) => outcome === 'stay down');
