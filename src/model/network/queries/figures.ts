/** Calculates what a path does to packets: delay, jitter, loss, rate and MTU, from the settings of every cable that it crosses. */
import type {CableId} from '../../../core/ids.ts';
import {minOf} from '../../../core/lists.ts';
import {memoizePair} from '../../../core/memoize.ts';
import type {Impairment, Network, Overlay, PortRef} from '../network.types.ts';
import {pieceBytesMax, carriedBytesMax} from '../../overlays/index.ts';
import {paddingOf, unfragmentedBytesMax} from '../padding.ts';
import {cableOf, overlayOf, portOf, namesBelow} from './lookup.ts';
import type {Path, PathStep} from './path.types.ts';

export type PathFigures = {
	/** Sum over the cables, tunnels and relays; queueing, and the time to put the bits on the wire, come on top. */
	readonly oneWayDelayMs: number;
	/** The sum of the cables' jitter, which bounds the deviation from the delay on an idle path. */
	readonly jitterMs: number;
	/** The average loss, bursts included. */
	readonly lossRatio: number;
	/** The rate of the slowest cable or tunnel, or `null` without a limit. */
	readonly rateBps: number | null;
	/** The largest IP packet that arrives whole, with the don't-fragment bit set. */
	readonly mtuBytes: number;
};

export const pathFigures = memoizePair(figuresOf);

function figuresOf(network: Network, path: Path): PathFigures {
	const lines = impairmentsOn(network, path);
	const rateBps = minOf(
		[...lines, ...overlaysOn(network, path)].map(part => part.rateBps ?? Infinity),
	);
	return {
		oneWayDelayMs: sum([
			...lines.map(line => line.oneWayDelayMs),
			...tunnelDelaysMs(network, path),
		]),
		jitterMs: sum(lines.map(line => line.jitterMs)),
		lossRatio: 1 - lines.reduce((arriving, line) => arriving * (1 - longRunLoss(line)), 1),
		rateBps: rateBps === Infinity ? null : rateBps,
		mtuBytes: pathMtuBytes(network, path),
	};
}

/** Returns a cable's average loss. In the Gilbert–Elliott model, the share of frames in the bad state is p / (p + r). */
export function longRunLoss({lossRatio, burstLoss}: Impairment): number {
	if (burstLoss === null || burstLoss.goodToBadRatio === 0) {
		return lossRatio;
	}
	const {goodToBadRatio, badToGoodRatio, badLossRatio} = burstLoss;
	const badShare = goodToBadRatio / (goodToBadRatio + badToGoodRatio);
	return 1 - (1 - lossRatio) * (1 - badShare * badLossRatio);
}

/** Returns the settings of every cable in the direction of travel, those beneath tunnels included. */
export function impairmentsOn(network: Network, path: Path): readonly Impairment[] {
	const lines: Impairment[] = [];
	for (const step of path.steps) {
		if (step.kind === 'cable') {
			lines.push(cableOf(network, step.cable).impairment[step.direction]);
		} else {
			lines.push(...impairmentsOn(network, step.path));
		}
	}
	return lines;
}

function tunnelDelaysMs(network: Network, path: Path): readonly number[] {
	return overlaysOn(network, path).map(
		({addedRttMs, relayDelayMs}) => addedRttMs / 2 + relayDelayMs,
	);
}

/** The overlay of each tunnel that the path crosses, including tunnels beneath tunnels. */
export function overlaysOn(network: Network, {steps}: Path): readonly Overlay[] {
	return steps
		.filter(step => step.kind === 'tunnel')
		.flatMap(({overlay, path}) => [overlayOf(network, overlay), ...overlaysOn(network, path)]);
}

function pathMtuBytes(network: Network, path: Path): number {
	const legMtus = (path.legs ?? [path]).map(leg => stackMtuBytes(network, leg));
	return Math.min(...legMtus, ...path.steps.map(step => stepMtuBytes(network, step)));
}

/** Returns the smallest MTU between the sender's address and its cable. A receiver checks the size only at its NIC. */
function stackMtuBytes(network: Network, {fromPort, steps: [first]}: Path): number {
	return sendingMtuBytes(
		network,
		fromPort,
		cable => first?.kind === 'cable' && first.cable === cable,
	);
}

/** Returns the largest packet that gets from an interface down to one of the cables that count. */
export function sendingMtuBytes(
	network: Network,
	fromPort: PortRef,
	counts: (cable: CableId) => boolean,
): number {
	const down = (name: string): number | null => {
		const {mtuBytes, cable, over} = portOf(network, {device: fromPort.device, port: name});
		if (over === null || cable !== null) {
			return cable !== null && counts(cable) ? mtuBytes : null;
		}
		const below = namesBelow(over).flatMap(port => down(port) ?? []);
		return below.length === 0 ? null : Math.min(mtuBytes, Math.max(...below));
	};
	return down(fromPort.port) ?? portOf(network, fromPort).mtuBytes;
}

/**
 * Whether no packet vanishes for its size. The sender, and each server that forwards, fragments what is too large for its own
 * port, or reports the size that fits (RFC 1191); a cable or a switch that takes less says nothing.
 */
export function losesNoSize(network: Network, path: Path): boolean {
	let sentBytes = Infinity;
	return (path.legs ?? [path]).every(leg => {
		sentBytes = Math.min(sentBytes, portOf(network, leg.fromPort).mtuBytes);
		return pathMtuBytes(network, leg) >= sentBytes;
	});
}

function stepMtuBytes(network: Network, step: PathStep): number {
	if (step.kind === 'cable') {
		return cableOf(network, step.cable).impairment[step.direction].mtuBytes;
	}
	const overlay = overlayOf(network, step.overlay);
	const {innerMtuBytes, overheadBytes, splitsLargePackets} = overlay;
	const underneath = pathMtuBytes(network, step.path);
	const padding = paddingOf(overlay);
	if (padding !== null) {
		return Math.min(carriedBytesMax(overlay), unfragmentedBytesMax(padding, underneath));
	}
	const isCarriedInPieces =
		splitsLargePackets && (pieceBytesMax(overlay) <= underneath || losesNoSize(network, step.path));
	return isCarriedInPieces ? innerMtuBytes : Math.min(innerMtuBytes, underneath - overheadBytes);
}

function sum(numbers: readonly number[]): number {
	const total = numbers.reduce((before, number) => before + number, 0);
	// Twelve significant digits hide the binary rounding of 0.1 + 0.2.
	return total === 0 ? 0 : Number(total.toPrecision(12));
}
