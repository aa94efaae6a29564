/** Reads the figures of a ping, and says what they show of the usual round trip and the p99. */
import {LINE_LIMITS} from '../../../core/line-limits.ts';
import type {DocumentPath} from '../../../core/places.ts';
import {formatDurationMs, parseDurationMs} from '../../../core/units.ts';
import type {DesignSpec} from '../../design/design.types.ts';
import {REPLIES_FOR_P99, SLOW_REPLY_MS} from '../../design/schema/pings.ts';
import type {PingFigures} from '../delays/delays.types.ts';
import {p99Ranks} from '../delays/p99.ts';
import {reportMistake, type Compilation} from './compilation.ts';

export type PingSpec = NonNullable<DesignSpec['pings']>[number];

/** No network answers faster. Such a figure is a misread unit, or a thousands dot. */
const MEAN_MS_MIN = 0.002;

/** A mean is taken for the usual round trip unless the slowest reply is this many times as slow. */
const OUTLIER_FACTOR = 4;

/** Where slow replies may have made the mean, the usual round trip is at most twice the fastest, plus this. It is a guess. */
const SPREAD_MS_MAX = 0.5;

/** If the slowest reply is this many times the mean, replies that are rarer than one in twenty can make up the mean. */
const RARE_FACTOR = 20;

/** Windows prints whole milliseconds, so the mean of its summary is written up to this much too high. */
const WINDOWS_ROUNDING_MS = 2;

const QUANTILES = ['median', 'p99AtLeast', 'p99', 'p99AtMost'] as const;

const msOf = (text = ''): number | null => parseDurationMs(text) ?? null;

export function compilePingFigures(
	compilation: Compilation,
	{spec, path}: {readonly spec: PingSpec; readonly path: DocumentPath},
): PingFigures | null {
	const written = writtenIn(spec);
	const found = mistakeIn(spec, written);
	if (found !== undefined) {
		const {
			key,
			message,
			remedy = 'Copy the figures from the ping’s summary, or let `ringproof ping` write them.',
		} = found;
		reportMistake(compilation, [...path, key], {code: 'ping-contradicts-itself', message, remedy});
		return null;
	}
	const {replies, lossRatio, minMs, meanMs, maxMs} = written;
	const usualMs = msOf(spec.median) ?? Math.min(usualOf(written), msOf(spec.p99) ?? Infinity);
	return {
		replies,
		slowReplies: spec.slow ?? null,
		lossRatio,
		minMs,
		usualMs,
		...p99Bounds(spec, written, usualMs),
		slowestMs: maxMs ?? Math.max(meanMs, ...QUANTILES.map(key => msOf(spec[key]) ?? 0)),
	};
}

/** Returns the bounds of the path's p99. The replies' own p99 is as often below the path's as above it, so it never is the upper bound. */
function p99Bounds(spec: PingSpec, written: Written, usualMs: number) {
	const {replies, minMs, maxMs} = written;
	const isLong = replies >= REPLIES_FOR_P99;
	const atLeastMs = msOf(spec.p99AtLeast) ?? (isLong ? msOf(spec.p99) : null);
	const atMostMs = isLong ? (msOf(spec.p99AtMost) ?? maxMs) : null;
	return {
		p99MsMin: atLeastMs ?? Math.max(Math.min(minMs, usualMs), slowByMeanMs(written)),
		p99MsMax: atMostMs === null ? null : Math.max(atMostMs, usualMs),
	};
}

/**
 * Returns the time that a summary's mean proves the p99 to have, if that is slow, or else 0. Even if all replies beyond the p99
 * took as long as the slowest, the others have to make up the rest of the mean.
 */
function slowByMeanMs({replies, minMs, meanMs, maxMs}: Written): number {
	const beyond = p99Ranks(replies).lower - 1;
	if (maxMs === null || replies <= beyond) {
		return 0;
	}
	const isInWholeMs = Number.isInteger(minMs) && Number.isInteger(maxMs);
	const leastMeanMs = isInWholeMs ? meanMs - WINDOWS_ROUNDING_MS : meanMs;
	const ms = (replies * leastMeanMs - beyond * maxMs) / (replies - beyond);
	return ms < SLOW_REPLY_MS ? 0 : Number(ms.toFixed(3));
}

function writtenIn(spec: PingSpec) {
	const meanMs = msOf(spec.mean) ?? 0;
	const replies = spec.received ?? spec.sent ?? 1;
	return {
		replies,
		lossRatio: 1 - replies / (spec.sent ?? replies),
		minMs: msOf(spec.min) ?? Math.min(meanMs, msOf(spec.median) ?? Infinity),
		meanMs,
		maxMs: msOf(spec.max),
	};
}

type Written = ReturnType<typeof writtenIn>;

/** Estimates the median from a summary. One reply of a second would otherwise count as hundreds of kilometres. */
function usualOf({replies, minMs, meanMs, maxMs}: Written): number {
	if (maxMs === null || replies < 2 || maxMs < OUTLIER_FACTOR * meanMs) {
		return meanMs;
	}
	const othersMs = Math.max(minMs, (replies * meanMs - maxMs) / (replies - 1));
	const capMs = maxMs < RARE_FACTOR * meanMs ? Infinity : 2 * minMs + SPREAD_MS_MAX;
	return Number(Math.min(othersMs, capMs).toFixed(3));
}

type Mistake = {readonly key: string; readonly message: string; readonly remedy?: string};

function mistakeIn(spec: PingSpec, written: Written): Mistake | undefined {
	const {replies, lossRatio, minMs, meanMs, maxMs} = written;
	const slowestMs = maxMs ?? Infinity;
	const {delayMsMax} = LINE_LIMITS;
	const mistakes: readonly (readonly [isFound: boolean, Mistake])[] = [
		[lossRatio < 0, {key: 'received', message: 'More replies came than requests were sent.'}],
		[(spec.slow ?? 0) > replies, {key: 'slow', message: 'More replies were slow than came.'}],
		[
			meanMs < MEAN_MS_MIN,
			{
				key: 'mean',
				message: `No network has a round trip of ${spec.mean}.`,
				remedy: 'Check the unit, and leave out any thousands dot: write `1200us` or `1.2ms`.',
			},
		],
		[minMs > meanMs, {key: 'min', message: 'The fastest round trip is slower than the mean.'}],
		[slowestMs < meanMs, {key: 'max', message: 'The slowest round trip is faster than the mean.'}],
		...QUANTILES.map(key => {
			const ms = msOf(spec[key]);
			const message = `\`${key}\` is not between the fastest and the slowest round trip.`;
			return [ms !== null && (ms < minMs || ms > slowestMs), {key, message}] as const;
		}),
		[
			(msOf(spec.p99AtMost) ?? Infinity) <
				Math.max(msOf(spec.p99AtLeast) ?? 0, msOf(spec.p99) ?? 0),
			{key: 'p99AtMost', message: '`p99AtMost` is below `p99` or `p99AtLeast`.'},
		],
		[
			meanMs > delayMsMax,
			{key: 'mean', message: `A round trip above ${formatDurationMs(delayMsMax)} is out of range.`},
		],
	];
	return mistakes.find(([isFound]) => isFound)?.[1];
}
