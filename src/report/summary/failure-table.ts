/** The table of what fails and what that costs, in the words that every format uses. */
import {dataLostOf, dataLostText} from '../../judge/impact/loss-text.ts';
import {restartsBeside, severityOf} from '../../judge/impact/consequence.ts';
import type {Aspect, Cell, Consequence, Row} from '../../judge/impact/consequence.types.ts';
import {failuresText, withoutRepeatedKind} from '../../judge/impact/failure-names.ts';
import {foldRows} from '../../judge/impact/fold.ts';
import {EVIDENCE_TAGS, TONE_MARKS} from '../words.ts';
import type {Tone} from './answer.types.ts';
import {groupBy} from '../../core/group-by.ts';
import {sum} from '../../core/lists.ts';
import {joined} from '../../core/text.ts';
import {
	type Finding,
	findingsByFailure,
	type WithFindings,
} from '../../judge/scoring/findings/read.ts';
import {graverFirst} from '../../judge/scoring/findings/draft.ts';
import {findingTone, isAllowedByPurpose} from './findings.ts';
import {interruptionText, roughTime} from '../../judge/impact/interruption-text.ts';

export const ASPECT_WORDS: Readonly<Record<Aspect, string>> = {
	users: 'Users',
	guests: 'Guests',
	storage: 'Storage',
	addresses: 'Addresses',
	management: 'Cluster',
};

export const CONSEQUENCE_WORDS: Readonly<Record<Consequence, string>> = {
	unnoticed: 'stays up',
	frozen: 'frozen',
	interrupted: 'interrupted',
	down: 'down',
	corrupts: 'data at risk',
};

const UNKNOWN = 'unknown';

/** The word for each outcome, in the order of the table's lines. */
export const OUTCOME_WORDS: Readonly<Record<Tone, string>> = {
	fail: 'not allowed',
	unknown: 'unclear',
	risk: 'to decide',
	accepted: 'accepted',
	note: 'noted',
	pass: 'survived',
};

export const toneRank = (tone: Tone): number => Object.keys(OUTCOME_WORDS).indexOf(tone);

const MEANINGS: Readonly<Partial<Record<Consequence, string>>> = {
	frozen: 'Frozen: no quorum, so guests cannot be started, moved or changed.',
	interrupted: 'Restart, pause: the longest outage, which ends by itself.',
	down: 'Down: until someone acts.',
};

export type FailureLine = {
	readonly title: string;
	readonly tone: Tone;
	/** The word for its tone. */
	readonly outcome: string;
	/** Every failure that the line stands for. */
	readonly rows: readonly Row[];
	/** The line's cells, each with the worst figures of any of its rows. */
	readonly cells: readonly Cell[];
	readonly reason: string | null;
	/** `forecast`, `simulated` or `measured`. */
	readonly evidence: string;
	/** Names the cells that have other evidence, such as `guests simulated`. It is empty if there are none. */
	readonly exceptions: string;
};

type ToneAndWord = Pick<FailureLine, 'tone' | 'outcome'>;

export type FailureTable = {
	/** The aspects that the design has. The list is empty if nothing can be lost, or if the result predates the table. */
	readonly aspects: readonly Aspect[];
	readonly lines: readonly FailureLine[];
};

export function failureTable(result: WithFindings): FailureTable {
	const {consequences: rows} = result;
	const findings = findingsByRow(result);
	const standingOf = (row: Row): ToneAndWord => {
		const finding = findings.get(row.id);
		const tone = toneOf(row, finding);
		return {tone, outcome: isAllowedByPurpose(finding) ? 'allowed' : OUTCOME_WORDS[tone]};
	};
	return {
		aspects: rows[0]?.cells.map(({aspect}) => aspect) ?? [],
		lines: [...groupBy(rows, row => standingOf(row).outcome).values()]
			.flatMap(alike =>
				foldRows(alike).map(folded => lineOf(folded.rows, rows, standingOf(alike[0]))),
			)
			.sort((a, b) => toneRank(a.tone) - toneRank(b.tone) || cost(b) - cost(a)),
	};
}

const cost = ({cells}: FailureLine): number => Math.max(0, ...cells.map(severityOf));

function lineOf(
	rows: readonly [Row, ...Row[]],
	all: readonly Row[],
	standing: ToneAndWord,
): FailureLine {
	const [first] = rows;
	const cells = worstCells(rows);
	return {
		title: failuresText(rows, all, exampleOf(rows)),
		...standing,
		rows,
		cells,
		reason:
			first.reason === null || rows.every(({reason}) => reason === first.reason)
				? first.reason
				: `${withoutRepeatedKind(first)}: ${first.reason}`,
		evidence: EVIDENCE_TAGS[first.evidence],
		exceptions: exceptionsText(first, cells),
	};
}

/** A line shows the longest pause of any of its rows, so its example is the part whose failure pauses longest. */
function exampleOf(rows: readonly [Row, ...Row[]]): Row {
	const pausesMs = ({cells}: Row): number =>
		sum(cells.map(({aspect, lastsMs}) => (aspect === 'management' ? 0 : (lastsMs ?? 0))));
	return rows.reduce((longest, row) => (pausesMs(row) > pausesMs(longest) ? row : longest));
}

function exceptionsText({evidence: ofRow, warning}: Row, cells: readonly Cell[]): string {
	const others = [
		...cells.flatMap(({aspect, evidence = ofRow, unknown, origin}) =>
			unknown === true || origin === 'guests'
				? []
				: {name: ASPECT_WORDS[aspect].toLowerCase(), evidence},
		),
		...(warning === undefined ? [] : [{name: 'warning', evidence: 'static' as const}]),
	].filter(({evidence}) => evidence !== ofRow);
	return [...groupBy(others, ({evidence}) => evidence)]
		.map(([evidence, own]) => `${joined(own.map(({name}) => name))} ${EVIDENCE_TAGS[evidence]}`)
		.join(', ');
}

/** Returns the worst cell of each aspect. A cell from another failure than that of the guests says which, as its figure may differ from theirs. */
function worstCells(rows: readonly [Row, ...Row[]]): readonly Cell[] {
	const cells = rows[0].cells.map((cell, index) =>
		rows.reduce((worst, row) => worstCell(worst, row.cells[index] ?? worst), cell),
	);
	const has = (row: Row, {aspect, text}: Cell): boolean =>
		row.cells.some(own => own.aspect === aspect && own.text === text);
	const guests = cells.find(({aspect}) => aspect === 'guests');
	const leading = guests && rows.find(row => has(row, guests));
	return cells.map(cell => {
		const source = leading && !has(leading, cell) ? rows.find(row => has(row, cell)) : undefined;
		return source === undefined || cell.text === ''
			? cell
			: {...cell, text: `without ${withoutRepeatedKind(source)}, ${cell.text}`};
	});
}

/** Merges two cells into the longer one, preferring a known duration to an unknown one. */
function worstCell(one: Cell, other: Cell): Cell {
	const longer = (other.lastsMs ?? 0) > (one.lastsMs ?? 0) ? other : one;
	const shares = [...(one.shares ?? []), ...(other.shares ?? [])];
	return {...longer, ...dataLostOf([one, other]), ...(shares.length > 0 && {shares})};
}

/** The finding that gives each row its mark: its own, or a graver one that warns of its failure. */
export function findingsByRow(result: WithFindings): ReadonlyMap<string, Finding> {
	const findings = new Map(findingsByFailure(result));
	for (const {id, warning} of result.consequences) {
		const warns = warning && result.findings.find(one => one.id === warning.finding);
		const own = findings.get(id);
		if (warns !== undefined && (own === undefined || graverFirst(warns, own) < 0)) {
			findings.set(id, warns);
		}
	}
	return findings;
}

/** The findings of older results name no failures. What stays down or frozen in those is harm that nobody decided on. */
export function toneOf({status, cells, warning}: Row, finding: Finding | undefined): Tone {
	if (finding !== undefined) {
		return findingTone(finding);
	}
	const lasts = cells.some(({consequence}) => consequence === 'down' || consequence === 'frozen');
	const survived = lasts ? 'risk' : warning === undefined ? 'pass' : 'note';
	return ({violated: 'fail', unclear: 'unknown', accepted: 'risk', survived} as const)[status];
}

export function cellText(cell: Cell): string {
	const lost = dataLostText(cell);
	const word =
		cell.consequence === 'unnoticed' ? harmlessText(cell) : CONSEQUENCE_WORDS[cell.consequence];
	const effect =
		cell.consequence === 'interrupted' ? interruptionText(cell) : withRestarts(word, cell);
	return [
		...(cell.consequence === 'unnoticed' && cell.caveat !== undefined ? [] : [effect]),
		...(cell.caveat === undefined ? [] : [cell.caveat]),
		...(lost === null ? [] : [`${lost} lost`, ...withoutReplica(cell)]),
	].join('; ');
}

/** Guests that stay down do not speak for those that restart. */
function withRestarts(word: string, cell: Cell): string {
	const restarted = restartsBeside(cell);
	return restarted === undefined
		? word
		: `some ${word}, others ${interruptionText({...cell, ...restarted})}`;
}

/** A replica's limit on lost data does not hold for a guest that has none. */
const withoutReplica = ({disks}: Cell): readonly string[] =>
	(disks?.withoutCopy ?? 0) > 0 ? ['some have no replica'] : [];

/** Words a cell without lasting harm. It may mention a short pause, which only a run can show. */
function harmlessText({aspect, lastsMs, unknown, evidence}: Cell): string {
	if (unknown === true) {
		return UNKNOWN;
	}
	if (aspect !== 'management' && lastsMs !== null && lastsMs >= 1000) {
		return `pause for ${roughTime(lastsMs)}`;
	}
	return aspect === 'storage' && evidence === 'static' ? 'may pause' : CONSEQUENCE_WORDS.unnoticed;
}

/** What the marks and words of these lines mean. */
export const keyOf = (lines: readonly FailureLine[]): string =>
	lines.length === 0
		? ''
		: `${[...new Set(lines.map(({tone, outcome}) => `${TONE_MARKS[tone]} ${outcome}`))].reverse().join(' · ')}. ${meaningsOf(lines)}`.trim();

function meaningsOf(lines: readonly FailureLine[]): string {
	const used = new Set<string>(lines.flatMap(({cells}) => cells.map(cell => cell.consequence)));
	const isUnknown = lines.some(({cells}) => cells.some(({unknown}) => unknown === true));
	return [
		...Object.entries(MEANINGS).flatMap(([consequence, meaning]) =>
			used.has(consequence) ? meaning : [],
		),
		...(isUnknown ? ['Unknown: neither the forecast nor a model covers it.'] : []),
	].join(' ');
}

/** Returns the cells that show harm or are unknown. The users' cell is left out if it only repeats the guests' loss. */
export function tellingCells(cells: readonly Cell[]): readonly Cell[] {
	return cells.filter(
		({consequence, origin, unknown, caveat}) =>
			origin !== 'guests' &&
			(consequence !== 'unnoticed' || unknown === true || caveat !== undefined),
	);
}

/** Whether users cannot reach guests that are still running. */
export const isUsersLoss = ({aspect, consequence, origin}: Cell): boolean =>
	aspect === 'users' && consequence === 'down' && origin !== 'guests';
