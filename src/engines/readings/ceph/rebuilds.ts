/** Whether Ceph has begun to restore the copies of a lost host in a run. */
import type {ScenarioRun} from '../../interface/run.types.ts';
import {notesOnTopic} from '../../interface/events.ts';

/** The simulator notes the size of a rebuild when it begins, and its host again when it ends. */
export function findRebuilds({events}: ScenarioRun) {
	const sized = notesOnTopic(events, 'ceph-rebuild').map(({values}) => 'bytes' in values);
	return {hasBegun: sized.includes(true), isUnderWay: sized.at(-1) === true};
}
