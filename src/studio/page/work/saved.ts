/** Designs in the browser's storage. Each tab also keeps the one that it shows, so that a reload returns to it. */
import type {Signal} from '@preact/signals';

/** A design with its undo history. */
export type Work = {
	readonly id: string;
	readonly title: string;
	/** Valid designs, the oldest first; `at` is the one that is shown. */
	readonly texts: readonly string[];
	readonly at: number;
	/** What is typed in the YAML editor and is no valid design yet. */
	readonly draft: string | null;
	/** The file that `ringproof studio` was given, as it was. */
	readonly file: string | null;
	/** When it was last saved, or `null` for an example that nobody has changed. */
	readonly savedAtMs: number | null;
};

const PREFIX = 'ringproof.design.';
const TAB_KEY = `ringproof.tab.${location.pathname}`;
/** The size limit of one design's history. Browsers give a site about five million characters. */
const CHARACTERS_MAX = 500_000;

/** Saves a design, and returns whether the browser accepted it. */
export function store(work: Work): boolean {
	keepInTab(work);
	return write(work, json => localStorage.setItem(PREFIX + work.id, json));
}

export function keepInTab(work: Work): void {
	write(work, json => sessionStorage.setItem(TAB_KEY, json));
}

/** Writes a design. If the storage is short of room, the undo history is cut. */
function write(work: Work, put: (json: string) => void): boolean {
	return [CHARACTERS_MAX, 0].some(limit =>
		attempt(() => {
			put(JSON.stringify(trimHistory(work, limit)));
			return true;
		}, false),
	);
}

/** Cuts the undo history to a size limit. The versions furthest from the shown one go first. */
function trimHistory(work: Work, limit: number): Work {
	const texts = [...work.texts];
	let {at} = work;
	while (texts.length > 1 && texts.reduce((sum, {length}) => sum + length, 0) > limit) {
		if (at >= texts.length / 2) {
			texts.shift();
			at -= 1;
		} else {
			texts.pop();
		}
	}
	return {...work, texts, at};
}

export const workOfTab = (): Work | null => read(() => sessionStorage.getItem(TAB_KEY));

export const savedWork = (id: string): Work | null => read(() => localStorage.getItem(PREFIX + id));

/** Returns the saved designs, the newest first. */
export function savedWorks(): readonly Work[] {
	return attempt(() => Object.keys(localStorage), [])
		.filter(key => key.startsWith(PREFIX))
		.flatMap(key => savedWork(key.slice(PREFIX.length)) ?? [])
		.sort((a, b) => (b.savedAtMs ?? 0) - (a.savedAtMs ?? 0));
}

export function forget(id: string): void {
	attempt(() => localStorage.removeItem(PREFIX + id), undefined);
}

function read(get: () => string | null): Work | null {
	return attempt(() => {
		const work = JSON.parse(get() ?? '') as Work;
		return typeof work.texts[work.at] === 'string' && typeof work.title === 'string' ? work : null;
	}, null);
}

/** Storage may be switched off, full, or hold something else. */
function attempt<Value>(action: () => Value, otherwise: Value): Value {
	try {
		return action();
	} catch {
		return otherwise;
	}
}

/** A reload leaves the tab in the mode that it was in. */
export function keepMode(mode: Signal<'break' | 'build'>): void {
	const key = `${TAB_KEY}.mode`;
	mode.value = attempt(() => sessionStorage.getItem(key), null) === 'build' ? 'build' : 'break';
	mode.subscribe(value => attempt(() => sessionStorage.setItem(key, value), undefined));
}
