/** Words the length of an outage. It varies by many seconds with timers and the moment of the failure, so it is rounded up. */
import {oneOrMany} from '../../../core/text.ts';
import {formatDurationMs} from '../../../core/units.ts';
import {LOCK_LIFETIME_MS, HA_ROUND_MS} from '../../../model/cluster/ha/times.ts';
import type {GuestInterruption} from '../effect.types.ts';

/** Each entry is a time and the step to which times up to it are rounded. Longer times are rounded to five minutes. */
const STEPS_MS = [
	[5000, 1000],
	[30_000, 5000],
	[60_000, 10_000],
	[600_000, 60_000],
] as const;

/** A run shows one moment of failure. At another, the HA manager and the guest's new node may each act a round later. */
const RESTART_SLACK_MS = 2 * HA_ROUND_MS;

/** `4 min` for 3 min 9 s, `30 s` for 27.3 s. */
export function roughTime(ms: number): string {
	const [, stepMs = 300_000] = STEPS_MS.find(([untilMs]) => ms <= untilMs) ?? [];
	return formatDurationMs(Math.ceil(ms / stepMs) * stepMs);
}

/** A pause is read against disk timeouts of about a minute, so 1 min 24 s must not become 2 min. */
const roughPause = (ms: number): string =>
	ms > 60_000 && ms <= 90_000 ? formatDurationMs(90_000) : roughTime(ms);

/** Describes an interruption, such as `restart within 4 min` or `pause for 30 s`. A forecast knows only its shortest length. */
export function interruptionText(
	{lastsMs, restarts, unknown, evidence}: GuestInterruption,
	guestCount = Infinity,
): string {
	const verb =
		restarts === true
			? oneOrMany(guestCount, 'restarts', 'restart')
			: oneOrMany(guestCount, 'pauses', 'pause');
	if (lastsMs === null) {
		return verb;
	}
	const time = restarts === false ? roughPause(lastsMs) : roughTime(lastsMs);
	if (unknown === true || evidence === 'static') {
		return `${verb} ${restarts === true ? 'in' : 'for'} ${time} or more`;
	}
	// Results of earlier releases do not tell the two apart.
	if (restarts === undefined) {
		return `back within ${time}`;
	}
	const slackMs = lastsMs < LOCK_LIFETIME_MS ? 0 : RESTART_SLACK_MS;
	return restarts ? `${verb} within ${roughTime(lastsMs + slackMs)}` : `${verb} for ${time}`;
}

/** Describes how long the guests that keep running wait while others stop or restart. */
export const describeOthersPause = (pause: GuestInterruption): string =>
	pause.unknown === true ? 'pause for an unknown time' : interruptionText(pause);
