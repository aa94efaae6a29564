/** The interactive import. It asks for the facts that the verdict needs, and writes the answers into the design. */
import {check} from '../../app/check/check.ts';
import {EXIT, isFailure} from '../../core/errors.ts';
import {awaitedEntries} from '../../judge/scoring/unconfirmed.ts';
import {specOf} from '../../model/design/load-design.ts';
import {
	importFiles,
	type Imported,
	type ImportOptions,
	type InputFile,
} from '../../operations/import/import.ts';
import type {AskUser} from '../text/ask.ts';
import {askAboutEntry, askAboutPurpose, askAboutSwitches} from './import-question.ts';

export type Conversation = {
	readonly ask: AskUser;
	/** Reads a file or folder that the user names as an answer. */
	readonly read: (path: string) => Promise<readonly InputFile[]>;
	readonly say: (text: string) => void;
};

/**
 * Imports in a dialogue. The questions stop as soon as the design is not ready, because no answer changes that.
 * Returns `null` without a question if the flags leave neither purpose nor switches open: such a call may be a script's.
 */
export async function importByAsking(
	given: readonly InputFile[],
	stated: ImportOptions,
	conversation: Conversation,
): Promise<Imported | null> {
	let files = given;
	let options = await askAboutCluster(files, stated, conversation.ask);
	if (options === null) return null;
	let imported = importFiles(files, options);
	let awaited = awaitedIn(imported);
	const asked = new Set<string>();
	for (;;) {
		const [entry, ...later] = awaited.filter(({text}) => !asked.has(text));
		if (entry === undefined) return imported;
		const answer = await askAboutEntry(entry, later.length, conversation.ask);
		if (answer.kind === 'stop') return imported;
		if (answer.kind === 'file') {
			files = [...files, ...(await readAnswer(answer.path, files, conversation))];
		} else {
			asked.add(entry.text);
			if (answer.kind === 'open') continue;
			options = {...options, confirmed: [...(options.confirmed ?? []), entry.text]};
		}
		imported = importFiles(files, options);
		awaited = awaitedIn(imported);
	}
}

/** Asks for the purpose and the switches, unless flags gave them. Returns `null` if there was nothing to ask. */
async function askAboutCluster(
	files: readonly InputFile[],
	stated: ImportOptions,
	ask: AskUser,
): Promise<ImportOptions | null> {
	const {text} = importFiles(files, stated);
	if (text === null) return null;
	const options = {...stated, purpose: stated.purpose ?? (await askAboutPurpose(text, ask))};
	const imported = importFiles(files, options);
	const isOpen = stated.switches === undefined && imported.openNetworks.length > 0;
	if (!isOpen || check(imported.text ?? text).result.verdict === 'not-ready') {
		return stated.purpose === undefined ? options : null;
	}
	const tryAnswer = (switches: string) => importFiles(files, {...options, switches});
	return {...options, switches: await askAboutSwitches(imported, tryAnswer, ask)};
}

function awaitedIn({text}: Imported) {
	return text === null ? [] : awaitedEntries(specOf(text).unconfirmed ?? [], check(text).result);
}

/** Reads the files at a path that the user gave. A mistyped path does not discard the earlier answers. */
async function readAnswer(
	path: string,
	known: readonly InputFile[],
	{read, say}: Conversation,
): Promise<readonly InputFile[]> {
	try {
		const files = (await read(path)).filter(({name}) => known.every(file => file.name !== name));
		if (importFiles(files).formats.length > 0) return files;
		say('That adds nothing that an import can read.');
	} catch (error) {
		if (!isFailure(error, EXIT.invalidInput)) throw error;
		say(error.message);
	}
	return [];
}
