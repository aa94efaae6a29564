/** The time, in milliseconds since 1970. */
export type Clock = () => number;

/** A monotonic clock, which does not jump when the system time is set. */
export const platformClock: Clock = () => performance.timeOrigin + performance.now();
