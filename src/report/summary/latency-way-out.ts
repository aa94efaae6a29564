/** The free way out for a design that is blocked by the default of 2 ms, which its owner never wrote. */
import {formatRoundTrips} from '../../core/quantity-text.ts';
import {counted, joined, oneOrMany} from '../../core/text.ts';
import type {Result} from '../../judge/scoring/result.types.ts';
import {PROFILES} from '../../model/design/presets/profiles.ts';
import {isDefaultLimit} from '../../model/network/default-limit.ts';
import {findRttLimit} from '../../model/network/platform-limit.ts';

/**
 * Describes the way out and where it ends, and for the engineer also what to write. Returns `null` if that limit does not block. The buyer hears of it
 * only if it was tried and ends ready, within the platform's own limit.
 */
export function describeLatencyWayOut(result: Result, reader: 'buyer' | 'engineer'): string | null {
	const finding = result.findings.find(
		({id, state}) => id === 'ring-latency' && state === 'blocks',
	);
	if (finding?.acceptance === undefined || !result.requirements.lines.some(isDefaultLimit)) {
		return null;
	}
	const allowance = describeAllowance(result);
	const after = result.afterAcceptingLatency;
	const ending = after && describeEnding(after);
	if (reader === 'engineer') {
		return [allowance, finding.acceptance, ending].filter(Boolean).join(' ');
	}
	return allowance !== null && after?.blocker === null
		? `Or accept this latency, which is free: ${allowance} ${ending}`
		: null;
}

function describeEnding({
	blocker,
	risks,
	keepsSteps,
}: NonNullable<Result['afterAcceptingLatency']>): string {
	if (blocker !== null) {
		return 'The design would still not be ready.';
	}
	const steps = `${oneOrMany(keepsSteps, 'step', 'steps')} ${joined(keepsSteps.map(String))}`;
	const start = keepsSteps.length === 0 ? 'Then' : `With that and ${steps},`;
	return `${start} the forecast finds no blocker${risks === 0 ? '' : `, and ${counted(risks, 'risk')}`}.`;
}

function describeAllowance({requirements, answers}: Result): string | null {
	const [, profile] =
		Object.entries(PROFILES).find(([name]) => name === requirements.profile) ?? [];
	const limit = profile && findRttLimit(profile);
	const {highMs, typicalMs = Infinity} = answers.latency?.idle ?? {};
	return limit !== undefined && (highMs ?? typicalMs) < limit.value
		? `${profile?.origin === 'proxmox' ? 'Proxmox VE' : 'Red Hat'} allows ${formatRoundTrips(limit.value)}.`
		: null;
}
