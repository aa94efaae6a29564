/** The run that the page shows, as a link holds it. The tab keeps the same across a reload. */
import {lab} from '../live.ts';
import {allClicks, isBusy, isPaused, isReplay, nowMs, opened, sent, shownMs} from '../store.ts';
import {type Shared, sharedOf} from './link.ts';
import {keep, recall} from './saved.ts';

export function shownRun(design: string): Shared {
	// The latest clicks count even if the worker has not answered them yet.
	const unanswered = sent.peek().map(step => ({atMs: nowMs.peek(), step}));
	return {
		design,
		clicks: [...allClicks.peek(), ...unanswered],
		atMs: shownMs.peek(),
		isPaused: isPaused.peek(),
	};
}

/** Keeps a run that is about to be opened, since a reload may come before it has been replayed. */
export const keepRun = (shared: Shared): void => keep('run', JSON.stringify(shared));

export function keepShownRun(): void {
	const design = opened.peek()?.design;
	if (design !== undefined && !isBusy.peek() && !isReplay.peek() && lab.peek() === 'off') {
		keepRun(shownRun(design));
	}
}

/** Returns the run that this tab showed before a reload, if it had faults and was of this design. */
export function recallRun(design: string): Shared | null {
	try {
		const shared = sharedOf(JSON.parse(recall('run') ?? ''));
		return shared.design === design && shared.clicks.length > 0 ? shared : null;
	} catch {
		return null;
	}
}
