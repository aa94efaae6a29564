/** The short table of failures and their effects, which the first screen and page 1 share. */
import {groupBy} from '../../core/group-by.ts';
import {joined} from '../../core/text.ts';
import {
	countMostHit,
	damagesData,
	losesQuorum,
	readEffect,
	recoversByItself,
	type Row,
} from '../../judge/impact/index.ts';
import {
	alternatives,
	failuresPhrase,
	kindName,
	partName,
	type Phrase,
	plainPhrase,
	quorumEffect,
	rolePhrase,
	statesWorseHarm,
	type EffectColumn,
	chooseEffectColumn,
	withoutRedundantDaemons,
	workloadEffect,
} from '../../judge/impact/words/index.ts';
import {failureKind, nameInId, coveringFailureId} from '../../model/network/failure-ids.ts';
import type {Finding, WithFindings} from '../../judge/scoring/findings/read.ts';
import type {Result} from '../../judge/scoring/result.types.ts';
import type {Tone} from './answer.types.ts';
import {findingsByRow, isFlooded, toneOf, toneRank} from './failure-table.ts';
import {withSilentClauses} from './silent-failures.ts';

export type ShortLine = {
	readonly tone: Tone;
	/** One text for each of the table's columns. */
	readonly cells: readonly string[];
	readonly rows: readonly Row[];
	readonly finding: Finding | undefined;
};

export type ShortTable = {
	readonly columns: readonly string[];
	readonly lines: readonly ShortLine[];
};

type Judged = WithFindings & Pick<Result, 'users'>;

/** Beyond this many lines, only what is open or warned of, costs quorum, is a node's failure or does more harm than the other lines is shown. */
const LINES_MAX = 6;

type Group = Omit<ShortLine, 'cells'> & {
	readonly part: PartName;
	readonly effects: readonly string[];
};

/** `isEvery`: the text is a kind of part, such as `switch`, and the line stands for all of that kind. */
type PartName = Phrase & {readonly isEvery: boolean; readonly isSeveral: boolean};

export function shortTable(result: Judged): ShortTable {
	const {consequences: all} = result;
	const hasQuorum = all.some(row => readEffect(row).quorum !== null);
	const subject = chooseEffectColumn(all, result.users?.guests ?? 0);
	const effectsOf = (rows: readonly Row[]): readonly string[] => [
		...(hasQuorum ? [quorumEffect(rows)] : []),
		...(subject === null ? [] : [workloadEffect(rows, subject)]),
	];
	const lines = mergedLines(groupsOf(result, subject, effectsOf), all)
		.filter(({tone}) => tone !== 'pass' || !isFlooded(result))
		.map(line => withSilentClauses(line, {all, hasQuorum, subject}))
		.toSorted(
			(a, b) =>
				toneRank(a.tone) - toneRank(b.tone) ||
				countMostHit(b.rows) - countMostHit(a.rows) ||
				onlyCutsOff(a) - onlyCutsOff(b) ||
				Number(hasCaveat(b)) - Number(hasCaveat(a)),
		);
	const shown = shortened(lines, subject?.guests ?? 0);
	return {
		columns: [
			'If this fails',
			...(hasQuorum ? ['Quorum'] : []),
			...(subject === null ? [] : [subject.title]),
		],
		lines: shown.length === lines.length ? withShortEnd(lines) : shown,
	};
}

/** Leaves out lines from the end, but none whose harm the remaining lines would understate. */
function shortened(lines: readonly ShortLine[], guests: number): readonly ShortLine[] {
	let shown = lines;
	for (const line of lines.toReversed()) {
		const others = shown.filter(other => other !== line);
		const otherRows = others.map(({rows}) => rows);
		if (
			shown.length > LINES_MAX &&
			!isNeeded(line) &&
			!statesWorseHarm(line.rows, otherRows, guests)
		) {
			shown = others;
		}
	}
	return shown;
}

/** Replaces a long list of names in a harmless last line by "any other part". That is true only if no line was left out of the table. */
function withShortEnd(lines: readonly ShortLine[]): readonly ShortLine[] {
	const last = lines.at(-1);
	if (last?.tone !== 'pass' || hasCaveat(last)) {
		return lines;
	}
	const [parts = '', ...effects] = last.cells;
	const earlier = lines.slice(0, -1);
	const isList = parts.length > 24;
	const namesFirstNode = hasNode(last) && !earlier.some(hasNode);
	return isList && earlier.length > 0 && !namesFirstNode
		? [...earlier, {...last, cells: ['any other part', ...effects]}]
		: lines;
}

const onlyCutsOff = ({rows}: ShortLine): number =>
	Number(rows.every(row => readEffect(row).guests.stopped === null));

const hasCaveat = ({rows}: ShortLine): boolean =>
	rows.some(({cells}) => cells.some(({caveat}) => caveat !== undefined));

export const hasNode = ({rows}: ShortLine): boolean => rows.some(({part}) => part === 'node');

const isNeeded = (line: ShortLine): boolean =>
	['fail', 'unknown', 'risk'].includes(line.tone) ||
	line.finding?.harm !== undefined ||
	line.rows.some(
		row =>
			row.warning !== undefined ||
			row.silent !== undefined ||
			(row.class !== 'cold-start' && losesQuorum(row)),
	) ||
	hasNode(line);

/** Parts of one kind share a line if they do the same, whether to seven guests or to eight. What is survived shares a line with its worst case. */
function groupsOf(
	result: Judged,
	subject: EffectColumn | null,
	effectsOf: (rows: readonly Row[]) => readonly string[],
): readonly Group[] {
	const findings = findingsByRow(result);
	const toneOfRow = (row: Row): Tone => {
		const tone = toneOf(row, findings.get(row.id));
		// A restart that is only noted reads like any other.
		const isRestart = recoversByItself(row) && row.warning === undefined;
		return tone === 'note' && isRestart ? 'pass' : tone;
	};
	const shown = [...groupBy(result.consequences, toneOfRow)].flatMap(([tone, rows]) =>
		withoutRedundantDaemons(rows).filter(
			row => isHardware(row) || (tone !== 'pass' && !repeatsNodeLoss(row, result)),
		),
	);
	const keyOf = (row: Row): string => {
		const shape = toneOfRow(row) === 'pass' ? null : shapeOf(row, subject);
		const takesAll = countMostHit([row]) === subject?.guests && toneOfRow(row) !== 'pass';
		return JSON.stringify([
			toneOfRow(row),
			partName(row),
			shape,
			takesAll,
			row.cells.map(({caveat}) => caveat),
			findings.get(row.id)?.accepted,
		]);
	};
	return [...groupBy(shown, keyOf).values()].map(rows => ({
		tone: toneOfRow(rows[0]),
		rows,
		finding: findings.get(rows[0].id),
		part: partText(rows, result.consequences, toneOfRow(rows[0])),
		effects: effectsOf(rows),
	}));
}

/** What a failure does, without its counts and times. */
function shapeOf(row: Row, subject: EffectColumn | null): readonly unknown[] {
	const {quorum, guests, usersOutage, storage, addresses} = readEffect(row);
	const {consequence, status, cause, resumesByHand, losesLeases, lacksReporters} = row;
	const isCauseShown = (subject?.guests ?? 0) === 0 || usersOutage !== null || damagesData(row);
	const isStorageDown = storage?.state === 'down';
	const groups = [
		guests.stopped,
		guests.unreachable,
		guests.restarted,
		isStorageDown ? null : guests.paused,
	];
	return [
		[quorum?.state, quorum?.resetsNodes, isStorageDown, addresses?.state],
		[...groups.map(group => group !== null), usersOutage?.isOwnSwitch],
		[
			consequence,
			status === 'unclear',
			isCauseShown && cause,
			resumesByHand,
			losesLeases,
			lacksReporters,
		],
	];
}

export const isHardware = (row: Row): boolean =>
	!['daemon', 'cold-start'].includes(failureKind(row));

/** A cold start without a node adds nothing where the loss of that node costs quorum too. */
const repeatsNodeLoss = (row: Row, {consequences}: Judged): boolean =>
	row.class === 'cold-start' &&
	consequences.some(({part, cause}) => part === 'node' && cause === row.cause);

/** Kinds of parts share a line only if it reads the same for each. */
const mergedLines = (groups: readonly Group[], all: readonly Row[]): readonly ShortLine[] =>
	[
		...groupBy(groups, ({tone, effects, finding}) =>
			JSON.stringify([tone, effects, finding?.accepted]),
		).values(),
	].map(group => ({
		tone: group[0].tone,
		cells: [partsText(namedGroups(group, all).map(({part}) => part)), ...group[0].effects],
		rows: group.flatMap(({rows}) => rows),
		finding:
			group.map(({finding}) => finding).find(finding => finding?.harm !== undefined) ??
			group[0].finding,
	}));

/** A daemon is not named beside hardware whose failure does the same, unless it costs quorum and its server does not. */
function namedGroups(groups: readonly Group[], all: readonly Row[]): readonly Group[] {
	const keepsQuorum = (id: string): boolean => all.some(row => row.id === id && !losesQuorum(row));
	const isNamed = (row: Row): boolean =>
		isHardware(row) || (losesQuorum(row) && keepsQuorum(coveringFailureId(row.id)));
	const named = groups.filter(({rows}) => rows.some(isNamed));
	return named.length > 0 ? named : groups;
}

/** Writes `any switch or cable` in place of `any switch or any cable`. */
function partsText(parts: readonly PartName[]): string {
	const kinds = parts.filter(({isEvery}) => isEvery).map(({text}) => text);
	const named = parts.filter(({isEvery}) => !isEvery);
	const all = [
		...named,
		...(kinds.length === 0 ? [] : [{text: `any ${joined(kinds, 'or')}`, hasOr: kinds.length > 1}]),
	];
	const hasInnerList = kinds.length > 1 || named.some(({isSeveral}) => isSeveral);
	return all.length > 2 && hasInnerList
		? all.map(({text}) => text).join('; ')
		: alternatives(all).text;
}

/** These words say too little to stand for a part without its name. */
const VAGUE_KINDS: ReadonlySet<string> = new Set([
	'server',
	'shared-risk',
	'array',
	'daemon',
	'cold-start',
	'together',
]);

function partText(rows: readonly [Row, ...Row[]], all: readonly Row[], tone: Tone): PartName {
	const kind = partName(rows[0]);
	const count = all.filter(row => partName(row) === kind).length;
	if (rows.length > 1 && !VAGUE_KINDS.has(kind)) {
		if (rows.length === count) {
			return {...plainPhrase(kindName(kind, 1)), isEvery: true, isSeveral: true};
		}
		// What is survived has one line for each kind, and comes last.
		if (rows.length > 2 && tone === 'pass') {
			return {...plainPhrase(`any other ${kindName(kind, 1)}`), isEvery: false, isSeveral: false};
		}
	}
	const [first, ...others] = rows;
	const phrase =
		rolePhrase(rows, all) ??
		failuresPhrase([withShortTitle(first), ...others.map(withShortTitle)], all);
	return {...phrase, isEvery: false, isSeveral: rows.length > 1};
}

const withShortTitle = (row: Row): Row =>
	failureKind(row) === 'provider' ? {...row, title: `network ${nameInId(row)}`} : row;
