/** Runs `export`: writes the generated files into their folders. */
import {join, relative} from 'node:path';
import {uniq} from 'es-toolkit/array';
import {joined, listed} from '../../core/text.ts';
import {exportDesign} from '../../app/export/export.ts';
import {forecastVerdict} from '../../app/export/verdict.ts';
import {findCaseClashes, ignoresCase} from '../../core/files/letter-case.ts';
import {filesAt, readPathKind} from '../../core/files/read.ts';
import {replaceListedFiles} from '../../core/files/replace.ts';
import {withSlashes} from '../../core/files/windows.ts';
import {madeUpAddressesText} from '../../operations/export/made-up-addresses.ts';
import {wrappedLines} from '../../report/wrap.ts';
import {requireNoDesign} from '../runs/protect-files.ts';
import {readDesign} from '../runs/read-design.ts';
import type {Terminal} from '../text/terminal.ts';

export type ExportFlags = {readonly out: string; readonly force?: boolean};

export async function exportTo(
	file: string,
	{out, force = false}: ExportFlags,
	terminal: Terminal,
): Promise<void> {
	const design = await readDesign(file);
	const files = exportDesign(design);
	if (!force) {
		for (const {path} of files) await requireNoDesign(join(out, path));
	}
	const notes = await notesOnEarlierExport(out, files);
	// Copies lie outside the servers' folders and are hidden, so that no loop over the folders installs one.
	const copyFolder = join(out, '.replaced.bak');
	const copies = await replaceListedFiles(out, files, {force, copyFolder});
	const {headline, flaw, next} = forecastVerdict(design.network);
	terminal.out(wrappedLines([headline, flaw, next].filter(Boolean).join(' '), terminal.columns));
	terminal.out(`${files.length} files. Begin with ${join(out, 'RUNBOOK.md')}`);
	const madeUp = madeUpAddressesText(design.network);
	if (madeUp !== null) terminal.err(wrappedLines(madeUp, terminal.columns));
	if (copies.length > 0) terminal.err(`The earlier files are kept as ${listed(copies, 8)}.`);
	for (const note of notes) terminal.err(note);
}

/** Lists the files left over from an earlier export. They are not removed, because the folder may be the user's own. */
async function notesOnEarlierExport(
	out: string,
	files: ReturnType<typeof exportDesign>,
): Promise<readonly string[]> {
	if ((await readPathKind(out)) !== 'folder') return [];
	const present = (await filesAt(out, () => undefined)).map(file =>
		withSlashes(relative(out, file)),
	);
	const isCurrent = await currentFileTest(out, present, files);
	const servers = present.filter(path => path === `${serverOf(path)}/apply.sh`).map(serverOf);
	const stale = present
		.filter(path => servers.includes(serverOf(path)) && !isCurrent(path))
		.map(path => (isCurrent(`${serverOf(path)}/apply.sh`) ? path : `${serverOf(path)}/`));
	return stale.length === 0
		? []
		: [
				`Left from an earlier export, and not part of this design: ${joined(uniq(stale))}. Delete them before you copy the folders.`,
			];
}

/** Returns a test for whether a path belongs to this export. It ignores case if the file system does, where `pve1` may be in an old folder `PVE1`. */
async function currentFileTest(
	out: string,
	present: readonly string[],
	files: ReturnType<typeof exportDesign>,
): Promise<(path: string) => boolean> {
	const paths = files.map(({path}) => path);
	const isFolded = findCaseClashes([...paths, ...present]).length > 0 && (await ignoresCase(out));
	const keyOf = (path: string): string => (isFolded ? path.toLowerCase() : path);
	const keys = new Set(paths.map(keyOf));
	return path => keys.has(keyOf(path));
}

const serverOf = (path: string): string => path.split('/')[0] ?? '';
