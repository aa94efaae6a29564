/** The free way out for a design that is blocked by the default of 2 ms, which its owner never wrote. */
import {formatDurationMs} from '../../core/units.ts';
import {joinSentences} from '../../judge/checks/_sentences.ts';
import {formatRoundTrips} from '../../core/quantity-text.ts';
import {counted, joined, oneOrMany} from '../../core/text.ts';
import type {Result} from '../../judge/scoring/result.types.ts';
import {PROFILES} from '../../model/design/presets/profiles.ts';
import {isDefaultLimit} from '../../model/network/default-limit.ts';
import {findRttLimit} from '../../model/network/platform-limit.ts';

export type JudgedLatency = Pick<
	Result,
	'findings' | 'answers' | 'afterAcceptingLatency' | 'afterNeededSteps' | 'delayMargin'
> & {
	readonly requirements: Pick<Result['requirements'], 'profile' | 'lines'>;
};

/** Returns the finding on latency if the default limit makes it block, and one line accepts it. */
export const findAcceptableLatency = ({findings, requirements}: JudgedLatency) =>
	findings.find(
		({id, state, acceptance}) =>
			id === 'ring-latency' &&
			state === 'blocks' &&
			acceptance !== undefined &&
			requirements.lines.some(isDefaultLimit),
	);

/**
 * Describes the way out and where it ends, and for the engineer also what to write. Returns `null` if that limit does not block. The buyer hears of it
 * only if it was tried and ends ready, within the platform's own limit.
 */
export function describeLatencyWayOut(
	result: JudgedLatency,
	reader: 'buyer' | 'engineer',
): string | null {
	const finding = findAcceptableLatency(result);
	if (finding === undefined) {
		return null;
	}
	const allowance = describeAllowance(result);
	const after = result.afterAcceptingLatency;
	const [margin, ending] = [describeMargin(result), after && describeEnding(after)];
	if (reader === 'engineer') {
		const opening =
			result.afterNeededSteps !== undefined && 'Another way is to accept the latency.';
		return joinSentences(opening, margin, allowance?.text, finding.acceptance, ending);
	}
	return allowance?.isMet === true && after?.blocker === null
		? joinSentences(`Or accept this latency, which is free: ${allowance.text}`, margin, ending)
		: null;
}

function describeMargin({delayMargin}: JudgedLatency): string | null {
	if (delayMargin === undefined) {
		return null;
	}
	const {bearsMs, stallsMs} = delayMargin;
	const stall = stallsMs === null ? '' : `stalls with ${formatDurationMs(stallsMs)} more`;
	return bearsMs === 0
		? `The simulated cluster already ${stall} on every round trip.`
		: `The simulated cluster bears ${formatDurationMs(bearsMs)} more on every round trip${stall && `, and ${stall}`}. ` +
				'Transfers between the nodes slow down long before.';
}

function describeEnding({
	blocker,
	risks,
	keepsSteps,
}: NonNullable<Result['afterAcceptingLatency']>): string {
	if (blocker !== null) {
		return `That alone leaves another flaw: ${blocker}`;
	}
	const steps = `${oneOrMany(keepsSteps, 'step', 'steps')} ${joined(keepsSteps.map(String))}`;
	const start = keepsSteps.length === 0 ? 'Then' : `With that and ${steps},`;
	return `${start} the forecast finds no blocker${risks === 0 ? '' : `, and ${counted(risks, 'risk')}`}.`;
}

function describeAllowance({requirements, answers}: JudgedLatency) {
	const [, profile] =
		Object.entries(PROFILES).find(([name]) => name === requirements.profile) ?? [];
	const limit = profile && findRttLimit(profile);
	if (limit === undefined) {
		return null;
	}
	const excess = describeExcess(answers, limit.value);
	const platform = profile?.origin === 'proxmox' ? 'Proxmox VE' : 'Red Hat';
	return {
		isMet: excess === '',
		text: `${platform} allows ${formatRoundTrips(limit.value)}${excess}.`,
	};
}

function describeExcess({latency}: Result['answers'], limitMs: number): string {
	const {lowMs = 0, highMs, typicalMs = Infinity} = latency?.idle ?? {};
	return (highMs ?? typicalMs) < limitMs
		? ''
		: `, which these round trips ${lowMs < limitMs ? 'may exceed' : 'exceed'}`;
}
