/** What the page opens on: a link, what the tab showed before a reload, the command's file, the last saved design, or the start page. */
import {setMode} from '../simulation.ts';
import {complain, message, showsWelcome} from '../store.ts';
import {recheckStorage} from './history.ts';
import {readLink} from './link.ts';
import {openExample, openWork, resumeRun} from './opening.ts';
import {readOwnFile, wasEditedOutside} from './own-file.ts';
import {allWorks, type Work, workOfTab} from './saved.ts';
import {inTurn} from './turns.ts';

export async function start(): Promise<void> {
	const file = await readOwnFile();
	if (await openLink(location.hash)) {
		return;
	}
	const ofTab = workOfTab();
	const work = ofTab ?? allWorks().find(saved => file === null || saved.file === file);
	if (file !== null && (work === undefined || isOutdatedCopy(work, file))) {
		openExample(file);
		return;
	}
	if (work === undefined) {
		showsWelcome.value = true;
		return;
	}
	openWork(() => work);
	void inTurn(recheckStorage);
	if (ofTab !== null) {
		resumeRun();
	}
	if (wasEditedOutside(work, file)) {
		const text =
			'The file has changed on disk, and this design lacks that edit. Open has the file.';
		message.value = {text, isError: true};
	} else if (ofTab === null && file !== null && textOf(work) !== file) {
		const text = 'This is the file with your last changes. Open has it as it is on disk.';
		message.value = {text, isError: false};
	}
}

const textOf = ({versions, at}: Work) => versions[at]?.draft ?? versions[at]?.design;

/** Whether the file has changed, and the page's copy of it never has. */
const isOutdatedCopy = (work: Work, onDisk: string): boolean =>
	wasEditedOutside(work, onDisk) && work.versions.length === 1 && textOf(work) === work.file;

/** Returns whether the fragment holds a design. */
export async function openLink(fragment: string): Promise<boolean> {
	const shared = await readLink(fragment).catch((error: unknown) => {
		complain(`This link is damaged. ${error instanceof Error ? error.message : ''}`);
		return null;
	});
	if (shared === null) {
		return false;
	}
	// Remove the link from the address bar, or it would replace the edited design at the next reload.
	history.replaceState(null, '', location.pathname + location.search);
	setMode('break');
	openExample(shared.design, shared);
	return true;
}
