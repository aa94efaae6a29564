/** What a rule returns: one thing that is wrong, or open. */
import type {Caveat, FlawKind} from '../../checks/check.types.ts';
import type {CheckResult} from '../result.types.ts';
import type {EntriesToAccept} from '../../checks/_acceptance.schema.ts';
import type {Evidence} from '../../../engines/interface/engine.types.ts';
import {FINDING_STATES, type Finding, type FindingId} from './schema.ts';
import type {RootCause} from '../../../outcome/causes.ts';
import type {RoundTripRequest} from '../../checks/_request.ts';
import type {Row} from '../../../outcome/row.schema.ts';
import {isNoted} from './read.ts';
import type {CheckId} from '../../../model/network/check-id.types.ts';

/** The causes that the rules beyond the checks find. */
type RuleCause =
	// Rows of the impact table that violate the requirements, that a run has left unclear, and all others that do harm.
	| 'violations'
	| 'unclear-failures'
	| 'harmful-failures'
	| 'unmet-expectation'
	| 'unanswered-checks'
	| 'not-tested'
	| 'stray-name'
	| 'unjudged-limit'
	| 'no-corosync-link'
	| 'no-guests'
	| 'no-guest-network'
	| 'untimed-pause'
	| 'bmc-without-power'
	| 'disk-paths-given-up'
	| 'doubtful-delay'
	| 'best-case-delay'
	| 'misses-2ms'
	| 'may-miss-2ms'
	| 'short-ping'
	| 'slow-edge-ports'
	| 'disk-timeout'
	| 'needs-multicast'
	| 'remark';

/** A kind of cause. A check's usual flaw has the check's id. */
export type CauseKind = CheckId | FlawKind | RuleCause;

export type Flaw = {
	/** The id of its finding, unless it joins that of another flaw. */
	readonly id: FindingId;
	readonly cause: CauseKind;
	readonly state: Finding['state'];
	/** Nothing showed the answer, or it rests on a guess. */
	readonly isOpen: boolean;
	readonly title: string;
	readonly reason: string;
	readonly remedy: string | null;
	readonly request?: RoundTripRequest | undefined;
	readonly evidence: Evidence;
	/** The checks that report it. */
	readonly checks: readonly CheckResult[];
	/** The rows of the impact table that it consists of, the worst first. */
	readonly rows: readonly Row[];
	/** What the harm of those rows comes down to. */
	readonly rootCause?: RootCause | undefined;
	/** Who has accepted those rows. */
	readonly accepted?: Finding['accepted'];
	/** The limit that would accept it. */
	readonly toAccept?: EntriesToAccept | undefined;
	/** A way to accept it that is no entry to add. */
	readonly acceptance?: string | undefined;
	/** Its warnings on rows of the impact table. */
	readonly caveats?: readonly Caveat[] | undefined;
};

type Stated = Pick<Flaw, 'id' | 'cause' | 'state' | 'title' | 'reason'> & Partial<Flaw>;

/** A flaw that is certain. Unless it says otherwise, it rests on the design alone. */
export const flaw = (stated: Stated): Flaw => ({
	isOpen: false,
	remedy: null,
	evidence: 'static',
	checks: [],
	rows: [],
	...stated,
});

/** A flaw that asks for a missing answer. */
export const question = (stated: Stated): Flaw => flaw({isOpen: true, ...stated});

/** The flaw of a check that failed or has no answer. */
export function flawOfCheck(check: CheckResult): Flaw {
	const {id, title, reason, remedy, request, gate, status, evidence, toAccept, acceptance} = check;
	return {
		id,
		cause: check.flaw ?? id,
		state: gate ? 'blocks' : isNoted(check) ? 'note' : 'to-decide',
		isOpen: status === 'unknown' && !isNoted(check),
		title,
		reason,
		remedy,
		request,
		evidence,
		checks: [check],
		rows: [],
		...(toAccept === undefined ? {acceptance} : {toAccept}),
	};
}

/** The check whose own flaw this is. */
export const checkOf = ({id, checks}: Flaw): CheckResult | undefined =>
	checks[0]?.id === id ? checks[0] : undefined;

/** Whether a flaw has this cause, or is of the check with this id. */
export const hasCause = (found: Flaw, kind: CauseKind): boolean =>
	found.cause === kind || checkOf(found)?.id === kind;

/** Whether a flaw is certain, and blocks or is to decide. */
export const isKnown = ({state, isOpen}: Flaw): boolean =>
	!isOpen && (state === 'blocks' || state === 'to-decide');

/** Whether a flaw makes the design not ready. */
export const isFatalFlaw = (found: Flaw): boolean => isKnown(found) && found.state === 'blocks';

/** The most severe state first. Within a state, what is certain comes before what is open. */
export const gravestFirst = (a: Flaw, b: Flaw): number =>
	FINDING_STATES.indexOf(a.state) - FINDING_STATES.indexOf(b.state) ||
	Number(a.isOpen) - Number(b.isOpen);
