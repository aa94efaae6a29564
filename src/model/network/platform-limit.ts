/** The round trip that the cluster's own software asks for. No profile or limit of the owner's changes it. */
import {formatRoundTrips} from '../../core/quantity-text.ts';
import {type Profile, PROFILES} from '../design/presets/profiles.ts';
import {STACK_PRESETS} from '../design/presets/stacks.ts';
import type {Network} from './network.types.ts';
import {parseRequirement} from './requirement-line.ts';

/** Returns a clause that names the platform's limit, or `null` if this round trip is within it. */
export function beyondPlatformText({cluster}: Network, rttMs: number): string | null {
	const [, preset] = Object.entries(STACK_PRESETS).find(([name]) => name === cluster?.preset) ?? [];
	const profile = PROFILES[preset?.profile ?? 'none'];
	const limit = findRttLimit(profile);
	if (limit === undefined || rttMs <= limit.value) {
		return null;
	}
	const figure = formatRoundTrips(limit.value);
	return profile.origin === 'proxmox'
		? `${preset?.platform} needs less than ${figure} to run stably`
		: `Red Hat warns that a cluster may be unstable above ${figure}`;
}

export const findRttLimit = ({lines}: Profile) =>
	lines
		.map(({text}) => parseRequirement(text))
		.flatMap(line => ('code' in line ? [] : line))
		.find(({metric}) => metric === 'rtt');
