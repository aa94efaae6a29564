/** docs/reference/input-limits.md: how large what is read may be, from the limits that the code keeps. */
import {TEXT_CHARACTERS_MAX} from '../../src/core/fields.ts';
import {LINE_PHRASES} from '../../src/core/line-limits.ts';
import {formatDurationMs} from '../../src/core/units.ts';
import {YAML_LIMITS} from '../../src/core/yaml.ts';
import {EXIT} from '../../src/core/errors.ts';
import {DESIGN_LIMITS, isOfServer} from '../../src/model/design/limits.ts';
import {PINGS_MAX} from '../../src/model/design/schema/pings.ts';
import {OUTPUT_LIMITS} from '../../src/engines/interface/output-limits.ts';
import {SCENARIO_LIMITS} from '../../src/engines/scenario/limits.ts';
import {FILE_LIMITS} from '../../src/core/files/limits.ts';
import {IMPORT_LIMITS, JSON_LIMITS, TEXT_LIMITS} from '../../src/core/input.ts';
import {LOG_BYTES_MAX} from '../../src/app/prove/lab-files.ts';
import {SETTING_KEYS_MAX} from '../../src/app/design/settings.ts';
import {COUNT_LIMITS} from '../../src/cli/runs/limits.ts';
import {WORKBOOK_LIMITS} from '../../src/operations/import/guest-list/limits.ts';
import {section} from './reference-page.ts';

export type LimitRow = {
	readonly what: string;
	readonly limit: string;
	/** The code of the error that a test expects beyond the limit; `null`: the command line's own words, as for every wrong option. */
	readonly code: string | null;
};

const count = (value: number): string => value.toLocaleString('en-US');
const mebibytes = (bytes: number): string => `${count(bytes / 2 ** 20)} MiB`;

const INTRODUCTION = `# Input limits

Designs, results and logs may come from strangers, so everything that Ringproof reads has a limit. Beyond it you get one
error with file, line and column, before anything runs. The exit code is ${String(EXIT.invalidInput)} for a file and ${String(EXIT.usage)} for an option.
A test exceeds every limit on this page.

This page is generated: change the limit where it stands and run \`npm run generate\`.
`;

const TEXTS = `## Every file

A file may be in UTF-8, UTF-16 with its byte order mark, or Windows-1252, with any line ends. A design that Ringproof edits is written as UTF-8. If that changes its encoding, the earlier file is kept as a \`.bak\` file.
Save a file in any other encoding as UTF-8 first. Most are refused as \`unreadable-encoding\`, as is a mix of two, but some code pages pass for Windows-1252 and give wrong letters.
A design, scenario or report in RTF is refused as \`rich-text\`.
A pasted design or scenario may have a prompt, line numbers, colour codes, a code fence or a forum’s tags.

A ping may have ${count(TEXT_LIMITS.lines)} lines of ${count(TEXT_LIMITS.lineCharacters)} characters, and a file to import ${count(IMPORT_LIMITS.lines)}.
\`import\` names a file beyond that as not read, and reads the others.
A log may have any length, and a longer line of it is broken. JSON may have ${JSON_LIMITS.depth} levels, and ${count(JSON_LIMITS.collections)} mappings and lists or one for every ${JSON_LIMITS.charactersEach} characters.
`;

const CLOSING = `## The patch panel

A request to the panel may have 65,535 bytes, 6 levels and 128 values. There may be 4096 cables, 64 captures, 32
connections, and 256 MiB of frames in transit. Beyond that the panel answers with an error and keeps running
([protocol](../../lab/panel/PROTOCOL.md)).
`;

const OUTPUT = `## Output in the live lab

Of a command's standard output and of its standard error, the last ${mebibytes(OUTPUT_LIMITS.command)} counts. An \`outputMatches\` that finds nothing there has no answer.
The lab keeps about the first ${mebibytes(OUTPUT_LIMITS.logBeginning)} and the last ${mebibytes(OUTPUT_LIMITS.logEnd)} of each program's log, and ${count(OUTPUT_LIMITS.logLine)} characters of a line. A saved log has at most ${mebibytes(LOG_BYTES_MAX.file)},
and all of a run ${mebibytes(LOG_BYTES_MAX.total)}. There the programs that logged most lose their middle, and a line says how much is missing.
`;

export const DOCUMENT_ROWS: readonly LimitRow[] = [
	{
		what: 'a design’s or scenario’s file',
		limit: mebibytes(FILE_LIMITS.document),
		code: 'file-too-large',
	},
	{
		what: 'its characters',
		limit: count(YAML_LIMITS.characters),
		code: 'file-too-large',
	},
	{what: 'its nesting', limit: `${count(YAML_LIMITS.depth)} levels`, code: 'nested-too-deep'},
	{what: 'its aliases', limit: count(YAML_LIMITS.aliases), code: 'too-many-aliases'},
	{
		what: 'its values, each alias counted with all that it stands for',
		limit: count(YAML_LIMITS.values),
		code: 'too-many-values',
	},
	{what: 'a text', limit: `${count(TEXT_CHARACTERS_MAX)} characters`, code: 'out-of-range'},
	{what: 'the name of a thing or a server', limit: '63 characters', code: 'wrong-name'},
	{what: 'the name of an interface', limit: '15 characters', code: 'wrong-name'},
];

export const DESIGN_ROWS: readonly LimitRow[] = [
	...Object.entries(DESIGN_LIMITS).map(([part, limit]) => ({
		what: isOfServer(part) ? `${part} of a server` : part,
		limit: count(limit),
		code: 'too-many-entries',
	})),
	{what: 'delay of a line', limit: LINE_PHRASES.delay, code: 'out-of-range'},
	{what: 'rate of a line', limit: LINE_PHRASES.rate, code: 'out-of-range'},
	{what: 'queue of a line', limit: LINE_PHRASES.queue, code: 'out-of-range'},
	{what: 'MTU', limit: '576 to 65535 bytes', code: 'out-of-range'},
];

export const SCENARIO_ROWS: readonly LimitRow[] = [
	{what: 'steps', limit: count(SCENARIO_LIMITS.steps), code: 'out-of-range'},
	{what: 'selectors of a step', limit: count(SCENARIO_LIMITS.targets), code: 'wrong-form'},
	{what: 'values of a ramp', limit: count(SCENARIO_LIMITS.rampValues), code: 'out-of-range'},
	{what: 'tags', limit: count(SCENARIO_LIMITS.tags), code: 'out-of-range'},
	{
		what: 'round trips of a pair in a probe',
		limit: count(SCENARIO_LIMITS.roundTrips),
		code: 'out-of-range',
	},
	{
		what: 'all waits, holds and probes together',
		limit: formatDurationMs(SCENARIO_LIMITS.durationMs),
		code: 'scenario-too-long',
	},
	{what: 'delay of an impairment', limit: LINE_PHRASES.delay, code: 'wrong-form'},
	{what: 'rate of an impairment', limit: LINE_PHRASES.rate, code: 'wrong-form'},
	{what: 'queue of an impairment', limit: LINE_PHRASES.queue, code: 'wrong-form'},
];

export const KEPT_ROWS: readonly LimitRow[] = [
	{what: 'a result, or a baseline', limit: mebibytes(FILE_LIMITS.result), code: 'file-too-large'},
	{
		what: 'the histories of a run together',
		limit: mebibytes(FILE_LIMITS.histories),
		code: 'file-too-large',
	},
	{what: 'scenarios of a run', limit: count(COUNT_LIMITS.keptRuns), code: 'broken-run'},
	{what: 'an exploration', limit: mebibytes(FILE_LIMITS.exploration), code: 'file-too-large'},
	{
		what: 'a part of a split search',
		limit: mebibytes(FILE_LIMITS.searchPart),
		code: 'file-too-large',
	},
	{what: 'a file to import', limit: mebibytes(FILE_LIMITS.imported), code: 'file-too-large'},
	{what: 'files to import', limit: count(COUNT_LIMITS.importedFiles), code: 'too-many-files'},
];

const PING_ROWS: readonly LimitRow[] = [
	{what: 'a ping’s text', limit: mebibytes(FILE_LIMITS.imported), code: 'file-too-large'},
	{what: 'its targets', limit: count(PINGS_MAX), code: 'too-many-targets'},
	{what: 'entries of `pings`', limit: count(PINGS_MAX), code: 'out-of-range'},
];

const WORKBOOK_ROWS: readonly LimitRow[] = [
	{what: 'the file', limit: mebibytes(FILE_LIMITS.imported), code: 'file-too-large'},
	{
		what: 'a sheet that is read, or the texts of all sheets, unpacked',
		limit: mebibytes(WORKBOOK_LIMITS.partBytes),
		code: 'file-too-large',
	},
	{
		what: 'rows with content in the sheet of guests',
		limit: count(WORKBOOK_LIMITS.rows),
		code: 'file-too-large',
	},
];

export const OPTION_ROWS: readonly LimitRow[] = [
	{what: '`--seed`', limit: count(COUNT_LIMITS.seed), code: null},
	{what: '`explore --random`', limit: count(COUNT_LIMITS.schedules), code: null},
	{what: '`prove --labs`', limit: count(COUNT_LIMITS.labs), code: null},
	{what: '`explore --workers`', limit: count(COUNT_LIMITS.workers), code: null},
	{what: 'keys of one `--set`', limit: count(SETTING_KEYS_MAX), code: null},
	{
		what: '`prove --pcap`',
		limit: `${count(COUNT_LIMITS.captures)} cables`,
		code: 'too-many-captures',
	},
];

export function limitsPage(): string {
	return [
		INTRODUCTION,
		TEXTS,
		table('Designs and scenarios', DOCUMENT_ROWS),
		table('A design', DESIGN_ROWS),
		table('A scenario', SCENARIO_ROWS),
		table('Saved runs and searches', KEPT_ROWS),
		table('Pings', PING_ROWS),
		table('A workbook of guests', WORKBOOK_ROWS),
		`Only the first ${count(WORKBOOK_LIMITS.columns)} columns of a sheet are read.\n`,
		table('Options', OPTION_ROWS),
		OUTPUT,
		CLOSING,
	].join('\n');
}

function table(title: string, rows: readonly LimitRow[]): string {
	return section(
		title,
		['what', 'limit'],
		rows.map(({what, limit}) => [what, limit]),
	);
}
