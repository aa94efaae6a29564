/** The cluster at one moment: what every picture and sentence of the page is made of. */
import {type Moment, followRun} from '../../report/replay.ts';
import type {DeviceId} from '../../core/ids.ts';
import {minOf} from '../../core/lists.ts';
import type {HistoryEvent} from '../../engines/interface/history.types.ts';
import type {ScenarioRun} from '../../engines/interface/run.types.ts';
import {runTimeline} from '../../engines/interface/timeline.ts';
import {HARM_MS} from '../../engines/readings/thresholds.ts';
import type {Network} from '../../model/network/network.types.ts';
import {coversMoment, disruptionsOf} from '../../outcome/disruptions.ts';
import {readOutcome} from '../../outcome/history/read.ts';
import type {Disruption} from '../../outcome/outcome.types.ts';
import {type GuestState, worstGuestState} from '../../report/drawing/guest-states.ts';
import {listWithoutQdevice} from './removal-at.ts';
import {describeDisruptions} from '../story/disruptions.ts';
import {listGuestStays} from '../../outcome/history/places.ts';

export type SceneGuest = {
	readonly name: string;
	/** Where it runs, or ran last. */
	readonly at: DeviceId;
	/** Its gravest disruption. */
	readonly state?: GuestState | undefined;
};

export type Scene = {
	readonly moment: Moment;
	/** The disruptions that cover this moment. */
	readonly disruptions: readonly Disruption[];
	/** What they mean for guests, stores and addresses, in sentences. */
	readonly harms: ReturnType<typeof describeDisruptions>;
	/** The guests, in the design's order. */
	readonly guests: readonly SceneGuest[];
	/** Running nodes that do not reach the QDevice. */
	readonly withoutQdevice: readonly DeviceId[];
	/** The servers that were shut down in an orderly way, and not yet started again. */
	readonly shutDown: readonly DeviceId[];
	/** All disruptions up to this moment. */
	readonly soFar: readonly Disruption[];
	/** The faults in force, by the names under which they are repaired. */
	readonly faults: ReadonlySet<string>;
};

/** Events are stamped in whole microseconds, so a click while time stands still may lie just after the present. */
const STAMP_MS = 0.001;

/** Reads the whole history up to a moment. Its times, and those of the scene's disruptions, count from 0. */
export function sceneAt(network: Network, history: readonly HistoryEvent[], atMs: number): Scene {
	const events = history.filter(event => event.atMs <= atMs + STAMP_MS);
	const follower = followRun(network, {events: []});
	events.forEach(follower.see);
	const moment = follower.moment(atMs);
	// The reader takes the last event for the end of the run, and rounds to milliseconds.
	const nowMs = Math.ceil(Math.max(atMs, events.at(-1)?.atMs ?? atMs));
	const run = toRun(events, nowMs + 1);
	const soFar = readOutcome(network, run, {fromMs: 0, toMs: nowMs + 1}).disruptions;
	const disruptions = soFar.filter(entry => coversMoment(entry, nowMs));
	const off = network.devices.flatMap(({id}, index) =>
		moment.devices[index] === 'down' ? id : [],
	);
	const {faults} = runTimeline(network, run);
	return {
		moment,
		disruptions,
		harms: describeDisruptions(network, disruptions),
		soFar,
		guests: [...listGuestStays(network, run)].map(([{name, server}, stays]) => {
			const at = stays.at(-1)?.host ?? server;
			const own = [
				...disruptionsOf(disruptions, 'guests', name),
				...disruptionsOf(disruptions, 'users', name),
			];
			// Logs say nothing about guests, but none runs on a server that is off.
			return {name, at, state: worstGuestState(own) ?? (off.includes(at) ? 'down' : undefined)};
		}),
		withoutQdevice: listWithoutQdevice(network, moment),
		shutDown: faults
			.flatMap(({effects, healed}) => (healed ? [] : effects))
			.flatMap(effect =>
				effect.kind === 'device' && effect.action === 'stop' ? effect.device : [],
			),
		faults: new Set(faults.flatMap(({id, healed}) => (healed ? [] : id))),
	};
}

const toRun = (events: readonly HistoryEvent[], endMs: number): ScenarioRun => ({
	id: 'played',
	scenario: 'played',
	title: '',
	tags: [],
	evidence: 'simulated',
	status: 'completed',
	reason: null,
	durationMs: endMs,
	events: [
		...events,
		{kind: 'note', topic: 'now', text: '', values: {}, seq: Infinity, atMs: endMs},
	],
});

/**
 * Returns when a scene has to be read again although no event has come. A guest may have booted by then, and some states count
 * as a disruption only once they have lasted for a while.
 */
export function nextReadingMs({moment, disruptions}: Scene, lastEventMs: number): number {
	const quietMs = Math.max(HARM_MS.outage, (moment.atMs - lastEventMs) / 4);
	return minOf([moment.atMs + quietMs, ...disruptions.map(({toMs}) => toMs ?? Infinity)]);
}
