/**
 * What ZeroTier and Tailscale have in common: peers that look for a direct path to each other, and relays on the internet
 * for those that find none.
 */
import {duration} from '../../core/fields.ts';
import {parseDurationMs} from '../../core/units.ts';

export const relayDelay = (seenAs: string) =>
	duration(
		`The one-way delay of the relay, where the peers find no direct path (${seenAs}). ` +
			'`0ms` says that all paths are direct, which is assumed unless both ends are behind NAT.',
	);

/** No relay delays packets where the paths are direct. */
export const relayDelayMs = (spec: {readonly relayDelay?: string | undefined}): number =>
	parseDurationMs(spec.relayDelay ?? '') ?? 0;
