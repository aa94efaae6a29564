/** Holds what a fault says of a cable against the frames that a live lab's patch panel let through meanwhile. */
import {maxOf} from '../../../core/lists.ts';
import {counted} from '../../../core/text.ts';
import {formatDurationMs} from '../../../core/units.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {cableOf} from '../../../model/network/queries/lookup.ts';
import {listCutCables} from '../../interface/effect-lists.ts';
import {effectiveCable} from '../../interface/effective.ts';
import {isFaultStart, notesOnTopic} from '../../interface/events.ts';
import type {FaultEvent, HistoryEvent} from '../../interface/history.types.ts';
import type {Postcondition} from '../../interface/postcondition.types.ts';
import type {ScenarioRun} from '../../interface/run.types.ts';
import {PASSED_UNDER_FAULT} from '../../interface/stored-words.ts';

type OnCable = Postcondition<'dead-cable' | 'impaired-cable' | 'no-multicast-on-cable'>;

type Passed = Readonly<Record<'frames' | 'multicastFrames' | 'heldUs', number>>;

/** Returns a clause that says what passed, or `null` if no count contradicts the postcondition. */
export function findUnmetOnCable(
	wanted: OnCable,
	{
		network,
		run: {events},
		start,
	}: {readonly network: Network; readonly run: ScenarioRun; readonly start: FaultEvent},
): string | null {
	// A cable also counts as dead if a device at its end is off. The panel then takes frames that it cannot deliver.
	if (wanted.kind === 'dead-cable' && !listCutCables(start.effects).includes(wanted.cable)) {
		return null;
	}
	const directions =
		'direction' in wanted && wanted.direction !== 'both' ? [wanted.direction] : ['aToB', 'bToA'];
	const [unmet = null] = notesOnTopic(events, PASSED_UNDER_FAULT).flatMap(({values}) => {
		const isOfIt =
			values['fault'] === start.id &&
			values['cable'] === wanted.cable &&
			directions.includes(String(values['direction']));
		return (
			(isOfIt
				? contradiction(wanted, values as Passed, jitterMsMax(wanted, network, events))
				: null) ?? []
		);
	});
	return unmet;
}

/** The design or any of the run's faults may have set the cable's jitter. */
function jitterMsMax(
	{cable: id}: OnCable,
	network: Network,
	events: readonly HistoryEvent[],
): number {
	const states = [[], ...events.filter(isFaultStart).map(({effects}) => effects)].map(effects =>
		effectiveCable(network, cableOf(network, id), effects),
	);
	return maxOf(
		states.flatMap(({aToB, bToA}) => [aToB.jitterMs, bToA.jitterMs]),
		0,
	);
}

/** By chance, the mean of the frames' delays falls short by no more than this many standard deviations. */
const JITTERS_EARLY_MAX = 6;

/** The panel counts whole microseconds, and holds no frame for longer than a minute. */
const [ROUNDING_MS, HELD_MS_MAX] = [0.002, 60_000];

function contradiction(
	wanted: OnCable,
	{frames, multicastFrames, heldUs}: Passed,
	jitterMs: number,
): string | null {
	const {cable} = wanted;
	if (wanted.kind === 'dead-cable') {
		return `${cable} passed ${counted(frames, 'frame')}`;
	}
	if (wanted.kind === 'no-multicast-on-cable') {
		return multicastFrames > 0
			? `${cable} passed ${counted(multicastFrames, 'multicast frame')}`
			: null;
	}
	const delayMs = Math.min(HELD_MS_MAX, (wanted.settings.oneWayDelayMs ?? 0) + wanted.extraDelayMs);
	const heldMs = heldUs / frames / 1000;
	return heldMs < delayMs - (JITTERS_EARLY_MAX * jitterMs) / Math.sqrt(frames) - ROUNDING_MS
		? `${cable} delayed its frames by only ${formatDurationMs(heldMs)}`
		: null;
}
