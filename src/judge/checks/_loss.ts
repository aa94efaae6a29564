/**
 * How much loss a path may have. Measured with corosync 3.1.7: at 0.5 % on each uplink an ordered write takes 101 ms
 * instead of 2, and at 1 % memberships begin to change. The same limit applies to storage.
 */
export const LOSS_RATIO_MAX = 0.005;

/** The packet loss from which traffic breaks instead of only slowing down. */
export const LOSS_BREAKS_RATIO = 0.01;
