/** The guests that ran twice in the runs. */
import type {CheckInput, CheckOutcome} from '../check.types.ts';
import {clip, lengthOf} from '../../../engines/interface/spans.ts';
import {describeSplitLength} from '../../../engines/readings/split-words.ts';
import {evidenceOf, failed} from '../_outcome.ts';
import {guestNamed} from '../../../model/network/queries/moved-guests.ts';
import {joined} from '../../../core/text.ts';
import {listDivergedStores, readSplitBrains} from '../../../outcome/history/lasting-harm.ts';
import {maxBy, uniq} from 'es-toolkit/array';
import {nameTests, roundedMs} from '../_words.ts';
import {runTimeline} from '../../../engines/interface/timeline.ts';
import {spanOf} from '../../../outcome/disruptions.ts';

/** Fails a check if a guest ran on several servers in one of these runs. `by` says what is followed: the running guest, or its sanlock lease. */
export function judgeGuestOverlaps(
	{network, runs}: CheckInput,
	by: 'service' | 'lease',
	remedy: string,
): CheckOutcome | null {
	const overlaps = runs.flatMap(run =>
		readSplitBrains(network, run).flatMap(({ids, cause, ...times}) =>
			cause.kind === 'runs-twice' && cause.heldAs === by
				? clip([spanOf(times)], runTimeline(network, run)).map(span => ({
						run,
						name: ids[0] ?? '',
						nodes: cause.holders ?? [],
						span,
					}))
				: [],
		),
	);
	const longest = maxBy(overlaps, ({span}) => lengthOf(span));
	if (longest === undefined) {
		return null;
	}
	const {run, name, nodes, span} = longest;
	const {storage = 'none'} = guestNamed(network, name) ?? {};
	const sharesDisk = storage !== 'local' && !listDivergedStores(network, run).includes(storage);
	const harm = sharesDisk
		? ', both writing to the same disk'
		: ', each writing to its own copy of the disk';
	const reason =
		`In ${nameTests([run])}, ${name} ran on ${joined(nodes)} at the same time ${describeSplitLength(network, run, span)}` +
		`${storage === 'none' ? '' : harm}.`;
	const shown = uniq(overlaps.map(overlap => overlap.run));
	return failed(
		{reason, remedy},
		{
			twice: overlaps.length,
			longestMs: roundedMs(lengthOf(span)),
			scenarios: shown.map(({id}) => id).join(', '),
		},
		evidenceOf(shown),
	);
}
