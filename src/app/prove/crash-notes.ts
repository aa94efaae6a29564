/** Names the real daemons that crashed in a lab. The history shows only what followed, which would look like the design's doing. */
import type {ScenarioRun} from '../../engines/interface/run.types.ts';
import {aroundPhase} from '../../engines/interface/timeline.ts';

/** The exit code of a process that a signal ended is this plus the signal's number. */
const SIGNALLED = 128;

/** A crash during the bring-up is left out, because the lab starts that daemon again or ends with an error. */
export function crashNotes(runs: readonly ScenarioRun[]): readonly string[] {
	return runs
		.filter(({evidence}) => evidence === 'measured')
		.flatMap(({id, events}) =>
			events.slice(aroundPhase(events, 'faults').before.length).flatMap(event => {
				const {daemon, node, exitCode} =
					event.kind === 'note' && event.topic === 'daemon-exited' ? event.values : {};
				return Number(exitCode) > SIGNALLED
					? `During ${id}, ${daemon} on ${node} died of signal ${Number(exitCode) - SIGNALLED}, which no fault sent. What followed may not be the design’s doing.`
					: [];
			}),
		);
}
