/** The symptoms that several checks can explain. */
import {maxOf} from '../../core/lists.ts';
import {failureKind} from '../../model/network/failure-ids.ts';
import {readCheckFigures} from './_figures.ts';
import type {Symptom, SymptomFacts, SymptomTest} from './check.types.ts';
import {reformMsOf} from '../../engines/readings/recovery.ts';

const OUTAGE = 'outage-after-fault';
const RESETS = 'resets-leave-a-cluster';
const DOES_NOT_REJOIN = 'comes-together-again';

/** An outage is corosync's own doing up to this multiple of its token and consensus timeouts. */
const OWN_TIMERS_FACTOR = 1.5;

/** A wait explains an outage if it makes up this share of it. The rest is the time that corosync needs to re-form. */
const SHARE_MIN = 0.5;

/** Whether the symptom is a time without quorum that fits a wait of this length beneath corosync. */
export function isOutageOf(
	{id}: Symptom,
	waitMs: number,
	{network, failed}: SymptomFacts,
): boolean {
	const outageMs = readCheckFigures(failed(OUTAGE)).longestMs ?? 0;
	return (
		id === OUTAGE &&
		outageMs > OWN_TIMERS_FACTOR * reformMsOf(network.cluster) &&
		waitMs >= SHARE_MIN * outageMs
	);
}

/** LACP, spanning tree, routing or a tunnel finds another path too late. */
export const slowFailover: SymptomTest = (symptom, facts) => {
	const {id, cause, failures} = symptom;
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
	return id === OUTAGE ? isOutageOf(symptom, failoverMs, facts) : cause === 'slow' && isOfPaths;
};

export const resetsHealthyNodes: SymptomTest = (symptom, facts) =>
	symptom.id === RESETS || slowFailover(symptom, facts);

/** Memberships do not last, although every node has a path to every other. */
export const unstableMembership: SymptomTest = ({id}, {failed}) =>
	id === 'cluster-forms'
		? readCheckFigures(failed(id)).cause === 'unknown'
		: [OUTAGE, RESETS, DOES_NOT_REJOIN].includes(id);

export const isOutageOrReset = ({id}: Symptom): boolean => id === OUTAGE || id === RESETS;
