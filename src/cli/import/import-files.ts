/** What `import` does with its flags: reads the files, writes the design, and says what it could not know. */
import {listed, oneOrMany} from '../../core/text.ts';
import {EXIT, invalid, invalidInput, RingproofError, usage} from '../../core/errors.ts';
import {readText} from '../../core/input.ts';
import {stableJson} from '../../core/stable-json.ts';
import {importFiles, type Imported, type InputFile} from '../../operations/import/import.ts';
import {FILE_LIMITS} from '../../core/files/limits.ts';
import {filesAt, readPacked} from '../../core/files/read.ts';
import {NAME_A_SOURCE} from '../collect/api-options.ts';
import {writeAsItIs} from '../runs/write-output.ts';
import type {PurposeName} from '../../model/design/presets/purposes.ts';
import {asking} from '../text/ask.ts';
import {isImportAnswered, printImportVerdict, forecastImportVerdicts} from './import-verdict.ts';
import {importByAsking} from './import-dialogue.ts';
import {visibleLine} from '../../core/visible.ts';
import {askNodes, type NodeFlags} from '../collect/collect.ts';
import {COUNT_LIMITS} from '../runs/limits.ts';
import {formatImportFindings, importText} from './import-text.ts';
import type {Terminal} from '../text/terminal.ts';
import {isTableName} from '../../operations/import/guest-list/table-name.ts';
import {locator} from '../../operations/import/input/paths.ts';

export type ImportFlags = NodeFlags & {
	readonly output?: string;
	readonly force?: boolean;
	readonly json?: boolean;
	readonly switches?: string;
	readonly purpose?: PurposeName;
	readonly measure?: boolean;
};

export async function importFilesTo(
	names: readonly string[],
	flags: ImportFlags,
	terminal: Terminal,
): Promise<number> {
	const {output, json = false, switches, purpose} = flags;
	const files = await filesFrom(names, flags, terminal);
	const canAsk = !json && terminal.interactive && process.stdin.isTTY;
	const read = (path: string) => readImported([path]);
	const answered = canAsk
		? await asking(terminal, ask =>
				importByAsking(files, {switches, purpose}, {ask, read, say: terminal.err}),
			)
		: null;
	const imported = answered ?? importFiles(files, {switches, purpose});
	const {text} = imported;
	if (text === null) {
		throw nothingToImport(files);
	}
	if (output !== undefined)
		await writeAsItIs(output, text, {command: 'import', force: flags.force, terminal});
	if (json) {
		terminal.out(stableJson(imported, 2));
		return EXIT.ready;
	}
	await printImport({...imported, text}, {output, hasAsked: answered !== null}, terminal);
	return EXIT.ready;
}

async function printImport(
	imported: Imported & {readonly text: string},
	{output, hasAsked}: {readonly output: string | undefined; readonly hasAsked: boolean},
	terminal: Terminal,
): Promise<void> {
	const {text} = imported;
	if (output === undefined) {
		terminal.out(text.replace(/\n$/, ''));
	}
	if (hasAsked && output !== undefined && isImportAnswered(text)) {
		terminal.err(`\n${formatImportFindings(imported)}\n\n${visibleLine(output)} is written.`);
		await printImportVerdict(text, output, terminal);
	} else {
		terminal.err(
			importText(imported, {...forecastImportVerdicts(text, output), file: output ?? null}),
		);
	}
}

async function filesFrom(
	names: readonly string[],
	flags: ImportFlags,
	terminal: Terminal,
): Promise<readonly InputFile[]> {
	const {ssh: hosts = []} = flags;
	if (names.length + hosts.length === 0 && flags.api === undefined) {
		throw usage('usage', 'There is nothing to import.', NAME_A_SOURCE);
	}
	return [...(await readImported(names)), ...(await askNodes(flags, terminal))];
}

/** What to add to a format that describes no server by itself. */
const NEEDED_BESIDE = {
	'corosync.conf':
		'Add the output of `pvecm status` or `corosync-quorumtool`, or each node’s /etc/network/interfaces.',
	'gluster volume info':
		'It names the bricks, but not their networks. Add a folder for each brick’s server and each client, ' +
		'with its /etc/hostname, /etc/hosts and the output of `ip address`.',
};

/** Builds the error that says which formats were recognised and what the files lack. */
export function nothingToImport(files: readonly InputFile[]): Error {
	const {formats, findings} = importFiles(files);
	const isWithoutNodes = formats.includes('corosync.conf');
	const message = [
		`Nothing in ${oneOrMany(files, 'this file', 'these files')} describes a cluster’s servers.`,
		...(formats.length === 0 ? [] : [`Recognised: ${listed(formats, 8)}.`]),
		...(isWithoutNodes ? ['The corosync.conf has no `nodelist` with addresses.'] : []),
		...findings.slice(0, 3).map(({text}) => text),
	].join(' ');
	const hasTable = files.some(({name}) => isTableName(name));
	const remedy =
		Object.entries(NEEDED_BESIDE).find(([format]) => formats.includes(format))?.[1] ??
		(!hasTable
			? 'Give the output of `pvereport`, a corosync.conf or an /etc/network/interfaces; `ringproof import --help` shows how.'
			: 'To draft a cluster for the guests in a spreadsheet, give it to `ringproof init --guest-list`.');
	return invalid('nothing-to-import', message, remedy);
}

/** Reads the named files. Folders are read recursively in the order of their file names, and archives are unpacked. */
export async function readImported(names: readonly string[]): Promise<readonly InputFile[]> {
	const files: InputFile[] = [];
	const forbidden: string[] = [];
	const paths = (
		await Promise.all(names.map(name => filesAt(name, folder => forbidden.push(folder))))
	).flat();
	const isNeeded = select(paths);
	let [count, byteCount] = [0, 0];
	for (const file of paths) {
		const inner = isNeeded(file)
			? await readPacked(file, 'file', {bytesMax: FILE_LIMITS.imported, select})
			: [{name: file, bytes: null}];
		for (const {name, bytes} of inner) {
			count += bytes === null ? 0 : 1;
			byteCount += bytes?.length ?? 0;
			if (count > COUNT_LIMITS.importedFiles || byteCount > FILE_LIMITS.importedTogether) {
				throw tooMany(file);
			}
			// The name of a file that is not opened still shows what its folder is.
			files.push(bytes === null ? {name, text: ''} : decoded(name, bytes));
		}
	}
	// Only unreadable folders that may hold needed files are reported: /etc/wireguard, but not /etc/ssl/private.
	const missed = forbidden.filter(folder =>
		['a.conf', 'frr.conf', 'corosync.conf'].some(name => isNeeded(`${folder}/${name}`)),
	);
	return [
		...files,
		...missed.map(name => ({name, text: '', problem: `This user may not read ${name}.`})),
	];
}

/** One file in an unknown encoding does not keep the others from being read. */
function decoded(name: string, bytes: Uint8Array): InputFile {
	try {
		return {name, text: readText(bytes, name)};
	} catch (error) {
		const [problem] = error instanceof RingproofError ? error.problems : [];
		if (problem === undefined) throw error;
		return {name, text: '', problem: `${problem.message} It was not read. ${problem.remedy ?? ''}`};
	}
}

function select(paths: readonly string[]): (path: string) => boolean {
	const locate = locator(paths);
	return path => locate(path).use === 'read';
}

const tooMany = (file: string): Error =>
	invalidInput([
		{
			code: 'too-many-files',
			message: `More than ${COUNT_LIMITS.importedFiles} files, or more than ${FILE_LIMITS.importedTogether / 2 ** 20} MiB of them, are not read.`,
			remedy: 'Name the reports of one cluster only.',
			place: {file, line: 1, column: 1},
		},
	]);
