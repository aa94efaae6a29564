/**
 * Packets on fast, flawless paths. Their time of arrival is known when they leave, so they need not be walked from hop to hop,
 * and the copies of one message that arrive at the same moment are one event.
 */
import type {Happenings, RouteNode} from './frames.ts';
import {certainTransitMs} from './way.ts';
import type {SimulatedWire} from './wire.ts';

/** The cached transit time of a route. Routes that take equally long for every packet size share one. */
export type Timing = {readonly route: RouteNode; packetBytes: number; transitMs: number};

/** Whether two flawless paths have the same delays, rates and MTUs. */
export function takeEquallyLong(a: RouteNode | undefined, b: RouteNode | undefined): boolean {
	if (a === undefined || b === undefined) {
		return a === b;
	}
	if (a.kind === 'wire' && b.kind === 'wire') {
		return areEquivalent(a.wire, b.wire) && takeEquallyLong(a.next, b.next);
	}
	if (a.kind === 'gate' && b.kind === 'gate') {
		return a.gate.delayMs === b.gate.delayMs && takeEquallyLong(a.next[0], b.next[0]);
	}
	return a.kind === b.kind;
}

const areEquivalent = (a: SimulatedWire, b: SimulatedWire): boolean =>
	a.delayMs === b.delayMs &&
	a.state.rateBps === b.state.rateBps &&
	a.state.mtuBytes === b.state.mtuBytes;

/** Returns the transit time of a packet, or NaN if it is too large. */
export function transitOf(timing: Timing, packetBytes: number): number {
	if (timing.packetBytes !== packetBytes) {
		timing.packetBytes = packetBytes;
		timing.transitMs = certainTransitMs(timing.route, packetBytes);
	}
	return timing.transitMs;
}

type Arrive = (place: number, body: unknown, atMs: number) => void;

/** Returns a function that schedules an arrival at the device with the index `place`. Calls in a row with one body and time share an event. */
export function createExpress(queue: Happenings, arrive: Arrive): Arrive {
	let lastBody: unknown;
	let lastMs = NaN;
	let lastPlaces: number[] = [];
	return (place, body, atMs) => {
		if (body === lastBody && atMs === lastMs) {
			lastPlaces.push(place);
			return;
		}
		const places = [place];
		lastBody = body;
		lastMs = atMs;
		lastPlaces = places;
		queue.push(atMs, {
			kind: 'call',
			call: () => {
				for (const destination of places) {
					arrive(destination, body, atMs);
				}
			},
			sender: 'corosync',
		});
	};
}
