/** Finds the single changes to a design that would have prevented an outage. Each change is made, and the failure is simulated again. */
import {NOTICEABLE_MS} from '../../operations/explain/timeline/absences.ts';
import type {PreventingChange} from '../../operations/explain/explanation.types.ts';
import {runTimeline} from '../../engines/interface/timeline.ts';
import type {Network} from '../../model/network/network.types.ts';
import {changeDesign, proposalsFor} from '../design/changed-design.ts';
import {type SuspectFailure, runFailure} from './try-failures.ts';
import type {Design} from '../design/design.ts';
import {memoize} from '../../core/memoize.ts';

/** A change prevents the outage if it leaves at most this share of the nodes' time without quorum. */
const LEFT_MAX = 0.1;
const SHOWN_MAX = 3;

/** Caches the changes by the failure's title, since several outages of one cluster may have the same cause. */
const preventionsIn = memoize<Network, Map<string, readonly PreventingChange[]>>(() => new Map());

export async function findPreventingChanges(
	design: Design,
	failure: SuspectFailure,
	signal: AbortSignal | undefined,
): Promise<readonly PreventingChange[]> {
	const known = preventionsIn(design.network);
	const changes = known.get(failure.title) ?? (await tryEachChange(design, failure, signal));
	known.set(failure.title, changes);
	return changes;
}

async function tryEachChange(
	design: Design,
	failure: SuspectFailure,
	signal: AbortSignal | undefined,
): Promise<readonly PreventingChange[]> {
	const lostMs = await timeWithoutQuorumMs(design.network, failure);
	const preventing: PreventingChange[] = [];
	for (const {id, title, costs} of lostMs === 0 ? [] : proposalsFor(design.text, design.network)) {
		signal?.throwIfAborted();
		const changed = changeDesign(design, [id]);
		if (
			changed !== null &&
			(await timeWithoutQuorumMs(changed.network, failure)) <= lostMs * LEFT_MAX
		) {
			preventing.push({id, title, costs});
		}
	}
	return preventing.slice(0, SHOWN_MAX);
}

/** Adds up how long running nodes were without quorum. A node that is down itself does not count, since no change could prevent that. */
async function timeWithoutQuorumMs(network: Network, failure: SuspectFailure): Promise<number> {
	const run = await runFailure(network, failure, 1);
	const begin = run.events.find(({kind}) => kind === 'fault')?.atMs ?? 0;
	return runTimeline(network, run)
		.nodes.flatMap(({spans}) => spans)
		.filter(({state, quorum, toMs}) => state === 'running' && quorum !== 'yes' && toMs > begin)
		.map(({fromMs, toMs}) => toMs - fromMs)
		.filter(lostMs => lostMs >= NOTICEABLE_MS)
		.reduce((sum, lostMs) => sum + lostMs, 0);
}
