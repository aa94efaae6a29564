/** The pings between two nodes: for round trips and loss, at the full MTU, and for the difference of their clocks. */
import {familyOf, PING_HEADERS_BYTES} from '../../../core/address-family.ts';
import type {ReportedPing} from '../../import/facts.types.ts';
import {pingFormat} from '../../import/formats/ping.ts';
import type {Network, Requirement} from '../../../model/network/network.types.ts';
import {percentileOf} from '../../pings/figures.ts';
import type {PingPair} from '../pairs.ts';
import {
	type CommandResults,
	findCommandResult,
	type NodeCommand,
	excerptOf,
} from '../../collect/script.ts';

/** Ten samples lie above the p99 of a thousand. */
export const SAMPLES = 1000;
const SAMPLES_MAX = 10_000;

/** ping spins while its next packet is due within 10 ms, so a shorter interval and a late reply would keep a processor busy. */
export const INTERVAL_SECONDS = 0.02;

/** No loss in n packets shows a ratio below 3/n, with 95 % confidence. */
export const samplesFor = (lossRatio: number): number =>
	lossRatio === 0 ? SAMPLES : Math.ceil(3 / lossRatio);

/** Returns the number of pings for each pair: a thousand, or more where the design requires less loss than those can show. */
export function samplesOf({requirements}: Network): number {
	const needed = requirements.lines.flatMap(({metric, value}) =>
		metric === 'loss' ? samplesFor(value) : [],
	);
	return Math.min(SAMPLES_MAX, Math.max(SAMPLES, ...needed));
}

/** The time limit of a long ping. It is generous, because ping falls behind its interval on a busy machine. */
export const limitSecondsFor = (samples: number): number => 2 * samples * INTERVAL_SECONDS + 20;

const pingCommand = (count: number, intervalSeconds: number, ...rest: NodeCommand): NodeCommand => [
	...`ping -n -W 1 -c ${count} -i ${intervalSeconds}`.split(' '),
	...rest,
];

export const roundTripPing = (
	{address}: PingPair,
	samples: number,
	...flags: NodeCommand
): NodeCommand => pingCommand(samples, INTERVAL_SECONDS, ...flags, address);

/** The ping with the largest packet of the design. It may be fragmented only if its path is not all cables, since some tunnels split packets by design. */
export function fullSizePing({address, designed, path}: PingPair): NodeCommand {
	const payloadBytes = designed.mtuBytes - PING_HEADERS_BYTES[familyOf(address)];
	const fragments = path.steps.every(({kind}) => kind === 'cable') ? 'do' : 'dont';
	return pingCommand(5, 0.2, '-M', fragments, '-s', String(payloadBytes), address);
}

export const smallPing = ({address}: PingPair): NodeCommand => pingCommand(5, 0.2, address);

/** Returns a ping with IPv4's timestamp option (RFC 791), which both kernels fill in. */
export const clockPing = ({address}: PingPair): NodeCommand =>
	pingCommand(5, 0.2, '-T', 'tsonly', address);

/** `undefined`: ping did not run to its end. */
export function pingIn(answers: CommandResults, command: NodeCommand): ReportedPing | undefined {
	const output = findCommandResult(answers, command)?.output ?? '';
	const read = pingFormat.read(excerptOf('ping', output)).pings?.[0];
	return read?.run.counts === null ? undefined : read;
}

const SHARES = {p50: 0.5, p95: 0.95, p99: 0.99, max: 1, ratio: 1, count: 1};

/** Calculates a percentile by nearest rank. */
export function statisticOf(samplesMs: readonly number[], name: Requirement['statistic']): number {
	const sorted = samplesMs.toSorted((a, b) => a - b);
	return percentileOf(sorted, SHARES[name]);
}

/** How far the peer's clock is ahead. Ping prints the first of the four times, and then their differences. */
export function clockOffsetMs(answers: CommandResults, command: NodeCommand): number | undefined {
	const output = findCommandResult(answers, command)?.output ?? '';
	const replies = [...output.matchAll(/^TS:\s+\d+ absolute((?:\n\t-?\d+)+)/gm)]
		.map(([, differences = '']) => differences.trim().split(/\s+/).map(Number))
		// Routers add times of their own.
		.filter(differences => differences.length === 3)
		.map(([there = 0, , back = 0]) => ({
			rttMs: Math.abs(there + back),
			offsetMs: (there - back) / 2,
		}));
	return replies.toSorted((a, b) => a.rttMs - b.rttMs)[0]?.offsetMs;
}
