/** Formats sizes and rates for a reader, with decimal prefixes and three significant digits. */

/** Formats a size such as `250 kB` or `4.8 TB`. */
export function formatBytes(bytes: number): string {
	return withPrefix(bytes, 'B');
}

/** Formats a rate such as `100 Mbit/s` or `2.5 Gbit/s`. */
export function formatRateBps(rateBps: number): string {
	return withPrefix(rateBps, 'bit/s');
}

const PREFIXES = ['', 'k', 'M', 'G', 'T', 'P'];

function withPrefix(value: number, unit: string): string {
	const rounded = Number(value.toPrecision(3));
	const power = Math.max(
		0,
		PREFIXES.findLastIndex((_, index) => rounded >= 1000 ** index),
	);
	return `${Number((rounded / 1000 ** power).toPrecision(3))} ${PREFIXES[power] ?? ''}${unit}`;
}

/** Formats round trips such as `0.06 to 1.3 ms`, in milliseconds as is usual in the field. `null` is an open end. */
export function formatRoundTrips(lowMs: number, highMs: number | null = lowMs): string {
	// Two digits are enough below a millisecond.
	const digits = (ms: number): string => {
		const rounded = Number(ms.toPrecision(ms < 0.95 ? 2 : 3));
		// Limits are small whole numbers, and a figure just below one must not read as if it reached it.
		const reachesLimit = ms < rounded && rounded <= 10 && Number.isInteger(rounded);
		return String(reachesLimit ? Number(ms.toPrecision(4)) : rounded);
	};
	const low = digits(lowMs);
	if (highMs === null || highMs === Infinity) {
		return `${low} ms or more`;
	}
	return low === digits(highMs) ? `${low} ms` : `${low} to ${digits(highMs)} ms`;
}

/** Such as `800 m` or `12.5 km`. */
export const formatLengthKm = (km: number): string =>
	km < 1 ? `${Number((km * 1000).toFixed(2))} m` : `${Number(km.toFixed(3))} km`;
