/**
 * Merges symptoms into their cause. A run shows that something goes wrong, and a check of the design knows why. For example, a run shows a long
 * outage, and `switching-vs-token` knows that a bond fails over too slowly. They become one finding, which has the check's words and repair, and is
 * at least as severe as the symptom.
 */
import {maxOf} from '../../../core/lists.ts';
import type {Network} from '../../../model/network/network.types.ts';
import type {CheckId} from '../../../model/network/check-ids.ts';
import {failureKind} from '../../../model/network/failure-ids.ts';
import type {CheckResult} from '../result.types.ts';
import {type FindingDraft, compareFindingSeverity, isFatal, mergeFindings} from './draft.ts';
import {findingOfCheck, isOfCheck, titleAsClause} from './read.ts';
import {readOutcomeFlags} from '../../checks/_flags.ts';
import {readCheckFigures, splitFailureIds} from '../../checks/_figures.ts';
import {failuresOfRelays} from '../../checks/recovery/address-vs-tunnel.ts';
import {pauseBeyondLeases} from '../../checks/recovery/hung-storage-vs-watchdog.ts';

type Facts = {
	readonly network: Network;
	/** Returns a check's values if it has failed, and empty values otherwise. */
	readonly failed: (id: CheckId) => Pick<CheckResult, 'values'>;
};

type Explains = (symptom: FindingDraft, facts: Facts) => boolean;

const OUTAGE = 'outage-after-fault';
const RESETS = 'resets-leave-a-cluster';
const DOES_NOT_REJOIN = 'comes-together-again';

/** An outage is corosync's own doing up to this multiple of its token and consensus timeouts. */
const OWN_TIMERS_FACTOR = 1.5;

/** A wait explains an outage if it makes up this share of it. The rest is the time that corosync needs to re-form. */
const SHARE_MIN = 0.5;

/** Whether the longest time without quorum fits a wait of this length beneath corosync. */
function isOutageOf(waitMs: number, {network, failed}: Facts): boolean {
	const {effectiveTokenMs = 0, consensusMs = 0} = network.cluster?.totem ?? {};
	const outageMs = readCheckFigures(failed(OUTAGE)).longestMs ?? 0;
	return (
		outageMs > OWN_TIMERS_FACTOR * (effectiveTokenMs + consensusMs) &&
		waitMs >= SHARE_MIN * outageMs
	);
}

/** LACP, spanning tree, routing or a tunnel finds another path too late. */
const slowFailover: Explains = ({id, cause, failures}, facts) => {
	const {failed} = facts;
	const failoverMs = maxOf(
		[
			readCheckFigures(failed('switching-vs-watchdog')).mendsMs,
			readCheckFigures(failed('switching-vs-token')).silentMs,
			readCheckFigures(failed('token-vs-tunnel-restart')).tunnelMs,
		].map(ms => ms ?? 0),
	);
	const isOfPaths = failures.every(failure =>
		['cable', 'switch'].includes(failureKind({id: failure})),
	);
	return id === OUTAGE ? isOutageOf(failoverMs, facts) : cause === 'slow' && isOfPaths;
};

const resetsHealthyNodes: Explains = (symptom, facts) =>
	symptom.id === RESETS || slowFailover(symptom, facts);

/** Memberships do not last, although every node has a path to every other. */
const unstableMembership: Explains = ({id}, {failed}) =>
	id === 'cluster-forms'
		? readCheckFigures(failed(id)).cause === 'unknown'
		: [OUTAGE, RESETS, DOES_NOT_REJOIN].includes(id);

/** The checks that can be a cause. A symptom goes to the first one that has failed and explains it. */
const CAUSES: readonly (readonly [CheckId, Explains])[] = [
	['qdevice-reachable', ({cause}) => cause === 'qdevice-path'],
	[
		// If the loss of a server cuts the path to storage, the other nodes had no path except through that server.
		'storage-reachable',
		({cause, failures}) =>
			cause === 'storage-path' && failures.some(id => failureKind({id}) === 'server'),
	],
	[
		'broadcast-loops',
		(symptom, facts) =>
			(symptom.id === 'cluster-forms' &&
				readCheckFigures(facts.failed(symptom.id)).cause === 'loop') ||
			unstableMembership(symptom, facts),
	],
	[
		'stretch-sites-redundant',
		({cause, failures}) =>
			['monitors', 'copies', 'storage-path'].includes(cause ?? '') &&
			failures.some(id => ['server', 'daemon'].includes(failureKind({id}))),
	],
	[
		'hung-storage-vs-watchdog',
		({cause}, {network}) => cause === 'slow' && pauseBeyondLeases(network) !== undefined,
	],
	['token-vs-stalls', unstableMembership],
	['token-vs-watchdog', ({id}) => id === OUTAGE || id === RESETS],
	['switching-vs-watchdog', resetsHealthyNodes],
	['token-vs-tunnel-restart', slowFailover],
	['switching-vs-token', slowFailover],
	[
		'address-vs-tunnel',
		({cause, failures}, {network}) =>
			cause === 'address' && failures.every(id => failuresOfRelays(network).includes(id)),
	],
	[
		'ring-mtu',
		({id}, facts) =>
			id === OUTAGE &&
			isOutageOf(readCheckFigures(facts.failed('ring-mtu')).discoveryMs ?? 0, facts),
	],
	['multicast-where-needed', unstableMembership],
	['multicast-loss', unstableMembership],
	['packet-loss', unstableMembership],
	['consensus-vs-token', unstableMembership],
	['latency-effects', unstableMembership],
	['bonds-meet-one-switch', unstableMembership],
	[
		'corosync-bond-mode',
		({id}, {failed}) =>
			(id === OUTAGE || id === RESETS) &&
			readOutcomeFlags(failed('corosync-bond-mode')).isEveryLink === true,
	],
];

const isKnownFlaw = ({state, unanswered}: FindingDraft): boolean =>
	unanswered !== true && (state === 'blocks' || state === 'to-decide');

/** Merges each symptom into the failed check that explains it. A draft that has `explains` is the result of such a merge, and is not merged again. */
export function withCausesFirst(
	found: readonly FindingDraft[],
	results: readonly CheckResult[],
	network: Network,
): readonly FindingDraft[] {
	const failed = new Map(
		results.flatMap(result => (result.status === 'fail' ? [[result.id, result]] : [])),
	);
	const facts: Facts = {network, failed: id => failed.get(id) ?? {values: {}}};
	let drafts = found;
	for (const [id, explains] of CAUSES) {
		const check = failed.get(id);
		if (check !== undefined) {
			const symptoms = drafts.filter(
				draft => isKnownFlaw(draft) && draft.explains === undefined && explains(draft, facts),
			);
			drafts = withCause(drafts, check, symptoms);
		}
	}
	return [...failed.values()].reduce(withWeakSpot, drafts);
}

/** Replaces the symptoms with one finding, at the position of the worst one. Nothing changes if the check was already merged into an unrelated finding. */
function withCause(
	drafts: readonly FindingDraft[],
	check: CheckResult,
	symptoms: readonly FindingDraft[],
): readonly FindingDraft[] {
	const [worst] = symptoms.toSorted(compareFindingSeverity);
	const checkDraft = drafts.find(({id}) => id === check.id);
	const isAvailable =
		checkDraft !== undefined || symptoms.some(({checks}) => checks.includes(check.id));
	if (worst === undefined || !isAvailable) {
		return drafts;
	}
	const {acceptance: _, ...cause} = checkDraft ?? {
		...findingOfCheck(check),
		remedy: null,
		riskPoints: 0,
	};
	const joined: FindingDraft = {
		...symptoms.reduce(mergeFindings, cause),
		explains: symptoms.map(({id}) => id),
		...(isFatal(cause)
			? {text: `${cause.text} ${resultText(worst)}`}
			: {
					text: `${cause.text} ${worst.text}`,
					state: worst.state,
					evidence: worst.evidence,
					...(isOfCheck(worst) && {quotes: [worst.id]}),
				}),
		...(worst.cause !== undefined && {cause: worst.cause}),
	};
	return drafts.flatMap(draft => {
		if (draft === worst) {
			return joined;
		}
		return draft === checkDraft || symptoms.includes(draft) ? [] : draft;
	});
}

/** Words the symptom briefly, for a cause that blocks by itself and so needs no figures from the run. */
const resultText = (symptom: FindingDraft): string =>
	isOfCheck(symptom) ? `As a result, ${titleAsClause(symptom)}.` : symptom.text;

/**
 * A check may name the failures that a weak spot makes harmful, such as a switch that both corosync links share. The finding of
 * these failures then opens with the check's reason, and keeps its own repair.
 */
function withWeakSpot(
	drafts: readonly FindingDraft[],
	check: CheckResult,
): readonly FindingDraft[] {
	const harmful = splitFailureIds(readCheckFigures(check).harmfulFailures);
	const [target] = drafts
		.filter(draft => isKnownFlaw(draft) && !isOfCheck(draft) && draft.explains === undefined)
		.filter(({questions}) => questions.includes('quorum'))
		.filter(({failures}) => failures.slice(0, 1).some(worst => harmful.includes(worst)))
		.sort(compareFindingSeverity);
	if (target === undefined) {
		return drafts;
	}
	const checkDraft = drafts.find(({id}) => id === check.id);
	const joined: FindingDraft = {
		...(checkDraft === undefined ? target : mergeFindings(target, checkDraft)),
		checks: [...new Set([...target.checks, check.id])],
		text: `${check.reason} ${target.text}`,
		quotes: [check.id],
		explains: [target.id],
	};
	return drafts.flatMap(draft => (draft === checkDraft ? [] : draft === target ? joined : draft));
}
