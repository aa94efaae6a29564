/** The time, in milliseconds since 1970. */
export type Clock = () => number;

/** A monotonic clock, which does not jump when the system time is set. */
export const platformClock: Clock = () => performance.timeOrigin + performance.now();

/** Calls back as soon as the program is idle, and returns the function that cancels this. */
export function whenIdle(callback: () => void): () => void {
	const timer = setTimeout(callback, 0);
	return () => clearTimeout(timer);
}
