/** Answers questions about a route without sending a packet over it. */
import type {PacketGate, PacketFacts, RouteNode} from './frames.ts';
import {cross, isLossy, isWireOpen, type SimulatedWire} from './wire.ts';

/** Whether a packet can reach the end of a unicast route, ignoring random loss. If NICs take turns, one open branch is enough. */
export function isWayOpen(route: RouteNode | null, packetBytes: number): boolean {
	let here = route;
	while (here?.kind === 'wire' || here?.kind === 'gate') {
		if (here.kind === 'wire') {
			const bytes = Math.min(packetBytes + here.extraBytes, here.pieceBytesMax);
			here = isWireOpen(here.wire, {packetBytes: bytes, multicast: false}) ? here.next : null;
		} else {
			const passes = here.gate.counts || here.gate.passes(NaN, {packetBytes, multicast: false});
			here = passes ? (here.next[0] ?? null) : null;
		}
	}
	return here !== null;
}

/** Whether a route loses packets at random. */
export function isWayLossy(route: RouteNode | null | undefined): boolean {
	if (route?.kind === 'wire') {
		return isLossy(route.wire) || isWayLossy(route.next);
	}
	return (route?.kind === 'gate' || route?.kind === 'turns') && route.next.some(isWayLossy);
}

/**
 * Returns the fixed transit time for packets of this size. Returns NaN if a packet may be lost, delayed or counted on
 * the route.
 */
export function certainTransitMs(route: RouteNode | null, packetBytes: number): number {
	const packet = {packetBytes, multicast: false};
	let totalMs = 0;
	let here = route;
	while (here !== null && here.kind !== 'arrival') {
		if (here.kind === 'wire' && here.extraBytes === 0 && here.wire.quiet) {
			totalMs = cross(here.wire, packet, totalMs);
			here = here.next;
		} else if (here.kind === 'gate' && passesUnnoticed(here.gate, packet)) {
			totalMs += here.gate.delayMs;
			here = here.next[0] ?? null;
		} else {
			return NaN;
		}
	}
	return here === null ? NaN : totalMs;
}

function passesUnnoticed(gate: PacketGate, packet: PacketFacts): boolean {
	return gate.isPassive === true && gate.passes(NaN, packet);
}

/** Draws the transit time of one packet. Returns NaN if it is lost. */
export function crossChain({wires, gatesMs}: WireChain, packetBytes: number): number {
	const crossing = {packetBytes, multicast: false};
	let totalMs = gatesMs;
	for (const wire of wires) {
		totalMs = cross(wire, crossing, totalMs);
	}
	return totalMs;
}

/** A path on which a packet's fate is a matter of independent draws: its wires, and the time that its devices add. */
export type WireChain = {readonly wires: readonly SimulatedWire[]; readonly gatesMs: number};

/** Returns a route as a chain, or `null` if its packets affect each other or a daemon, or do not arrive. */
export function wireChainOf(route: RouteNode | null, packetBytes: number): WireChain | null {
	const wires: SimulatedWire[] = [];
	let gatesMs = 0;
	let here = route;
	while (here !== null && here.kind !== 'arrival') {
		if (here.kind === 'wire' && here.extraBytes === 0 && isMemoryless(here.wire)) {
			wires.push(here.wire);
			here = here.next;
		} else if (
			here.kind === 'gate' &&
			passesUnnoticed(here.gate, {packetBytes, multicast: false})
		) {
			gatesMs += here.gate.delayMs;
			here = here.next[0] ?? null;
		} else {
			return null;
		}
	}
	return here && {wires, gatesMs};
}

/** Returns the total delay of a chain's cables. */
export const delayOf = (chain: WireChain | null): number =>
	chain?.wires.reduce((sumMs, {delayMs}) => sumMs + delayMs, 0) ?? Infinity;

const isMemoryless = ({stateless, state}: SimulatedWire): boolean =>
	stateless && state.burstLoss === null && state.duplicateRatio === 0;

/** Whether no branch of a route has randomness, a tunnel or a rate limit, and its cables' delay is within the limit. */
export function isFlawless(node: RouteNode, withinMs: number): boolean {
	switch (node.kind) {
		case 'arrival':
			return withinMs >= 0;
		case 'wire':
			return (
				node.wire.quiet &&
				node.extraBytes === 0 &&
				isFlawless(node.next, withinMs - node.wire.delayMs)
			);
		case 'gate':
			return !node.gate.counts && node.next.every(next => isFlawless(next, withinMs));
		case 'turns':
			return false;
	}
}

/** Returns the places that a packet can reach now, ignoring random loss. */
export function arrivals(route: RouteNode | null, load: PacketFacts): ReadonlySet<number> {
	const places = new Set<number>();
	const walk = (node: RouteNode): void => {
		switch (node.kind) {
			case 'arrival':
				places.add(node.place);
				break;
			case 'wire': {
				const packetBytes = Math.min(load.packetBytes + node.extraBytes, node.pieceBytesMax);
				const multicast = load.multicast && node.extraBytes === 0;
				if (isWireOpen(node.wire, {packetBytes, multicast})) {
					walk(node.next);
				}
				break;
			}
			case 'turns':
				node.next.forEach(walk);
				break;
			case 'gate':
				// A gate that counts packets is not asked, because it would count this query.
				if (node.gate.counts || node.gate.passes(NaN, load)) {
					node.next.forEach(walk);
				}
				break;
		}
	};
	if (route !== null) {
		walk(route);
	}
	return places;
}
