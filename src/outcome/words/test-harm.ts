/** Words for the harm in a test's run. */
import {runTimeline, type Span} from '../../engines/interface/timeline.ts';
import {oneOrMany} from '../../core/text.ts';
import type {ScenarioRun} from '../../engines/interface/run.types.ts';
import {lastsTo, lengthOf} from '../../engines/interface/spans.ts';
import {assumedWords, whoseUsers, someUsers} from '../../engines/readings/reach.ts';
import {isRecoveryCutShort} from '../../engines/readings/recovery.ts';
import type {Network} from '../../model/network/network.types.ts';
import type {Disruption} from '../outcome.types.ts';
import {describeState, nameSubjects} from './disruption.ts';
import {STATE_WORDS} from './state-words.ts';
import {lengthText} from '../../engines/readings/words.ts';
import {actedSpanOf} from '../history/downtimes.ts';
import {idsOf, isLasting} from '../disruptions.ts';

export const forLength = (spans: readonly Span[]): string =>
	`for ${lengthText(spans.map(span => ({longestMs: lengthOf(span)})))}`;

/** Until when something lasted that had not ended with a run's steps. */
export type Ending = 'steps-end' | 'repair' | 'beyond-repair';

export const ENDING_WORDS: Readonly<Record<Ending, string>> = {
	'steps-end': 'when the steps ended',
	repair: 'until the repair',
	'beyond-repair': 'even after the repair',
};

/** If the lab did not wait for the recovery, it has not shown that anything outlasts the repair. */
export function endingOf(network: Network, run: ScenarioRun, outlastsRepair: boolean): Ending {
	const ending = run.endedEarly === true ? 'steps-end' : 'repair';
	return outlastsRepair && !isRecoveryCutShort(network, run) ? 'beyond-repair' : ending;
}

/** Says what ended an outage, or returns `null` if it ended by itself. */
export function describeEnding(
	network: Network,
	run: ScenarioRun,
	entry: Disruption,
): string | null {
	const {repairMs, toMs} = runTimeline(network, run);
	const outlastsRepair = isLasting(entry) && toMs > repairMs;
	return outlastsRepair || lastsTo(actedSpanOf(network, entry), repairMs)
		? ENDING_WORDS[endingOf(network, run, outlastsRepair)]
		: null;
}

/** Such as `pve1 was reset by watchdog`. It is empty without entries. `state` replaces the words for that of the first. */
export function describeOutages(
	network: Network,
	entries: readonly Disruption[],
	state?: string,
): string {
	const [entry] = entries;
	const names = idsOf(entries);
	return entry === undefined
		? ''
		: `${nameSubjects(network, entry.subject, names)} ${oneOrMany(names, 'was', 'were')} ${state ?? describeState(network, entry)}`;
}

export function describeCutOffs(
	network: Network,
	entries: readonly Disruption[],
	when: string,
): string {
	const users = whoseUsers(
		entries.flatMap(({ids, cause}) => ids.map(name => someUsers(network, name, cause))),
	);
	const state = STATE_WORDS.unreachable + (users === null ? '' : ` to ${users}`);
	return `${describeOutages(network, entries, state)} ${when}${assumedWords(network, idsOf(entries))}`;
}
