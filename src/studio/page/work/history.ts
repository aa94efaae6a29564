/** The design that is being worked on: every version of it is a step to undo, and is saved at once. */
import {computed, signal} from '@preact/signals';
import type {TextSource} from '../../play/messages.types.ts';
import {keepInTab, savedWork, store, type Work} from './saved.ts';

/** The number of changes that can be undone. */
const TEXTS_MAX = 100;

export const currentWork = signal<Work | null>(null);
export const draft = computed(() => currentWork.value?.draft ?? null);
/** The browser has refused to store the last change. */
export const isUnsaved = signal(false);

/** The text of the file that `ringproof studio` was given. */
export const ownFile = signal<string | null>(null);

type Opened = {readonly origin: TextSource; readonly design: string; readonly title: string};

/** Records a text that was opened. `example` and `own` begin a new design, `history` is an undo or redo, and any other adds a version. */
export function remember({origin, design, title}: Opened): void {
	const work = currentWork.value;
	if (work === null || origin === 'example' || origin === 'own') {
		const file = design === ownFile.value ? design : null;
		const fresh = {id: newId(), title, texts: [design], at: 0, draft: null, file, savedAtMs: null};
		(origin === 'own' ? save : resume)(fresh);
	} else if (origin !== 'history') {
		const texts =
			work.texts[work.at] === design
				? work.texts.slice(0, work.at + 1)
				: [...work.texts.slice(0, work.at + 1), design].slice(-TEXTS_MAX);
		const typed = work.draft === design ? null : work.draft;
		save({...work, title, texts, at: texts.length - 1, draft: typed});
	} else if (title !== work.title) {
		save({...work, title});
	}
}

export function resume(work: Work): void {
	currentWork.value = work;
	isUnsaved.value = false;
	keepInTab(work);
}

export function setDraft(text: string | null): void {
	const work = currentWork.value;
	if (work !== null) {
		save({...work, draft: text === work.texts[work.at] ? null : text});
	}
}

/** Moves to the version before (-1) or after (1), and returns it. */
export function step(by: -1 | 1): string | undefined {
	const work = currentWork.value;
	const text = work?.texts[work.at + by];
	if (work !== null && text !== undefined) {
		save({...work, at: work.at + by});
	}
	return text;
}

/** Where another tab has changed the same design meanwhile, both are kept. */
function save(work: Work): void {
	const stored = savedWork(work.id);
	const id = stored === null || stored.savedAtMs === work.savedAtMs ? work.id : newId();
	currentWork.value = {...work, id, savedAtMs: Date.now()};
	isUnsaved.value = !store(currentWork.value);
}

const newId = (): string => crypto.getRandomValues(new Uint32Array(2)).join('-');
