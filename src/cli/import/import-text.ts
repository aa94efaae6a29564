/** What `import` says beside the design: questions first, then what does not fit, then what was not read. */
import {groupBy} from '../../core/group-by.ts';
import {listed, counted} from '../../core/text.ts';
import type {Imported} from '../../operations/import/import.ts';
import {formatOrigin} from '../../model/draft/import-notes.ts';
import {visibleText} from '../../report/markup.ts';
import {shellLine} from '../../app/shell-line.ts';

export type ImportVerdicts = {
	readonly verdict: string;
	readonly reason: string | null;
	/** Says that the verdict rests on a guessed purpose. */
	readonly guess?: string;
};

type Written = ImportVerdicts & {readonly file: string | null};

export function importText(imported: Imported, {verdict, reason, guess, file}: Written): string {
	const closing = [
		...(reason === null ? [] : [reason]),
		...(guess === undefined ? [] : [guess]),
		`${verdict}, by what the design alone shows. Next: ${shellLine(['ringproof', 'check', file ?? 'FILE'])}`,
	];
	return [formatImportFindings(imported), '', ...closing.map(visibleText)].join('\n');
}

export function formatImportFindings(imported: Imported): string {
	const {nodes, questions, findings, unread, unknownFiles} = imported;
	const serious = findings.filter(
		({severity, kind}) => severity === 'serious' && kind !== 'dropped',
	);
	const dropped = findings.filter(({kind}) => kind === 'dropped');
	const minor = findings.filter(({severity}) => severity === 'minor');
	const textOf = ({text, from}: (typeof findings)[number]): string =>
		from === null ? text : `${text} (${formatOrigin(from)})`;
	return [
		`${counted(nodes.length, 'node')}: ${listed(nodes, 8)}`,
		...part('Found in the files', serious.map(textOf)),
		...part(
			'Assumptions to check, because no file states them',
			questions.map(({text}, index) => `${index + 1}. ${text}`),
		),
		...part('Left out', [...dropped.map(textOf), ...unreadText(unread, unknownFiles)]),
		...part('Notes', minor.map(textOf)),
	]
		.map(visibleText)
		.join('\n');
}

const part = (title: string, lines: readonly string[]): readonly string[] =>
	lines.length === 0 ? [] : ['', `${title}:`, ...lines.map(line => `  ${line}`)];

/** Lists the unread settings by name, each with its count and its first occurrence. */
function unreadText(
	unread: Imported['unread'],
	unknownFiles: Imported['unknownFiles'],
): readonly string[] {
	const words = [...groupBy(unread, ({word}) => word)].map(([word, same]) => {
		const place = formatOrigin(same[0].from);
		return same.length === 1
			? `\`${word}\` (${place})`
			: `\`${word}\` (${same.length} times, first ${place})`;
	});
	return [
		...(words.length === 0
			? []
			: [`${counted(unread.length, 'unknown line')}: ${listed(words, 8)}`]),
		...(unknownFiles.length === 0 ? [] : [`Files of an unknown kind: ${listed(unknownFiles, 8)}`]),
	];
}
