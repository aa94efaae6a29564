/** Says what did not come up, where that kept the failures from being tested. */
import {difference} from 'es-toolkit/array';
import {listed} from '../../../core/text.ts';
import {partsNotUp} from '../../../engines/interface/parts-not-up.ts';
import type {ScenarioRun} from '../../../engines/interface/run.types.ts';
import {sharedStoresOf} from '../../../engines/interface/workload-state.ts';
import type {CheckInput} from '../../checks/check.types.ts';
import {type FindingDraft, QUESTION_DEFAULTS} from './draft.ts';

export type NotUp = Pick<FindingDraft, 'id' | 'title' | 'text' | 'remedy'>;

/** Returns `null` if a single failure was tested, or if storage, addresses and leases came up. */
export function findFailedStart({network, runs}: CheckInput) {
	const stuck = runs.find(isStuck);
	if (stuck === undefined || runs.some(hasTestedSingleFailure)) {
		return null;
	}
	const parts = partsNotUp(network, stuck.events);
	return parts.length === 0 ? null : {run: stuck.id, parts};
}

export function whatDidNotComeUp(input: CheckInput): NotUp | null {
	const start = findFailedStart(input);
	return start === null
		? null
		: {
				id: 'not-up',
				title: 'The failures could not be tested',
				text: `The failures could not be tested, because ${listed(start.parts)} did not come up completely.`,
				remedy: `Read the history of the scenario ${start.run} in the report, and fix what it waited for.`,
			};
}

/**
 * The finding for a live lab that ran no fault, because something came up only in the simulator. The simulated runs then answer every check, and
 * without this finding the design would seem to have passed in the lab.
 */
export function deadLabDrafts({network, runs}: CheckInput): readonly FindingDraft[] {
	const measured = runs.filter(({evidence}) => evidence === 'measured');
	const stuck = measured.find(isStuck);
	const others = difference(runs, measured);
	if (stuck === undefined || measured.some(hasRunAFault) || !others.some(hasTestedSingleFailure)) {
		return [];
	}
	// A lab never reports on storage that it cannot run. It always runs Ceph, which is silent until a monitor has started.
	const leftOut = sharedStoresOf(network)
		.map(({store}) => store)
		.filter(store => store !== 'ceph')
		.filter(
			store => !stuck.events.some(event => event.kind === 'storage' && event.store === store),
		);
	const parts = partsNotUp(network, stuck.events, leftOut);
	const what = parts.length === 0 ? 'the cluster' : listed(parts);
	return [
		{
			...QUESTION_DEFAULTS,
			id: 'not-up',
			state: 'blocks',
			evidence: 'measured',
			title: 'The live lab ran no fault',
			text: `The two engines disagree: ${what} came up in the simulator, but not in the live lab. So the lab ran no fault.`,
			remedy: `Run it again on a quiet host. If that fails too, read the logs of the scenario ${stuck.id}, and report them with the design.`,
		},
	];
}

/** Whether a run ended before its first fault, because a wait timed out. */
const isStuck = ({status, events}: ScenarioRun): boolean =>
	status === 'failed' &&
	events.every(({kind}) => kind !== 'fault') &&
	events.some(event => event.kind === 'waited' && event.outcome === 'limit');

const hasTestedSingleFailure = ({status, tags}: ScenarioRun): boolean =>
	status === 'completed' && tags.includes('single-failure');

const hasRunAFault = (run: ScenarioRun): boolean =>
	hasTestedSingleFailure(run) || (run.status === 'completed' && run.tags.includes('partition'));
