/** Compares the time that a fence takes with the time that Pacemaker gives it. */
import {formatDurationMs} from '../../../core/units.ts';
import type {Fencing} from '../../../model/network/cluster.types.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {
	betterTimeoutMs,
	confirmationMs,
	isNeverConfirmed,
} from '../../../model/network/queries/fencing.ts';
import {failed} from '../_outcome.ts';
import type {CheckOutcome} from '../check.types.ts';

const SOURCES = {
	fence_ipmilan: ['The fence device', 'times.bmcFence'],
	fence_sbd: ['sbd', 'msgwait'],
	fence_watchdog: ['Pacemaker', 'stonith-watchdog-timeout'],
} as const;

export function describeFenceTimes(network: Network, fencing: Fencing): string {
	const [who, key] = SOURCES[fencing.agent ?? 'fence_ipmilan'];
	const after = formatDurationMs(confirmationMs(network, fencing));
	return `${who} confirms a fence after ${after} (${key}); stonith-timeout is ${formatDurationMs(fencing.timeoutMs)}.`;
}

/** Returns `null` if every fence ends in time. */
export function judgeFenceTimeout(
	network: Network,
	fencing: Fencing,
	values: CheckOutcome['values'],
): CheckOutcome | null {
	const timeoutMs = betterTimeoutMs(network, fencing);
	if (timeoutMs === null) {
		return null;
	}
	const gate = isNeverConfirmed(network, fencing);
	const versions = fencing.agent === 'fence_watchdog' ? ' before Pacemaker 2.1.8' : '';
	const result = gate
		? `Every fence times out${versions}, so no guest is recovered.`
		: 'With pcmk_delay_base on top, a fence can time out.';
	return failed(
		{
			reason: `${describeFenceTimes(network, fencing)} ${result}`,
			remedy: `Set \`stonith-timeout: ${timeoutMs / 1000}s\` in \`stack.fencing\`.`,
			gate,
		},
		values,
	);
}
