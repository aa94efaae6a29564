/** Records a change of the workload at the time that a node stamped on it, which can be long before the engine learns of it. */
import type {Happening, HistoryEvent} from './history.types.ts';

type Change = Extract<Happening, {readonly kind: 'storage' | 'holder' | 'reach'}>;

type Journal = {
	readonly history: () => readonly HistoryEvent[];
	readonly record: (change: Change, atMs: number) => void;
};

/**
 * Histories are read in the order of time. A change that was sorted ahead of the state that it replaces would be lost, and that
 * state would last. So it is never recorded as earlier than the last event about its subject, such as the one that opens a scenario.
 */
export function recordStampedChange(journal: Journal, change: Change, atMs: number): void {
	const subject = subjectOf(change);
	const last = journal
		.history()
		.findLast(event => event.kind === change.kind && subjectOf(event) === subject);
	journal.record(change, Math.max(atMs, last?.atMs ?? 0));
}

function subjectOf(change: Change): string {
	switch (change.kind) {
		case 'storage':
			return `${change.node} ${change.store}`;
		case 'holder':
			return `${change.node} ${change.of}`;
		case 'reach':
			return `${change.node} ${change.service}`;
	}
}
