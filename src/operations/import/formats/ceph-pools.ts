/** `pveceph pool ls` and `ceph osd pool ls detail`: how many copies each pool keeps, and by which CRUSH rule. */
import type {ReportedCephPool, Format} from '../facts.types.ts';
import {hasLines, readSourced, writtenLines} from './_lines.ts';

const HEADER = /^[│|]?\s*Name\s*[│|]?\s*Size\s+[│|]?\s*Min.Size/i;
const DETAIL =
	/^pool \d+ '(?<name>[^']+)' (?<kind>replicated|erasure)(?: profile \S+)? size (?<size>\d+) min_size (?<minSize>\d+)(?: crush_rule(?:set)? (?<rule>\d+))?/;

const DEFAULT_RULE = /^(0|replicated_rule(set)?|)$/;

export const cephPools: Format = {
	name: 'ceph pools',
	command: /^(pveceph (pool ls|lspools)|ceph osd (pool ls detail|dump))\b/,
	isLike: lines => [DETAIL, HEADER].some(pattern => hasLines(pattern)(lines)),
	keys: null,
	read: excerpt => {
		const lines = writtenLines(excerpt);
		const header = lines.find(({text}) => HEADER.test(text))?.text ?? '';
		const ruleColumn = cellsOf(header).indexOf('Crush Rule Name');
		return {
			pools: readSourced(lines, text =>
				poolOf(DETAIL.exec(text)?.groups ?? rowOf(cellsOf(text), ruleColumn)),
			),
		};
	},
};

type PoolTexts = Readonly<Partial<Record<string, string>>>;

function poolOf({name, kind, size, minSize, rule = ''}: PoolTexts): ReportedCephPool | null {
	if (name === undefined) return null;
	return {
		name,
		size: Number(size),
		minSize: Number(minSize),
		isErasureCoded: kind === undefined ? null : kind === 'erasure',
		ownRule: DEFAULT_RULE.test(rule) ? null : rule,
	};
}

/** The table shows an erasure-coded pool like a replicated one: 2+1 reads as size 3. */
function rowOf(cells: readonly string[], ruleColumn: number): PoolTexts {
	const [name, size, minSize] = cells;
	return /^\S+ \d{1,2} \d{1,2}$/.test([name, size, minSize].join(' '))
		? {name, size, minSize, rule: cells[ruleColumn]}
		: {};
}

/** A table without borders has empty cells that cannot be told apart, so only its first three are read. */
const cellsOf = (row: string): readonly string[] =>
	/^[│|]/.test(row)
		? row
				.split(/[│|]/)
				.slice(1)
				.map(cell => cell.trim())
		: row.split(/\s+/, 3);
