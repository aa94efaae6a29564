/** The cluster at one moment: what every picture of the page is made of. */
import {labelFault} from '../../engines/readings/faults/fault-label.ts';
import type {DeviceId} from '../../core/ids.ts';
import {minOf} from '../../core/lists.ts';
import {runTimeline} from '../../engines/interface/timeline.ts';
import {HARM_MS} from '../../engines/readings/thresholds.ts';
import type {Network} from '../../model/network/network.types.ts';
import {coversMoment, disruptionsOf, hasState} from '../../outcome/disruptions.ts';
import {listGuestStays} from '../../outcome/history/places.ts';
import {listHolders, type SoFar} from '../../outcome/history/so-far.ts';
import type {Disruption} from '../../outcome/outcome.types.ts';
import {type GuestState, worstGuestState} from '../../report/drawing/guest-states.ts';
import {lastMomentOf, type Moment} from '../../report/replay.ts';
import {listPathMarks, type PathMarks, withDeadTunnels} from './path-marks.ts';
import {listWithoutQdevice} from './removal-at.ts';

export type SceneGuest = {
	readonly name: string;
	/** Where it runs, or ran last. */
	readonly at: DeviceId;
	/** Its gravest disruption. */
	readonly state?: GuestState | undefined;
};

export type SceneAddress = {
	readonly name: string;
	readonly at: DeviceId;
	readonly isTwice: boolean;
};

export type Scene = {
	readonly moment: Moment;
	/** The disruptions that cover this moment. */
	readonly disruptions: readonly Disruption[];
	/** The guests, in the design's order. One that runs twice is listed for each of its nodes. */
	readonly guests: readonly SceneGuest[];
	/** The floating addresses, once for each holder. */
	readonly addresses: readonly SceneAddress[];
	readonly marks: PathMarks;
	/** Running nodes that do not reach the QDevice. */
	readonly withoutQdevice: readonly DeviceId[];
	/** The servers that were shut down in an orderly way, and not yet started again. */
	readonly shutDown: readonly DeviceId[];
	/** The labels of the faults in force, by the names under which they are repaired. */
	readonly faults: ReadonlyMap<string, string>;
};

export function sceneOf(network: Network, {run, within, outcome}: SoFar): Scene {
	const nowMs = within.toMs - 1;
	const faults = runTimeline(network, run).faults.filter(({healed}) => !healed);
	const effects = faults.flatMap(fault => fault.effects);
	const moment = withDeadTunnels(network, lastMomentOf(network, run, nowMs), effects);
	const disruptions = outcome.disruptions.filter(entry => coversMoment(entry, nowMs));
	const off = network.devices.flatMap(({id}, index) =>
		moment.devices[index] === 'down' ? id : [],
	);
	return {
		moment,
		disruptions,
		guests: [...listGuestStays(network, run)].flatMap(([{name, server}, stays]) => {
			const own = [
				...disruptionsOf(disruptions, 'guests', name),
				...disruptionsOf(disruptions, 'users', name),
			];
			const twice = own.find(({state}) => state === 'runs-twice')?.cause;
			const hosts = twice?.kind === 'runs-twice' ? twice.holders : undefined;
			return (hosts ?? [stays.at(-1)?.host ?? server]).map(at => ({
				name,
				at,
				// Logs say nothing about guests, but none runs on a server that is off.
				state: worstGuestState(own) ?? (off.includes(at) ? 'down' : undefined),
			}));
		}),
		addresses: network.workload.addresses.flatMap(({name}) => {
			const isTwice = hasState(disruptions, name, 'held-twice');
			return listHolders(run, name).map(at => ({name, at, isTwice}));
		}),
		marks: listPathMarks(network, moment, effects),
		withoutQdevice: listWithoutQdevice(network, moment),
		shutDown: effects.flatMap(effect =>
			effect.kind === 'device' && effect.action === 'stop' ? effect.device : [],
		),
		faults: new Map(faults.map(fault => [fault.id, labelFault(network, fault, true)])),
	};
}

/**
 * Returns when a scene has to be read again although no event has come. A guest may have booted by then, and some states count
 * as a disruption only once they have lasted for a while.
 */
export function nextReadingMs({moment, disruptions}: Scene, lastEventMs: number): number {
	const quietMs = Math.max(HARM_MS.outage, (moment.atMs - lastEventMs) / 4);
	return minOf([moment.atMs + quietMs, ...disruptions.map(({toMs}) => toMs ?? Infinity)]);
}
