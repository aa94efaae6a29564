/** An outcome has times, and many events of a run share an instant. So an expectation goes by positions: indexes into the events in the order of time. */
import {takeWhile} from 'es-toolkit/array';
import type {ScenarioRun} from '../../engines/interface/run.types.ts';
import {inTimeOrder} from '../../engines/interface/timeline.ts';
import {memoize, memoizeByKey} from '../../core/memoize.ts';
import {isChange, isFirstStep, isOfDriver} from '../../engines/interface/events.ts';

export const orderedEvents = memoize(({events}: ScenarioRun) => inTimeOrder(events));

/** The position at which the steps begin. */
export const firstStepOf = (run: ScenarioRun): number =>
	Math.max(0, orderedEvents(run).findIndex(isFirstStep));

/** The rounding of a time that was added up. */
const SAME_INSTANT_MS = 1e-6;

/** Returns where something that begins or ends at this time lies: at the last event of that instant's first fault or change, or else at the next event. */
export const positionOf = (run: ScenarioRun, atMs: number): number => positionsIn(run)(atMs);

const positionsIn = memoize((run: ScenarioRun) =>
	memoizeByKey((atMs: number): number => {
		const events = orderedEvents(run);
		const next = events.findLastIndex(event => event.atMs <= atMs - SAME_INSTANT_MS) + 1;
		const first = Math.max(next, firstStepOf(run));
		const instant = takeWhile(events.slice(first), event => event.atMs < atMs + SAME_INSTANT_MS);
		// A daemon's timer may run out in the instant of a step, and then comes before it.
		const step = instant.findIndex(({kind}) => kind === 'fault');
		const begin = step === -1 ? instant.findIndex(isChange) : step;
		const change = takeWhile(instant.slice(begin), event => !isOfDriver(event));
		return begin === -1 ? first : first + begin + change.findLastIndex(isChange);
	}),
);
