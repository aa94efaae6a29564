/** Everything that another cluster can be opened from: the gallery, an incident, files of one's own. */
import {readText} from '../../core/input.ts';
import {isTableName} from '../../operations/import/guest-list/table-name.ts';
import {formatErrorForPage, NOT_LOADED} from '../play/error-text.ts';
import type {IncidentFile, Incident} from '../play/incident.ts';
import {firstDesign, gallery} from './examples.ts';
import {setMode, setSimulationPaused} from './simulation.ts';
import {chooseGuestFile, complain, notice, showsNewCluster} from './store.ts';
import {openExample, sendFilesToWorker} from './work/opening.ts';
import {openLink} from './work/start.ts';

/** The largest file that is opened. A node's report has only a few hundred kilobytes. */
const FILE_BYTES_MAX = 5_000_000;
const FILES_MAX = 64;

/** Resolves to `null` if the example could not be loaded. */
export async function exampleText(name: string): Promise<string | null> {
	return name === gallery[0]?.name
		? firstDesign
		: fetched(`designs/${encodeURIComponent(name)}.yaml`);
}

export async function openFromGallery(name: string): Promise<void> {
	const text = await exampleText(name);
	if (text !== null) {
		openExample(text);
	}
}

/** Plays a pair of nodes that lose each other, after a look at the healthy cluster. */
export async function playSplitBrain(): Promise<void> {
	const text = await exampleText('split-brain');
	if (text !== null) {
		const step = {
			fault: 'partition',
			target: ['node:db1', 'node:db2'],
			by: 'firewall',
			id: 'split',
		};
		openExample(text, {clicks: [{atMs: 20_000, step}], atMs: 0, isPaused: false});
		setMode('break');
	}
}

export async function playIncident(incident: Incident): Promise<void> {
	const text = await fetched(`incidents/${encodeURIComponent(incident.id)}.json`);
	if (text !== null) {
		const {design, clicks} = JSON.parse(text) as IncidentFile;
		openExample(design, {clicks, atMs: 0});
		setMode('break');
		setSimulationPaused(false);
		notice.value = {kind: 'incident', incident};
		scrollTo({top: 0});
	}
}

async function fetched(path: string): Promise<string | null> {
	const answer = await fetch(path).catch(() => null);
	if (answer?.ok === true) {
		return answer.text();
	}
	complain(NOT_LOADED);
	return null;
}

export async function openFiles(files: Iterable<File>): Promise<void> {
	const all = [...files];
	const [first] = all;
	if (first !== undefined && all.length === 1 && isTableName(first.name)) {
		chooseGuestFile(first);
		showsNewCluster.value = true;
		return;
	}
	if (all.length > FILES_MAX) {
		complain(`These are ${all.length} files, and at most ${FILES_MAX} are opened at once.`);
		return;
	}
	const large = all.find(({size}) => size > FILE_BYTES_MAX);
	if (large !== undefined) {
		complain(`${large.name} is larger than any design or report.`);
		return;
	}
	await Promise.all(all.map(readFile)).then(sendFilesToWorker, (error: unknown) =>
		complain(formatErrorForPage(error)),
	);
}

async function readFile(file: File): Promise<{readonly name: string; readonly text: string}> {
	return {name: file.name, text: readText(new Uint8Array(await file.arrayBuffer()), file.name)};
}

/** Accepts designs and reports that are dropped anywhere on the page. They, and links, can also be pasted outside text fields. */
export function takeWhatIsDropped(): void {
	addEventListener('dragover', event => event.preventDefault());
	const drop = (event: DragEvent): void => {
		const {files = []} = event.dataTransfer ?? {};
		if (files.length > 0) {
			// The editor would also write the file into the open design.
			event.stopPropagation();
			void openFiles(files);
		}
		if (files.length > 0 || !isWriting(event.target)) {
			event.preventDefault();
		}
	};
	addEventListener('drop', drop, {capture: true});
	addEventListener('paste', event => {
		const text = event.clipboardData?.getData('text') ?? '';
		const [fragment] = /#cluster=[\w-]+$/.exec(text.trim()) ?? [];
		// Behind any other dialog, the design would change unseen.
		if (
			isWriting(event.target) ||
			document.querySelector('dialog:not([aria-label="Open"])') !== null
		) {
			return;
		}
		if (fragment !== undefined) {
			void openLink(fragment);
		} else if (text.includes('\n')) {
			sendFilesToWorker([{name: 'pasted', text}]);
		}
	});
}

/** Whether an event's target is a form field or the editor. The editor has a shadow root, so its events name the host element. */
export function isWriting(target: EventTarget | null): boolean {
	return target instanceof Element && target.closest('input, select, textarea, .editor') !== null;
}
