/** Every way in which the design changes: opened, edited by a control, typed, undone. */

import type {Answers} from '../../../model/draft/answers.types.ts';
import type {InputFile} from '../../../operations/import/import.ts';
import {formatErrorForPage} from '../../play/error-text.ts';
import type {StudioEdit} from '../../edit/edit.types.ts';
import type {TextSource, WorkerReply, Request} from '../../play/messages.types.ts';
import {sendToWorker, listen} from '../channel.ts';
import {firstDesign} from '../examples.ts';
import {chosen} from '../visitor-actions.ts';
import {zoom} from '../picture/shapes.tsx';
import {leaveLab, setMode, setSimulationPaused} from '../simulation.ts';
import * as store from '../store.ts';
import {currentWork, draft, remember, resume, setDraft, step} from './history.ts';
import type {Shared} from './link.ts';
import type {Work} from './saved.ts';

/** The delay between the last keystroke and parsing the text. */
const TYPING_MS = 400;

type Past = Omit<Shared, 'design'>;

/** Opens a design and replays its past. Clicks later than `atMs` are applied when their time comes. */
export function openDesignInWorker(
	design: string,
	origin: TextSource,
	past: Past = {clicks: [], atMs: 0},
): void {
	leaveLab();
	store.notice.value = null;
	sendToWorker({kind: 'open', origin, design, clicks: past.clicks, atMs: past.atMs});
}

export function openWork(work: Work): void {
	resume(work);
	store.problems.value = [];
	openDesignInWorker(work.texts[work.at] ?? '', 'history');
	if (work.draft !== null) {
		store.tab.value = 'yaml';
		openDesignInWorker(work.draft, 'typed');
	}
}

/** Hands the worker the files that the user dropped, chose or pasted. */
export function sendFilesToWorker(files: readonly InputFile[]): void {
	leaveLab();
	store.message.value = null;
	sendToWorker({kind: 'take', files});
}

/** Creates a design from the answers. Resolves to `null` on success, or else to the reason. */
export async function createCluster(answers: Partial<Answers>): Promise<string | null> {
	const {isDone, note} = await inTurn(() => answerTo({kind: 'init', answers}));
	if (isDone) {
		setMode('build');
	}
	return isDone ? null : note;
}

/** The refusal of any change while there is a draft, which is typed YAML that is not valid yet. The change would be lost when it becomes valid. */
export const DRAFT_IN_THE_WAY = 'The YAML has a mistake. Fix or discard it first, under YAML.';

/** Replaces the whole text of the open design. */
export function applyText(text: string): void {
	if (draft.value === null) {
		openDesignInWorker(text, 'edit');
	} else {
		store.complain(DRAFT_IN_THE_WAY);
	}
}

/** Resolves to whether the edit was made. If it was not, the page says why. */
export async function edit(wanted: StudioEdit): Promise<boolean> {
	const refusal = await tryEdit(() => wanted);
	if (refusal !== null) {
		store.complain(refusal);
	}
	return refusal === null;
}

/**
 * Resolves to `null`, or to why the edit was refused. `makeEdit` is called when its turn has come,
 * so that it sees the design that earlier edits have left. It may throw to refuse.
 */
export function tryEdit(makeEdit: () => StudioEdit): Promise<string | null> {
	return inTurn(async () => {
		if (draft.value !== null) {
			return DRAFT_IN_THE_WAY;
		}
		const {isDone, note} = await answerTo({kind: 'edit', edit: makeEdit()});
		store.message.value = isDone && note !== '' ? {text: note, isError: false} : null;
		return isDone ? null : note;
	}).catch(formatErrorForPage);
}

/** `note` is the refusal as text, or what the replies show as HTML. */
export type PingAnswer = Pick<Edited, 'isDone' | 'note'>;

export function submitPing(ping: (Asked & {readonly kind: 'ping'})['ping']): Promise<PingAnswer> {
	return inTurn<PingAnswer>(() =>
		draft.value === null ? answerTo({kind: 'ping', ping}) : {isDone: false, note: DRAFT_IN_THE_WAY},
	);
}

let queue: Promise<unknown> = Promise.resolve();

/** Runs the action when all earlier edits are made and drawn: a click on a button also ends the typing in a field. */
export function inTurn<Outcome>(action: () => Outcome | Promise<Outcome>): Promise<Outcome> {
	store.editsWaiting.value += 1;
	const turn = queue.then(action).finally(() => {
		store.editsWaiting.value -= 1;
	});
	const drawn = (): Promise<void> => new Promise(resolve => void setTimeout(resolve));
	queue = turn.then(drawn, drawn);
	return turn;
}

type Asked = Request & {readonly kind: 'init' | 'edit' | 'ping'};
type Edited = WorkerReply & {readonly kind: 'edited'};

let asked: {readonly request: Asked; readonly resolve: (reply: Edited) => void} | null = null;

function answerTo(request: Asked): Promise<Edited> {
	leaveLab();
	sendToWorker(request);
	return new Promise(resolve => {
		asked = {request, resolve};
	});
}

/** Keeps a renamed part selected. */
function followRename(): void {
	const made = asked?.request.kind === 'edit' ? asked.request.edit : null;
	const thing = chosen.value;
	const what = thing?.kind === 'cable' ? 'cable' : 'device';
	if (made?.kind === 'rename' && made.what === what && made.from === thing?.id) {
		chosen.value = {...thing, id: made.to, firstId: thing.firstId ?? thing.id};
	}
}

let typing: ReturnType<typeof setTimeout> | undefined;

/** Stores the editor's text and applies it after a pause. `null` discards what was typed. */
export function typeText(text: string | null): void {
	setDraft(text);
	clearTimeout(typing);
	const id = currentWork.value?.id;
	if (draft.value === null) {
		store.problems.value = [];
	}
	if (text !== null) {
		typing = setTimeout(() => {
			if (currentWork.value?.id === id && text !== store.opened.value?.design) {
				openDesignInWorker(text, 'typed');
			}
		}, TYPING_MS);
	}
}

export function canStep(by: -1 | 1): boolean {
	const {texts = [], at = 0} = currentWork.value ?? {};
	const isIdle = store.editsWaiting.value === 0;
	return isIdle && (draft.value === null ? texts[at + by] !== undefined : by === -1);
}

/** Undo (-1) or redo (1). */
export function stepThroughTexts(by: -1 | 1): void {
	if (!canStep(by)) {
		return;
	}
	store.message.value = null;
	if (draft.value === null) {
		openDesignInWorker(step(by) ?? '', 'history');
	} else {
		typeText(null);
	}
}

listen(hear);

function hear(reply: WorkerReply): void {
	switch (reply.kind) {
		case 'opened':
			hearOpened(reply);
			break;
		case 'forecast':
			store.latestForecast.value = reply;
			store.isForecastOld.value = false;
			break;
		case 'edited':
			asked?.resolve(reply);
			asked = null;
			break;
		case 'assumed':
			store.notice.value = reply;
			break;
		case 'explained':
			store.notice.value = reply;
			store.isReplay.value = true;
			setMode('break');
			setSimulationPaused(false);
			break;
		case 'refused':
			hearProblems(reply);
			break;
		case 'clicked':
		case 'failed':
		case 'passed':
		case 'renewed':
			break;
	}
}

function hearOpened({origin, design, network}: WorkerReply & {readonly kind: 'opened'}): void {
	const isAnother = origin === 'example' || origin === 'own';
	remember({origin, design, title: network.title});
	followRename();
	leaveWelcome();
	store.isForecastOld.value = true;
	store.problems.value = [];
	if (isAnother) {
		chosen.value = null;
		zoom.value = 1;
		store.latestForecast.value = null;
	}
	if (origin !== 'example') {
		store.notice.value = null;
	}
}

function hearProblems({origin, design, problems}: WorkerReply & {readonly kind: 'refused'}): void {
	const messages = problems.map(({message}) => message).join(' ');
	if (origin === 'typed') {
		store.problems.value = draft.value === null ? [] : problems;
	} else if (origin === 'own' && draft.value === null) {
		// A dropped design with a mistake goes to the editor, where it can be fixed.
		showInEditor(design);
		store.problems.value = problems;
	} else {
		store.complain(`This design cannot be opened. ${messages}`);
		if (store.opened.value === null || origin === 'history') {
			openDesignInWorker(firstDesign, 'example');
		}
	}
}

function showInEditor(text: string): void {
	const isFirst = currentWork.value === null;
	if (isFirst) {
		// The editor needs a valid design for the picture beside it, and the start page has opened none.
		remember({origin: 'example', design: firstDesign, title: ''});
	}
	setDraft(text);
	if (isFirst && currentWork.value !== null) {
		openWork(currentWork.value);
	}
	store.tab.value = 'yaml';
	leaveWelcome();
}

export function leaveWelcome(): void {
	if (store.showsWelcome.value) {
		store.showsWelcome.value = false;
		scrollTo({top: 0});
	}
}
