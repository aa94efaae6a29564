/** Adds the findings about the target of 2 ms, which applies beside any limit. A miss is a risk, and a range on both sides of 2 ms is an open question. */
import {formatRoundTrips} from '../../../core/quantity-text.ts';
import {STATE_THE_PATH} from '../../../model/network/delays/budget.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {isAllowedByOwner, isOwnersLimit} from '../../../model/network/rtt-gate.ts';
import {
	isBelowTarget,
	missesTarget,
	spansTarget,
	TARGET_RTT_MS,
} from '../../../model/network/two-ms.ts';
import {requirementsFor} from '../../checks/_requirements.ts';
import {roundLimitMs} from '../../checks/_words.ts';
import {withPlatformWarning} from '../../checks/latency/_missed-limit.ts';
import {findUsualReply} from '../../checks/latency/_ranges.ts';
import {adviceForTwoMs, ifNotBelowTwoMs} from '../../checks/latency/_speed-advice.ts';
import type {Latency} from '../latency.schema.ts';
import {entryOfCheck} from './accepted-checks.ts';
import {DRAFT_DEFAULTS, type FindingDraft, QUESTION_DEFAULTS} from './draft.ts';
import {otherPairsClause, pairRange} from '../slowest-pair.ts';
import {askWithWayOut} from '../../checks/_request.ts';
import {ringBudgets, designedRttMsMax} from '../../checks/latency/_round-trips.ts';

const TARGET = `${TARGET_RTT_MS} ms`;

/** The risk points for a miss. They equal those of a failed latency check. */
const MISS_POINTS = 0.2;

/** A limit of the owner's takes the place of the 2 ms. */
const aimsAtTwoMs = (network: Network): boolean =>
	!requirementsFor(network, 'rtt').some(isOwnersLimit);

export function withTwoMs(
	drafts: readonly FindingDraft[],
	network: Network,
	latency: Latency | undefined,
): readonly FindingDraft[] {
	if (latency === undefined) {
		return drafts;
	}
	if (spansTarget(latency)) {
		return isAllowedByOwner(latency, network) ? drafts : withQuestion(drafts, network, latency);
	}
	if (!missesTarget(latency) || !aimsAtTwoMs(network)) {
		return drafts;
	}
	// Where the platform's limit is missed too, one finding stands for both.
	const tooSlow = drafts.find(({id, unanswered}) => id === 'ring-latency' && unanswered !== true);
	return tooSlow === undefined
		? [...drafts.map(draft => withWayOut(draft, network)), missDraft(network, latency)]
		: drafts.map(draft => (draft === tooSlow ? {...draft, missesTwoMs: true} : draft));
}

/**
 * If it is still unknown whether the platform's limit is met, the request for a ping is the only step about latency. So it also says what would meet
 * 2 ms.
 */
function withWayOut(draft: FindingDraft, network: Network): FindingDraft {
	const {id, remedy, request} = draft;
	return id !== 'ring-latency' || remedy === null || request !== undefined
		? draft
		: {...draft, ...askWithWayOut(remedy, adviceForTwoMs(network))};
}

/**
 * Adds the request for a ping, unless a finding has it already. If the typical delays miss 2 ms, it caps the score as a miss would, and says what to
 * do then.
 */
function withQuestion(
	drafts: readonly FindingDraft[],
	network: Network,
	latency: Latency,
): readonly FindingDraft[] {
	// `latency.settling` is the sentence that asks for the ping, or for the key of the design, that would narrow the range.
	const asksTheSame = ({remedy, request}: FindingDraft): boolean =>
		(request?.question ?? remedy) === latency.settling;
	const asking = drafts.find(asksTheSame);
	const question = asking ?? openDraft(latency);
	const all = asking === undefined ? [...drafts, question] : drafts;
	if (isBelowTarget(designedRttMsMax(network) ?? 0) || !aimsAtTwoMs(network)) {
		return all;
	}
	const asked = askWithWayOut(latency.settling, ifNotBelowTwoMs(network));
	return all.map(draft => ({
		...draft,
		...(asksTheSame(draft) && (question.request ?? draft.request) === undefined && asked),
		...(draft === question && {probablyMissesTwoMs: true}),
	}));
}

/** One data centre and a tunnel without a relay are the best cases. Figures that assume them cannot show that a limit is met. */
export const bestCaseDrafts = (latency: Latency | undefined): readonly FindingDraft[] => [
	...(latency?.assumesOneSite === true ? [SITE_GAP] : []),
	...(latency?.assumesDirectPath === true ? [RELAY_GAP] : []),
];

const SITE_GAP: FindingDraft = {
	...QUESTION_DEFAULTS,
	id: 'gap:site',
	state: 'note',
	title: 'whether the rented servers share a data centre',
	text: 'The design does not say where its rented servers are. Round trips are longer if they do not share a data centre.',
	remedy: 'Give each rented server a `site`: the same one if they share a data centre.',
	questions: ['latency'],
};

const RELAY_GAP: FindingDraft = {
	...SITE_GAP,
	id: 'gap:relay',
	title: 'whether the tunnel needs a relay',
	text: 'Both ends of a tunnel are behind NAT. Round trips are longer if they find no direct path.',
	remedy: `Look at the tunnel’s status, and ${STATE_THE_PATH}.`,
};

function missDraft(network: Network, latency: Latency): FindingDraft {
	const {from, to, typicalMs, highMs} = latency;
	const pair = pairRange(latency);
	const {usualMs = Infinity} = findUsualReply(ringBudgets(network));
	const statistic = usualMs < pair.lowMs ? ' (p99)' : '';
	const draft = {
		...DRAFT_DEFAULTS,
		id: 'misses-2ms',
		title: `Round trips are not below ${TARGET}`,
		text:
			`Idle round trips between ${from} and ${to} take ${formatRoundTrips(pair.lowMs, pair.highMs)}${statistic}, ` +
			`which is not below ${TARGET}${otherPairsClause(latency)}.`,
		questions: ['latency'],
		missesTwoMs: true,
		riskPoints: MISS_POINTS,
	} as const;
	const offer = `To accept this latency, set your own limit in \`requirements.lines\`, such as "rtt: p99 < ${roundLimitMs(highMs ?? typicalMs)}ms".`;
	// An owner who accepts round trips beyond the platform's limit accepts those within it.
	const because = network.requirements.survival.accepted[entryOfCheck('ring-latency')];
	return because === undefined
		? {
				...draft,
				state: 'to-decide',
				remedy: adviceForTwoMs(network),
				acceptance: withPlatformWarning(offer, network, highMs ?? typicalMs),
			}
		: {...draft, state: 'accepted', accepted: {by: 'design', because}};
}

const openDraft = ({deciding, settling}: Latency): FindingDraft => ({
	...QUESTION_DEFAULTS,
	id: 'gap:latency',
	state: 'note',
	title: `whether round trips stay below ${TARGET}`,
	text: `Round trips may exceed ${TARGET}. ${deciding}`,
	remedy: settling,
	questions: ['latency'],
});
