/** Says what did not come up, where that kept the failures from being tested. */
import {difference} from 'es-toolkit/array';
import {listed} from '../../../core/text.ts';
import {partsNotUp} from '../../../engines/interface/parts-not-up.ts';
import type {ScenarioRun} from '../../../engines/interface/run.types.ts';
import {sharedStoresOf} from '../../../engines/interface/workload-state.ts';
import type {CheckInput} from '../../checks/check.types.ts';
import {type Flaw, question} from '../findings/flaw.ts';
import type {Rule} from './rule.types.ts';

/** Returns `null` if a single failure was tested, or if storage, addresses and leases came up. */
export function findFailedStart({network, runs}: CheckInput) {
	const stuck = runs.find(isStuck);
	if (stuck === undefined || runs.some(hasTestedSingleFailure)) {
		return null;
	}
	const parts = partsNotUp(network, stuck.events);
	return parts.length === 0 ? null : {run: stuck.id, parts};
}

export function describeFailedStart(
	input: CheckInput,
): Pick<Flaw, 'id' | 'title' | 'reason' | 'remedy'> | null {
	const start = findFailedStart(input);
	return start === null
		? null
		: {
				id: 'not-up',
				title: 'The failures could not be tested',
				reason: `The failures could not be tested, because ${listed(start.parts)} did not come up completely.`,
				remedy: `Read the history of the scenario ${start.run} in the report, and fix what it waited for.`,
			};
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

export const labCameUp: Rule = {
	id: 'not-up',
	titles: {pass: 'What comes up in the simulator also does so in the live lab'},
	category: 'configuration',
	source: 'A lab that ran no fault has shown nothing.',
	gate: true,
	find: findDeadLab,
};

/**
 * The flaw of a live lab that ran no fault, because something came up only in the simulator. The simulated runs then answer every check, and
 * without this flaw the design would seem to have passed in the lab.
 */
function findDeadLab({network, runs}: CheckInput): readonly Flaw[] {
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
		question({
			id: 'not-up',
			cause: 'not-tested',
			state: 'blocks',
			evidence: 'measured',
			title: 'The live lab ran no fault',
			reason: `The two engines disagree: ${what} came up in the simulator, but not in the live lab. So the lab ran no fault.`,
			remedy: `Run it again on a quiet host. If that fails too, read the logs of the scenario ${stuck.id}, and report them with the design.`,
		}),
	];
}
