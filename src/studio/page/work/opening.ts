/** Opens another design, and records what the worker says of each text that it has read. */
import type {Answers} from '../../../model/draft/answers.types.ts';
import type {InputFile} from '../../../operations/import/import.ts';
import {keepRun, recallRun} from './shown-run.ts';
import type {TextSource, WorkerReply} from '../../play/messages.types.ts';
import {listen} from '../channel.ts';
import {zoom} from '../picture/shapes.tsx';
import {setMode, setSimulationPaused} from '../simulation.ts';
import * as store from '../store.ts';
import {chosen} from '../visitor-actions.ts';
import {finishEntry, readTypedText, showVersion} from './editing.ts';
import {
	addVersion,
	begin,
	currentVersion,
	currentWork,
	draft,
	resume,
	setDraft,
	update,
} from './history.ts';
import type {Shared} from './link.ts';
import type {Work} from './saved.ts';
import {answerTo, editInTurn, inTurn, onceAtATime, requestInProgress, tellWorker} from './turns.ts';

/** What is being typed goes into the design that it was meant for. */
function leaveDesign(): void {
	if (
		document.activeElement instanceof HTMLInputElement &&
		document.querySelector('dialog') === null
	) {
		document.activeElement.blur();
	}
	readTypedText();
	store.notice.value = null;
}

/** Opens a design and replays its past. Clicks later than `atMs` are applied when their time comes. */
export function openExample(
	design: string,
	past: Omit<Shared, 'design'> = {clicks: [], atMs: 0},
): void {
	leaveDesign();
	void inTurn(() => openRun('example', {...past, design}));
}

async function openRun(origin: TextSource, shared: Shared): Promise<void> {
	const {design, clicks, atMs, isPaused} = shared;
	keepRun(shared);
	if (isPaused !== undefined) {
		store.pastMs.value = null;
		setSimulationPaused(isPaused);
	}
	await tellWorker({kind: 'open', origin, design, clicks, atMs});
}

/** Returns to the faults that the tab showed before a reload. */
export function resumeRun(): void {
	void inTurn(async () => {
		const shared = draft.value === null ? recallRun(store.opened.value?.design ?? '') : null;
		if (shared !== null) {
			await openRun('history', shared);
		}
	});
}

/** `findWork` is called in turn, so that it sees what earlier edits have saved. */
export function openWork(findWork: () => Work): void {
	leaveDesign();
	void inTurn(async () => {
		resume(findWork());
		forgetView();
		await showVersion({isAnother: true});
		await finishEntry();
	});
}

/** Hands the worker the files that the user dropped, chose or pasted. */
export function sendFilesToWorker(files: readonly InputFile[]): void {
	leaveDesign();
	store.message.value = null;
	void inTurn(() => tellWorker({kind: 'take', files}));
}

/** Creates a design from the answers. Resolves to `null` on success, or else to the reason. */
export async function createCluster(answers: Partial<Answers>): Promise<string | null> {
	readTypedText();
	const {isDone, note} = await onceAtATime(answers, () =>
		editInTurn(() => answerTo({kind: 'init', answers})),
	);
	if (isDone) {
		setMode('build');
	}
	return isDone ? null : note;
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
		case 'edited':
		case 'failed':
		case 'passed':
		case 'renewed':
			break;
	}
}

/** An edit that brings a whole text is a suggestion of the advice. */
function nameRepairInProgress(): string | undefined {
	const request = requestInProgress();
	if (request?.kind === 'edit' && request.edit.kind === 'repair') {
		return request.edit.ids.map(id => id.replace(/:.*/, '').replaceAll('-', ' ')).join(', ');
	}
	return request?.kind === 'open' && request.origin === 'edit' ? 'suggestion' : undefined;
}

function hearOpened({
	origin,
	design,
	network: {title},
}: WorkerReply & {readonly kind: 'opened'}): void {
	if (origin === 'example' || origin === 'own') {
		begin({design, draft: null}, {title, isExample: origin === 'example'});
		forgetView();
	} else if (origin !== 'history' || currentVersion.value?.design === null) {
		addVersion(design, title, nameRepairInProgress());
	} else if (title !== currentWork.value?.title) {
		update({title});
	}
	followRename();
	if (origin !== 'edit' && origin !== 'typed') {
		leaveWelcome();
	}
	store.isForecastOld.value = true;
	store.problems.value = [];
	if (origin !== 'example') {
		store.notice.value = null;
	}
}

/** A design with a mistake goes to the editor, where it can be fixed. It has no picture until then. */
function hearProblems({origin, design, problems}: WorkerReply & {readonly kind: 'refused'}): void {
	if (origin === 'edit') {
		store.complain(`This cannot be applied. ${problems.map(({message}) => message).join(' ')}`);
		return;
	}
	store.problems.value = problems;
	if (origin === 'typed') {
		return;
	}
	if (origin !== 'history') {
		const [, title = 'A design with a mistake'] =
			/^title: *["']?(.+?)["']?\s*$/m.exec(design) ?? [];
		begin({design: null, draft: design}, {title, isExample: origin === 'example'});
	} else if (draft.value === null) {
		// The saved design is no longer valid.
		setDraft(design);
	}
	store.opened.value = null;
	store.isForecastOld.value = true;
	store.tab.value = 'yaml';
	forgetView();
	leaveWelcome();
}

function forgetView(): void {
	chosen.value = null;
	zoom.value = 1;
	store.latestForecast.value = null;
}

/** Keeps a renamed part selected. */
function followRename(): void {
	const request = requestInProgress();
	const made = request?.kind === 'edit' ? request.edit : null;
	const thing = chosen.value;
	const what = thing?.kind === 'cable' ? 'cable' : 'device';
	if (made?.kind === 'rename' && made.what === what && made.from === thing?.id) {
		chosen.value = {...thing, id: made.to, firstId: thing.firstId ?? thing.id};
	}
}

export function leaveWelcome(): void {
	if (store.showsWelcome.value) {
		store.showsWelcome.value = false;
		scrollTo({top: 0});
	}
}
