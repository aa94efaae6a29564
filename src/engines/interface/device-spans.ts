/** Reads from a history when each device was off or frozen. */
import {groupBy} from '../../core/group-by.ts';
import type {DeviceId} from '../../core/ids.ts';
import {memoize} from '../../core/memoize.ts';
import type {ScenarioRun} from './run.types.ts';
import {inTimeOrder, type Span} from './timeline.ts';
import {ofKind} from '../../core/of-kind.ts';

type DeviceSpan = Span & {readonly device: DeviceId; readonly state: 'off' | 'frozen'};

/** A span that the history does not end is infinite. */
export const listDeviceSpans = ({events}: Pick<ScenarioRun, 'events'>): readonly DeviceSpan[] =>
	cached(events);

const cached = memoize((events: ScenarioRun['events']) => {
	const changes = inTimeOrder(ofKind(events, 'device'));
	return [...groupBy(changes, ({device}) => device)].flatMap(([device, own]) => {
		const states = own
			.map(({atMs, state}) => ({atMs, state: STATES[state]}))
			.filter(({state}, index, all) => state !== all[index - 1]?.state);
		return states.flatMap(({atMs, state}, index) =>
			state === null
				? []
				: {device, state, fromMs: atMs, toMs: states[index + 1]?.atMs ?? Infinity},
		);
	});
});

const STATES = {running: null, frozen: 'frozen', killed: 'off', stopped: 'off'} as const;
