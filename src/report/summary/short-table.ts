/** The short table of failures and their effects, which the first screen, page 1 and the studio share. */
import {groupBy} from '../../core/group-by.ts';
import {memoize} from '../../core/memoize.ts';
import {
	countMostHit,
	damagesData,
	losesQuorum,
	readEffect,
	recoversByItself,
	type Row,
} from '../../judge/impact/index.ts';
import {
	chooseEffectColumn,
	type EffectColumn,
	findShownCause,
	FORMS,
	groupSilentRows,
	nameSilentGroup,
	partName,
	quorumCell,
	type ShortCell,
	type SilentGroup,
	silentQuorumCell,
	silentWorkloadCell,
	withoutRedundantDaemons,
	workloadCell,
} from '../../judge/impact/words/index.ts';
import {findFlood} from '../../judge/scoring/answers/statements/broken.ts';
import {isAccessUnchecked} from '../../judge/scoring/answers/unchecked-access.ts';
import {isFatal} from '../../judge/scoring/findings/draft.ts';
import type {Finding} from '../../judge/scoring/findings/read.ts';
import type {Result} from '../../judge/scoring/result.types.ts';
import {failureKind} from '../../model/network/failure-ids.ts';
import type {Tone} from './answer.types.ts';
import {listLeadingStatements} from './answers.ts';
import {findingsByRow, toneOf, toneRank} from './failure-table.ts';
import {isHardware, nameLine} from './line-names.ts';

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
	/** The parts that cost more if they fail with their links up, the worst first. Those that block are among `lines` instead. */
	readonly silentLines: readonly ShortLine[];
};

/** The columns that follow the names of the parts. */
type Layout = {readonly hasQuorum: boolean; readonly effect: EffectColumn | null};

/** No line says what a failure does to a cluster that does not form, or to guests that are down already. */
export const shortTable = memoize((result: Result): ShortTable => {
	const {consequences: all, users} = result;
	const broken = listLeadingStatements(result).find(({isBroken}) => isBroken === true)?.question;
	if (broken === 'quorum' || findFlood(result) !== undefined) {
		return {columns: [], lines: [], silentLines: []};
	}
	const layout = {
		hasQuorum: all.some(row => readEffect(row).quorum !== null),
		effect: broken === 'users' ? null : chooseEffectColumn(all, users?.guests ?? 0),
	};
	const silent = groupSilentRows(all.filter(row => addsSilentCost(row, layout))).map(group =>
		toSilentLine(result, group, layout),
	);
	const lines = listLines(result, layout).filter(
		({rows}) => broken === undefined || rows.some(losesQuorum),
	);
	return {
		columns: [
			'If this fails',
			...(layout.hasQuorum ? ['Quorum'] : []),
			...(layout.effect === null ? [] : [layout.effect.title]),
		],
		lines: withShortEnd(
			[...lines, ...silent.filter(({tone}) => tone !== 'rare')].sort(gravestFirst),
		),
		silentLines: silent.filter(({tone}) => tone === 'rare'),
	};
});

/** A failover that is too slow for corosync is in the verdict, and in the row's own warning. */
const addsSilentCost = ({silent, warning}: Row, {effect}: Layout): boolean =>
	!(warning?.cutsOffNodes === true && silent?.dependsOnChance === true) &&
	(effect !== null ||
		silent?.worseFor.some(topic => topic === 'quorum' || topic === 'nodes') === true);

/** The worst switch and the worst cable among the silent lines. */
export const listWorstSilentLines = ({silentLines}: ShortTable): readonly ShortLine[] =>
	[...groupBy(silentLines, ({rows}) => rows[0]?.silent?.way === 'hung-switch').values()].map(
		([worst]) => worst,
	);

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
	const {consequences, scenarios, otherHarm = [], findings} = result;
	const runs = new Set(group.map(({silent}) => silent.run));
	const gates = scenarios.flatMap(({id, failedGates = []}) => (runs.has(id) ? failedGates : []));
	const isDamaging = otherHarm.some(harm => runs.has(harm.scenario) && damagesData(harm));
	const finding = findings.find(
		candidate => isFatal(candidate) && candidate.checks.some(id => gates.includes(id)),
	);
	const damage = isDamaging ? [FORMS.dataAtRisk({})] : [];
	return {
		tone: finding !== undefined || (isDamaging && result.verdict === 'not-ready') ? 'fail' : 'rare',
		cells: toCells(
			[nameSilentGroup(group, consequences)],
			hasQuorum && silentQuorumCell(group),
			effect && [...damage, ...silentWorkloadCell(group, effect)],
		),
		rows: group,
		finding,
	};
}

const gravestFirst = (a: ShortLine, b: ShortLine): number =>
	toneRank(a.tone) - toneRank(b.tone) ||
	countMostHit(b.rows) - countMostHit(a.rows) ||
	Number(b.rows.some(losesQuorum)) - Number(a.rows.some(losesQuorum)) ||
	onlyCutsOff(a) - onlyCutsOff(b) ||
	Number(hasCaveat(b)) - Number(hasCaveat(a));

/** Replaces a long list of names in a harmless last line by "any other part". */
function withShortEnd(lines: readonly ShortLine[]): readonly ShortLine[] {
	const last = lines.at(-1);
	if (last?.tone !== 'pass' || hasCaveat(last)) {
		return lines;
	}
	const [parts = '', ...effects] = last.cells;
	const earlier = lines.slice(0, -1);
	const isList = parts.length > 24;
	const namesFirstNode = hasNode(last) && !earlier.some(hasNode);
	// Daemons that do no harm have no line, so next to one that has, "any other part" would claim too much.
	const hasDaemon = earlier.some(({rows}) => rows.some(row => failureKind(row) === 'daemon'));
	return isList && earlier.length > 0 && !namesFirstNode
		? [
				...earlier,
				{...last, cells: [hasDaemon ? 'any other hardware' : 'any other part', ...effects]},
			]
		: lines;
}

const onlyCutsOff = ({rows}: ShortLine): number =>
	Number(rows.every(row => readEffect(row).guests.stopped === null));

const hasCaveat = ({rows}: ShortLine): boolean =>
	rows.some(({cells}) => cells.some(({caveat}) => caveat !== undefined));

export const hasNode = ({rows}: ShortLine): boolean => rows.some(({part}) => part === 'node');

/**
 * Parts of one kind share a line if they do the same, whether to seven guests or to eight. What is survived shares a line with its worst case. Kinds
 * of parts then share a line only if it reads the same for each.
 */
function listLines(result: Result, {hasQuorum, effect}: Layout): readonly ShortLine[] {
	const {consequences: all} = result;
	const findings = findingsByRow(result);
	const toneOfRow = (row: Row): Tone => {
		const tone = toneOf(row, findings.get(row.id));
		// A restart that is only noted reads like any other.
		const isRestart = recoversByItself(row) && row.warning === undefined;
		return tone === 'note' && isRestart ? 'pass' : tone;
	};
	const shown = [...groupBy(all, toneOfRow)].flatMap(([tone, rows]) =>
		withoutRedundantDaemons(rows).filter(
			row => isHardware(row) || (tone !== 'pass' && !repeatsNodeLoss(row, all)),
		),
	);
	const keyOf = (row: Row): string =>
		JSON.stringify([
			toneOfRow(row),
			partName(row),
			toneOfRow(row) !== 'pass' && [shapeOf(row, effect), countMostHit([row]) === effect?.guests],
			row.cells.map(({caveat}) => caveat),
			findings.get(row.id)?.accepted,
		]);
	const kinds = [...groupBy(shown, keyOf).values()].map(rows => {
		const isSurvived = toneOfRow(rows[0]) === 'pass';
		// Without a guest network, nothing shows which switches and cables the users need.
		const isAccessOpen = isSurvived && rows[0].part !== 'node' && isAccessUnchecked(result);
		const isPauseOpen =
			isSurvived && rows.some(row => readEffect(row).storage?.isPauseUnknown === true);
		const doubt = isAccessOpen ? [FORMS.effect('access-unknown')] : [];
		return {
			tone: isAccessOpen || isPauseOpen ? 'unknown' : toneOfRow(rows[0]),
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
		return {tone, cells: [name, ...effects], rows: group.flatMap(kind => kind.rows), finding};
	});
}

/** What a failure does, without its counts and times. */
function shapeOf(row: Row, effect: EffectColumn | null): readonly unknown[] {
	const {quorum, guests, usersOutage, storage, addresses} = readEffect(row);
	const {consequence, status} = row;
	const isCauseShown = (effect?.guests ?? 0) === 0 || usersOutage !== null || damagesData(row);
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
		[consequence, status === 'unclear', isCauseShown && findShownCause(row)],
	];
}

/** A cold start without a node adds nothing where the loss of that node costs quorum too. */
const repeatsNodeLoss = (row: Row, all: readonly Row[]): boolean =>
	row.class === 'cold-start' && all.some(({part, cause}) => part === 'node' && cause === row.cause);
