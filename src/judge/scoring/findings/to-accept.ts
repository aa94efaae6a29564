/** Gives each risk the entries under `requirements` that settle it without a repair. */
import type {Network} from '../../../model/network/network.types.ts';
import {beyondPlatformText} from '../../../model/network/platform-limit.ts';
import {suggestRttLine} from '../../checks/latency/_missed-limit.ts';
import {highEndMs} from '../../checks/latency/_ranges.ts';
import type {Result} from '../result.types.ts';
import {entryOfCheck, isAcceptableCheck} from './accepted-checks.ts';
import type {FindingDraft} from './draft.ts';
import type {Finding} from './schema.ts';
import {acceptableIds} from '../../../outcome/words/remedies.ts';
import {findById} from '../../../core/named-items.ts';

type Judged = Pick<Result, 'checks' | 'consequences' | 'latency'>;

export const withEntriesToAccept = (
	drafts: readonly FindingDraft[],
	network: Network,
	judged: Judged,
): readonly FindingDraft[] =>
	drafts.map(draft => {
		const toAccept = draft.state === 'to-decide' ? findEntries(draft, network, judged) : {};
		return Object.keys(toAccept).length === 0 ? draft : {...draft, toAccept};
	});

const OF_IDLE_ROUND_TRIPS: readonly Finding['id'][] = ['misses-2ms', 'gap:latency', 'ring-latency'];

function findEntries(
	draft: FindingDraft,
	network: Network,
	{checks, consequences, latency}: Judged,
): NonNullable<Finding['toAccept']> {
	const check = findById(checks, draft.id);
	if (isAcceptableCheck(draft, check)) {
		return {accept: [entryOfCheck(draft.id)]};
	}
	if (OF_IDLE_ROUND_TRIPS.includes(draft.id)) {
		const highMs = latency === undefined ? Infinity : highEndMs(latency);
		const isSound = highMs < Infinity && beyondPlatformText(network, highMs) === null;
		return isSound ? {lines: [suggestRttLine(network, highMs)]} : {};
	}
	const failures = new Set(draft.unanswered === true ? [] : draft.failures);
	const rows = consequences.filter(({id}) => failures.has(id));
	const accept = acceptableIds(network, rows);
	return {
		...(accept.length > 0 && {accept}),
		...(rows.some(row => row.class === 'cold-start') && {survive: {'cold-start': 'accept'}}),
	};
}
