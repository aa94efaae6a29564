/** A risk that a check finds is accepted as `check:ID`. What blocks cannot be accepted, and neither can a risk to data. */
import type {CheckResult} from '../result.types.ts';
import {type FindingDraft, DRAFT_DEFAULTS} from './draft.ts';
import type {FindingId} from './schema.ts';
import {findById} from '../../../core/named-items.ts';

const PREFIX = 'check:';

/** Returns a check's key under `requirements.accept`. */
export const entryOfCheck = (id: FindingId): string => PREFIX + id;

/** `check` is the one that has the finding's id. */
export const isAcceptableCheck = (draft: FindingDraft, check: CheckResult | undefined): boolean =>
	draft.state === 'to-decide' &&
	draft.failures.length === 0 &&
	check !== undefined &&
	check.category !== 'split-brain' &&
	(check.status === 'fail' || isOpenUnderLoad(check));

/** What a full link does to corosync rests on buffers and bursts that nobody can measure before the purchase, so the owner may take that risk. */
const isOpenUnderLoad = ({id, status}: CheckResult): boolean =>
	id === 'ring-under-load' && status === 'unknown';

export function withAcceptedChecks(
	drafts: readonly FindingDraft[],
	results: readonly CheckResult[],
	accepted: Readonly<Record<string, string>>,
): readonly FindingDraft[] {
	const judged = drafts.map((draft): FindingDraft => {
		const check = findById(results, draft.id);
		if (!isAcceptableCheck(draft, check)) {
			return draft;
		}
		const entry = entryOfCheck(draft.id);
		const {
			acceptance = `To accept it, give \`${entry}\` a reason under \`requirements.accept\`.`,
			...rest
		} = draft;
		const {unanswered: _, ...decided} = rest;
		return Object.hasOwn(accepted, entry)
			? {...decided, state: 'accepted', accepted: {by: 'design', because: accepted[entry] ?? null}}
			: {...rest, acceptance};
	});
	const unknownEntries = Object.keys(accepted).filter(
		entry => entry.startsWith(PREFIX) && results.every(({id}) => entryOfCheck(id) !== entry),
	);
	return [...judged, ...unknownEntries.map(noteOnUnknownEntry)];
}

const noteOnUnknownEntry = (entry: string): FindingDraft => ({
	...DRAFT_DEFAULTS,
	id: `accept:${entry}`,
	state: 'note',
	title: 'An accepted check does not exist',
	text: `\`${entry}\` under \`requirements.accept\` names no check, so it accepts nothing.`,
});
