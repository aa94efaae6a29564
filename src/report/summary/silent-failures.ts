/** Adds silent failures to the tables: cables and switches that cost more if they fail with their links up. */
import {groupBy} from '../../core/group-by.ts';
import {isQuorumLoss, type Row} from '../../judge/impact/index.ts';
import {
	describeSilentCause,
	describeSilentGroup,
	describeSilentQuorum,
	describeSilentRemedies,
	describeSilentWorkload,
	groupSilentRows,
	onlyPauses,
	type SilentGroup,
	type EffectColumn,
} from '../../judge/impact/words/index.ts';
import type {Result} from '../../judge/scoring/result.types.ts';
import {EVIDENCE_TAGS} from '../words.ts';

type Line = {readonly cells: readonly string[]; readonly rows: readonly Row[]};

type Table = {
	readonly all: readonly Row[];
	readonly hasQuorum: boolean;
	readonly subject: EffectColumn | null;
};

/** Ends the cells of a line in the short table with the worst silent switch and the worst silent cable among its rows. */
export function withSilentClauses<Shown extends Line>(
	line: Shown,
	{all, hasQuorum, subject}: Table,
): Shown {
	// A check's warning in the same cell says it already.
	const listUnwarned = (isOfQuorum: boolean): readonly Row[] =>
		line.rows.filter(
			({warning, cells}) =>
				warning?.cutsOffNodes !== true ||
				!cells.some(cell => cell.caveat !== undefined && isQuorumLoss(cell) === isOfQuorum),
		);
	const forQuorum = listUnwarned(true);
	const withoutGuests = forQuorum.filter(
		({silent}) => silent?.worseFor.includes('guests') === false,
	);
	const ofQuorum = listClauses(
		[...groupSilentRows(forQuorum, ['quorum']), ...groupSilentRows(withoutGuests, ['nodes'])],
		all,
		describeSilentQuorum,
	);
	const ofWorkload = listClauses(
		groupSilentRows(listUnwarned(false), ['guests', 'pause', 'storage']),
		all,
		group => describeSilentWorkload(group, {total: subject?.guests ?? 0}),
	);
	const clauses = [[], ...(hasQuorum ? [ofQuorum] : []), ofWorkload];
	return {
		...line,
		cells: line.cells.map((cell, index) => [cell, ...(clauses[index] ?? [])].join('; ')),
	};
}

/** A switch and a cable share a clause if it reads the same for both. */
function listClauses(
	worstFirst: readonly SilentGroup[],
	all: readonly Row[],
	describeCost: (group: SilentGroup) => string,
): readonly string[] {
	const byPart = groupBy(worstFirst, group =>
		[group[0].silent.way === 'hung-switch', onlyPauses(group)].join(),
	);
	const worst = [...byPart.values()].map(([group]) => group);
	return [...groupBy(worst, describeCost)].map(
		([cost, groups]) =>
			`${cost} if ${groups.map(group => describeSilentCause(group, all)).join(', or ')}`,
	);
}

type Judged = Pick<Result, 'consequences' | 'users'>;

type Note = {readonly tone: 'note'; readonly text: string};

/** The notes beneath the full table: each such failure with its evidence, and then the remedy. */
export function listSilentNotes({consequences, users}: Judged): readonly Note[] {
	const groups = groupSilentRows(consequences);
	const costs = groups.map(group => {
		const evidence = [...new Set(group.map(({silent}) => EVIDENCE_TAGS[silent.evidence]))];
		return `${describeSilentGroup(group, consequences, users?.guests ?? 0)} (${evidence.join(', ')}).`;
	});
	const texts = groups.length === 0 ? [] : [...costs, describeSilentRemedies(groups.flat())];
	return texts.map(text => ({tone: 'note', text}));
}

const SEE_THE_REMEDY =
	'A failure that leaves the links up has no bearing on the verdict. “What each failure costs” names its cheapest remedy.';

/** The note beneath the short table, whose rows have the costs. The remedy names settings, so it stays on the engineer's pages. */
export function listSilentPointers({consequences}: Judged): readonly Note[] {
	return groupSilentRows(consequences).length === 0 ? [] : [{tone: 'note', text: SEE_THE_REMEDY}];
}
