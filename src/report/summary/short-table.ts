/** The one table of failures. The first screen, page 1 and the studio leave lines out, and change no word. */
import {difference, uniq} from 'es-toolkit/array';
import {groupBy} from '../../core/group-by.ts';
import {memoize} from '../../core/memoize.ts';
import {intersects} from '../../core/lists.ts';
import {findFlood} from '../../judge/scoring/answers/statements/broken.ts';
import {isAccessUnchecked} from '../../judge/scoring/answers/unchecked-access.ts';
import {type Finding, isFatal} from '../../judge/scoring/findings/read.ts';
import type {Result} from '../../judge/scoring/result.types.ts';
import type {Tone} from './answer.types.ts';
import {listLeadingStatements} from './answers.ts';
import {listCardLines} from './card-lines.ts';
import {findingsByRow, toneOf, toneRank} from './row-marks.ts';
import {describeEvidence} from './line-evidence.ts';
import {isHardware, nameLine} from './line-names.ts';
import {partName, withoutRedundantDaemons} from '../../outcome/words/failure-names.ts';
import {FORMS} from '../../outcome/words/forms.ts';
import {
	chooseEffectColumn,
	type EffectColumn,
	listFurtherStops,
	listLostGuests,
	listStoppedWork,
	quorumCell,
	type ShortCell,
	workloadCell,
} from '../../outcome/words/short-cells.ts';
import {listRootCauses} from '../../outcome/words/shown-causes.ts';
import {
	groupSilentRows,
	nameSilentGroup,
	type SilentGroup,
	silentQuorumCell,
	silentWorkloadCell,
} from './silent.ts';
import {losesQuorum, quorumStateOf, resetsNodes} from '../../outcome/quorum.ts';
import type {Row} from '../../outcome/row.schema.ts';
import {
	countMostHit,
	isOnlyOfOwnUsers,
	severityIn,
	stopsService,
	usersOutageOf,
} from '../../outcome/rows.ts';
import {consequenceOf, damagesData, recoversByItself} from '../../outcome/severity.ts';
import {isOfKind} from '../../model/network/failure-ids.ts';
import {countGuestsWith, fateOf, FATES, isPauseUnknown, listFates} from '../../outcome/fates.ts';

export type ShortLine = {
	readonly tone: Tone;
	/** One text for each of the table's columns. */
	readonly cells: readonly string[];
	/** What else stops in these failures. Only the whole table has room for it, at the end of the last cell. */
	readonly furtherStops?: readonly string[];
	readonly rows: readonly Row[];
	readonly finding: Finding | undefined;
	/** What the line rests on, such as `simulated; users forecast`. */
	readonly evidence: string;
	/** Whether its parts fail with their links up. Its rows are then among the result's `silentFailures`. */
	readonly isSilent: boolean;
	/** Its failures do no harm, and only the design’s lack of a guest network keeps it from a tick. */
	readonly lacksOnlyAccess?: boolean;
};

export type ShortTable = {
	readonly columns: readonly string[];
	readonly lines: readonly ShortLine[];
	/** The daemons and cold starts that cost nothing, or no more than their server. Only the whole table has them. */
	readonly minorLines: readonly ShortLine[];
	/** What is not in the verdict: the users' own switch, the parts that cost more if they fail with their links up, the worst first, and the guessed cards. */
	readonly outsideLines: readonly ShortLine[];
};

/** The columns that follow the names of the parts. */
type Layout = {readonly hasQuorum: boolean; readonly effect: EffectColumn | null};

/** No line says what a failure does to a cluster that does not form, or to guests that are down already. */
export const shortTable = memoize((result: Result): ShortTable => {
	const {consequences: all, users, subjects} = result;
	const broken = listLeadingStatements(result).find(({isBroken}) => isBroken === true)?.question;
	if (broken === 'quorum' || findFlood(result) !== undefined) {
		return {columns: [], lines: [], minorLines: [], outsideLines: []};
	}
	const layout = {
		hasQuorum: subjects.quorum !== 'none',
		effect: broken === 'users' ? null : chooseEffectColumn(subjects, users.guests),
	};
	const silent = groupSilentRows(listShownSilentRows(result, layout)).map(group =>
		toSilentLine(result, group, layout),
	);
	const isMeaningful = ({rows}: ShortLine): boolean =>
		broken === undefined || rows.some(losesQuorum);
	const linesOf = (rows: readonly Row[]): readonly ShortLine[] =>
		listLines(result, rows, layout).filter(isMeaningful);
	const cards = listCardLines(result, rows =>
		toCells(
			layout.hasQuorum && quorumCell(rows),
			layout.effect && workloadCell(rows, layout.effect),
		),
	);
	const major = listMajorRows(result);
	const lines = [...linesOf(major), ...silent, ...cards.filter(isMeaningful)];
	const isOutside = ({tone}: ShortLine): boolean => tone === 'rare';
	return {
		columns: [
			'If this fails',
			...(layout.hasQuorum ? ['Quorum'] : []),
			...(layout.effect === null ? [] : [layout.effect.title]),
		],
		lines: lines.filter(line => !isOutside(line)).sort(gravestFirst),
		minorLines: linesOf(difference(all, major)).toSorted(gravestFirst),
		outsideLines: lines.filter(isOutside),
	};
});

/** A failover that is too slow for corosync is in the verdict, and in the row's own warning. */
function listShownSilentRows({consequences, silentFailures}: Result, {effect}: Layout) {
	const warned = new Set(
		consequences.flatMap(({id, warning}) => (warning?.cutsOffNodes ? id : [])),
	);
	return silentFailures.filter(
		({id, silent}) =>
			!(warned.has(id) && silent.dependsOnChance) &&
			(effect !== null || intersects(silent.worseFor, ['quorum', 'nodes'])),
	);
}

/** The lines outside the verdict that a first screen has. Of those that fail with their links up, it keeps the worst switch and the worst cable. */
export const listWorstOutsideLines = ({outsideLines}: ShortTable): readonly ShortLine[] =>
	[
		...groupBy(outsideLines, line =>
			line.isSilent ? line.rows.some(({id}) => isOfKind(id, 'switch')) : line,
		).values(),
	].map(([worst]) => worst);

/** The heading of these lines, or `null` if there are none. */
export function describeOutsideLines({outsideLines}: ShortTable): string | null {
	if (outsideLines.length === 0) {
		return null;
	}
	return outsideLines.every(({isSilent}) => isSilent)
		? 'Rarer, and not in the verdict: a part fails with its links still up'
		: 'Not in the verdict';
}

/** Warns of a blocking flaw that is no failure, and so has no line. Returns `null` if there is none. */
export const describeTableGap = (result: Result): string | null =>
	shortTable(result).lines.length > 0 &&
	result.findings.some(
		finding => isFatal(finding) && finding.failures.length === 0 && finding.questions.length > 0,
	)
		? 'Until its flaws are fixed, the cluster can do worse than this table shows.'
		: null;

const toCells = (...cells: readonly (ShortCell | false | null)[]): readonly string[] =>
	cells.flatMap(cell => (cell === false || cell === null ? [] : cell.join('; ')));

/** A silent failure blocks if its run fails a mandatory check by itself, or damages data. */
function toSilentLine(result: Result, group: SilentGroup, {hasQuorum, effect}: Layout): ShortLine {
	const {consequences, scenarios, findings} = result;
	const runs = new Set(group.flatMap(row => row.runs));
	const gates = scenarios.flatMap(({id, failedGates = []}) => (runs.has(id) ? failedGates : []));
	const isDamaging = group.some(row => row.runs.length > 0 && damagesData(row));
	const finding = findings.find(
		candidate => isFatal(candidate) && intersects(candidate.checks, gates),
	);
	return {
		tone: finding !== undefined || (isDamaging && result.verdict === 'not-ready') ? 'fail' : 'rare',
		cells: toCells(
			[nameSilentGroup(group, consequences)],
			hasQuorum && silentQuorumCell(group),
			effect && silentWorkloadCell(group, effect),
		),
		rows: group,
		finding,
		evidence: describeEvidence(group),
		isSilent: true,
	};
}

const gravestFirst = (a: ShortLine, b: ShortLine): number =>
	toneRank(a.tone) - toneRank(b.tone) ||
	countMostHit(b.rows) - countMostHit(a.rows) ||
	Number(b.rows.some(losesQuorum)) - Number(a.rows.some(losesQuorum)) ||
	onlyCutsOff(a) - onlyCutsOff(b) ||
	Number(hasCaveat(b)) - Number(hasCaveat(a)) ||
	listStoppedWork(b.rows).length - listStoppedWork(a.rows).length;

const onlyCutsOff = ({rows}: ShortLine): number =>
	Number(rows.every(row => countGuestsWith(row, 'runs-twice', 'stopped') === 0));

const hasCaveat = ({rows}: ShortLine): boolean =>
	rows.some(({caveats = {}}) => Object.keys(caveats).length > 0);

export const hasNode = ({rows}: ShortLine): boolean => rows.some(({part}) => part === 'node');

function markRows(result: Result): (row: Row) => Tone {
	const findings = findingsByRow(result);
	return row => {
		const tone = toneOf(row, findings.get(row.id));
		if (tone !== 'note' || row.warning !== undefined) {
			return tone;
		}
		// A restart that is only noted reads like any other.
		return recoversByItself(row) ? 'pass' : isOnlyOfOwnUsers(row) ? 'rare' : tone;
	};
}

/** All hardware, and the daemons and cold starts that do harm of their own. */
const listMajorRows = (result: Result): readonly Row[] =>
	[...groupBy(result.consequences, markRows(result))].flatMap(([tone, rows]) =>
		withoutRedundantDaemons(rows).filter(
			row => isHardware(row) || (tone !== 'pass' && !repeatsNodeLoss(row, result.consequences)),
		),
	);

/**
 * Parts of one kind share a line if they do the same, whether to seven guests or to eight. What is survived shares a line with its worst case. Kinds
 * of parts then share a line only if it reads the same for each.
 */
function listLines(
	result: Result,
	shown: readonly Row[],
	{hasQuorum, effect}: Layout,
): readonly ShortLine[] {
	const {consequences: all} = result;
	const findings = findingsByRow(result);
	const toneOfRow = markRows(result);
	const keyOf = (row: Row): string =>
		JSON.stringify([
			toneOfRow(row),
			partName(row),
			(toneOfRow(row) !== 'pass' || !isHardware(row)) && [
				shapeOf(row, effect),
				countMostHit([row]) === effect?.guests,
			],
			row.caveats ?? {},
			listStoppedWork([row]),
			findings.get(row.id)?.accepted,
		]);
	const kinds = [...groupBy(shown, keyOf).values()].map(rows => {
		const isSurvived = toneOfRow(rows[0]) === 'pass';
		// Without a guest network, nothing shows which switches and cables the users need.
		const isAccessOpen =
			isSurvived && isHardware(rows[0]) && rows[0].part !== 'node' && isAccessUnchecked(result);
		const isPauseOpen = isSurvived && rows.some(isPauseUnknown);
		const doubt = isAccessOpen ? [FORMS.effect('access-unknown')] : [];
		return {
			tone: isAccessOpen || isPauseOpen ? 'unknown' : toneOfRow(rows[0]),
			lacksOnlyAccess: isAccessOpen && !isPauseOpen,
			rows,
			finding: findings.get(rows[0].id),
			effects: toCells(
				hasQuorum && quorumCell(rows),
				effect && [...workloadCell(rows, effect), ...doubt],
			),
		};
	});
	return [
		...groupBy(kinds, ({tone, effects, finding}) =>
			JSON.stringify([tone, effects, finding?.accepted]),
		).values(),
	].map(group => {
		const [{tone, effects, finding, rows}] = group;
		const name = nameLine(
			group.map(kind => kind.rows),
			all,
			toneOfRow(rows[0]),
		);
		const failures = group.flatMap(kind => kind.rows);
		const furtherStops = effect === null ? [] : describeFurtherStops(failures, all, effect);
		const showsStops = listStoppedWork(failures).length + furtherStops.length > 0;
		return {
			tone,
			cells: [name, ...effects],
			furtherStops,
			rows: failures,
			finding,
			evidence: describeEvidence(failures, showsStops),
			isSilent: false,
			lacksOnlyAccess: group.every(kind => kind.lacksOnlyAccess),
		};
	});
}

/** What stops for only some of a line's parts comes last, with their names. */
function describeFurtherStops(
	rows: readonly Row[],
	all: readonly Row[],
	{guests}: EffectColumn,
): readonly string[] {
	const stopsOf = (row: Row): ShortCell => listFurtherStops(row, guests);
	const common = uniq(rows.flatMap(stopsOf)).filter(text =>
		rows.every(row => stopsOf(row).includes(text)),
	);
	const others = groupBy(rows, row => difference(stopsOf(row), common).join(', '));
	return [
		...common,
		...[...others].flatMap(([text, group]) => {
			const kinds = [...groupBy(group, row => partName(row)).values()];
			return text === '' ? [] : `if ${nameLine(kinds, all, 'note')} fails: ${text}`;
		}),
	];
}

/** What a failure does, without its counts and times. */
function shapeOf(row: Row, effect: EffectColumn | null): readonly unknown[] {
	const isStorageDown = stopsService(row, 'storage');
	const fates = new Set(listFates(row).map(fateOf));
	return [
		[quorumStateOf(row), resetsNodes(row), isStorageDown, severityIn(row, 'addresses')],
		FATES.filter(fate => fates.has(fate) && !(isStorageDown && fate === 'paused')),
		[consequenceOf(row), row.status === 'unclear', ...listShownCauses(row, effect?.guests ?? 0)],
	];
}

/** Guests that stay down with their nodes make one line, whether for their disks or for want of HA. */
function listShownCauses(row: Row, total: number): readonly unknown[] {
	const lost = listLostGuests([row], {guests: total});
	const isRootShown =
		damagesData(row) || total === 0 || (lost.length === 0 && usersOutageOf(row) !== null);
	return [
		isRootShown && listRootCauses(row),
		...lost.map(({outcome, causes}) => (outcome === 'stay down' ? outcome : causes)),
	];
}

/** A cold start without a node adds nothing where the loss of that node costs quorum too. */
const repeatsNodeLoss = (row: Row, all: readonly Row[]): boolean =>
	row.class === 'cold-start' && all.some(({part, cause}) => part === 'node' && cause === row.cause);
