import type {DeviceId} from '../../../core/ids.ts';
import type {Network} from '../../../model/network/network.types.ts';
import type {Damage} from './damage.ts';
import type {TunnelReports} from './tunnel-reports.ts';

export type Circumstances = {
	readonly damage: Damage;
	readonly tunnels: TunnelReports;
	/** The nodes that had quorum and have lost it. */
	readonly withoutQuorum: ReadonlySet<DeviceId>;
	readonly nowMs: number;
};

/**
 * A state of one part, such as "cable c1 is silent", and the longest time that a protocol takes to act on it. The timer
 * starts when the state begins, and is cancelled when it ends.
 */
export type Countdown = readonly [state: string, durationMs: number];

/** Returns a function that lists the present states, or `null` if the design has no such timer. */
export type Timer = (network: Network) => ((now: Circumstances) => readonly Countdown[]) | null;
