/** Words the length of an outage. It varies by many seconds from run to run, so it is rounded: a lower bound down, and any other up. */
import {oneOrMany} from '../../core/text.ts';
import {formatDurationMs} from '../../core/units.ts';
import {LOCK_LIFETIME_MS, HA_ROUND_MS, SLOWEST_FAILOVER_MS} from '../../model/cluster/ha/times.ts';
import {type Interruption, isLowerBound} from '../fates.ts';

/** Each entry is a time and the step to which times up to it are rounded. Longer times are rounded to five minutes. */
const STEPS_MS = [
	[5000, 1000],
	[30_000, 5000],
	[60_000, 10_000],
	[600_000, 60_000],
] as const;

/** A time below the slowest failover may be that of one run. In another, the HA manager and the guest's new node may each act a round later. */
const RESTART_SLACK_MS = 2 * HA_ROUND_MS;

function roughMs(ms: number, round = Math.ceil): number {
	const [, stepMs = 300_000] = STEPS_MS.find(([untilMs]) => ms <= untilMs) ?? [];
	return round(ms / stepMs) * stepMs || ms;
}

/** `4 min` for 3 min 9 s, `30 s` for 27.3 s. */
export const roughTime = (ms: number): string => formatDurationMs(roughMs(ms));

/** The time that the words give for an interruption. */
export function statedMs(interruption: Interruption): number {
	const {lastsMs, restarts} = interruption;
	if (isLowerBound(interruption)) {
		return roughMs(lastsMs, Math.floor);
	}
	// A pause is read against disk timeouts of about a minute, so 1 min 24 s must not become 2 min.
	if (!restarts && lastsMs > 60_000 && lastsMs <= 90_000) {
		return 90_000;
	}
	const mayVary = lastsMs >= LOCK_LIFETIME_MS && lastsMs < SLOWEST_FAILOVER_MS;
	return roughMs(lastsMs + (restarts && mayVary ? RESTART_SLACK_MS : 0));
}

/** Describes an interruption, such as `restart within 4 min` or `pause for 30 s`. */
export function interruptionText(interruption: Interruption, guestCount = Infinity): string {
	const verb = interruption.restarts
		? oneOrMany(guestCount, 'restarts', 'restart')
		: describePause(interruption.states, guestCount);
	return `${verb} ${interruptionTime(interruption)}`;
}

/** Guests that only lose their users do not pause. A `count` of 0 gives the words that follow “may”. */
export function describePause(states: Interruption['states'] = [], count = Infinity): string {
	const pause = oneOrMany(count, 'pauses', 'pause');
	const cutOff = `${count === 0 ? 'be' : oneOrMany(count, 'is', 'are')} unreachable`;
	if (!states.includes('unreachable')) {
		return pause;
	}
	return states.includes('paused') ? `${pause} or ${cutOff}` : cutOff;
}

/** The time of an interruption, to follow its verb: `within 4 min` or `for 30 s`. */
export function interruptionTime(
	interruption: Interruption,
	pauses: 'for' | 'for up to' = 'for',
): string {
	const {restarts} = interruption;
	const time = formatDurationMs(statedMs(interruption));
	return isLowerBound(interruption)
		? `${restarts ? 'in' : 'for'} ${time} or more`
		: `${restarts ? 'within' : pauses} ${time}`;
}
