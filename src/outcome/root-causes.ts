/** Finds the roots among the disruptions of one failure. If a switch costs quorum and guests stop because of that, the lost quorum is the root. */
import type {Network} from '../model/network/network.types.ts';
import {guestNamed} from '../model/network/queries/moved-guests.ts';
import type {Cause} from './cause.types.ts';
import {type RootCause, rootOf} from './causes.ts';
import {about, disruptionsOf, idsOf, isRestart, onlyFor, topicOf} from './disruptions.ts';
import type {Disruption, WithOutcome} from './outcome.types.ts';
import {damagesData, isNoticed, needsRepair, recoversByItself} from './severity.ts';
import {TOPICS} from './states.ts';

export type Root = {readonly cause: RootCause; readonly disruption: Disruption};

/**
 * Lists what has to be repaired to remove the `harmful` disruptions, which are some of `all`. Lost quorum and lost storage explain those of the
 * guests. The users' path counts too, unless something other than a network path is to blame.
 */
export function findRoots(
	network: Network,
	harmful: readonly Disruption[],
	all: readonly Disruption[],
): readonly Root[] {
	const guests = about(harmful, 'guests');
	const stores = new Set([
		...idsOf(guests).map(name => guestNamed(network, name)?.storage),
		...idsOf(about(harmful, 'storage')),
	]);
	const needsQuorum =
		about(harmful, 'quorum').length > 0 ||
		(guests.length > 0 && network.cluster?.haFencing !== false);
	const underlying = [
		...onlyFor(about(all, 'storage'), id => stores.has(id)),
		...(needsQuorum ? about(all, 'quorum') : []),
	];
	const roots = (underlying.length > 0 ? underlying : guests).flatMap(rootsOf);
	const unreached = roots.every(({cause}) => PATH_CAUSES.includes(cause))
		? [...about(harmful, 'users'), ...about(harmful, 'addresses')]
		: [];
	return [...roots, ...unreached.flatMap(rootsOf)];
}

const PATH_CAUSES: readonly RootCause[] = [
	'partition',
	'split-brain',
	'qdevice-path',
	'storage-side',
	'storage-path',
];

function rootsOf(disruption: Disruption): readonly Root[] {
	const {cause} = disruption;
	const second = 'second' in cause ? [rootOf({kind: cause.second})] : [];
	return [isRestart(disruption) ? 'slow' : rootOf(cause), ...second].map(root => ({
		cause: root,
		disruption,
	}));
}

/** Groups the disruptions that damage data, or else all noticed ones, by topic. Topics that have none are left out. */
export function groupDeciding(
	disruptions: readonly Disruption[],
): readonly (readonly Disruption[])[] {
	const deciding = disruptions.filter(disruptions.some(damagesData) ? damagesData : isNoticed);
	return TOPICS.map(topic => about(deciding, topic)).filter(({length}) => length > 0);
}

/** These name only what is lost, so another disruption of the same failure may know more. */
const isVague = (cause: Cause): boolean =>
	cause.kind === 'store-lost' || ['address', 'not-restarted'].includes(rootOf(cause));

/** Returns the root cause of some of `all` disruptions of a failure. */
export function findRootCause(
	disruptions: readonly Disruption[],
	all = disruptions,
): RootCause | undefined {
	const [first = []] = groupDeciding(disruptions);
	if (first.every(recoversByItself)) {
		return first.length === 0 ? undefined : 'slow';
	}
	const causes = [...first, ...groupDeciding(all.filter(needsRepair)).flat()]
		.filter(needsRepair)
		.map(({cause}) => cause);
	const known = causes.find(cause => !isVague(cause)) ?? causes[0];
	return known && rootOf(known);
}

/** What a failure adds to the `known` disruptions. A guest that is already down has no users to lose. */
export const listAdded = (
	disruptions: readonly Disruption[],
	known: readonly Disruption[],
): readonly Disruption[] =>
	onlyFor(disruptions.filter(isNoticed), (id, entry) =>
		[topicOf(entry), ...(entry.subject === 'guest' ? (['guests'] as const) : [])].every(
			topic => disruptionsOf(known, topic, id).length === 0,
		),
	);

/** The causes that a line of the table tells apart within their root. */
const FINER = {
	'too-few-reporters': 'reporters',
	'lease-expires': 'leases',
	'local-disk': 'local-disk',
	'pinned-to-disk': 'local-disk',
	'no-node-left': 'no-node',
	'site-votes': 'by-hand',
	'reset-with-node': 'cut-off',
	'stopped-without-quorum': 'cut-off',
	outdated: 'cut-off',
	'address-stays': 'address-stays',
	'no-quorum': 'no-quorum',
	'not-started': 'unknown',
	'node-frozen': 'frozen',
} as const;

/** `other-side`: the guest's network is split, and the design does not say on which side the users are. */
export type BriefCause =
	| RootCause
	| (typeof FINER)[keyof typeof FINER]
	| 'own-users'
	| 'some-users'
	| 'other-side';

/** Sums up why a guest is lost. Any loss of quorum is `no-quorum`. */
export function briefCauseOf({state, cause}: Disruption, {outcome}: WithOutcome): BriefCause {
	const finer = (FINER as Partial<Record<Cause['kind'], BriefCause>>)[cause.kind];
	if (state === 'unreachable') {
		return (
			finer ?? whyUnreachable(cause, about(outcome.disruptions, 'addresses').some(needsRepair))
		);
	}
	const isOfQuorum = about(outcome.disruptions, 'quorum').some(
		lost => lost.cause.kind === cause.kind,
	);
	return finer ?? (isOfQuorum ? 'no-quorum' : rootOf(cause));
}

/** Whether a guest's network is split, and users on the guest's own side would still reach it. */
export const isOneSideOnly = (cause: Cause): boolean =>
	cause.kind === 'network-split' && cause.hasSwitch;

function whyUnreachable(cause: Cause, isAddressLost: boolean): BriefCause {
	if (cause.extent === 'users-down') {
		return 'own-users';
	}
	if (isOneSideOnly(cause)) {
		return 'other-side';
	}
	const needsAddress = cause.kind === 'no-gateway' || cause.kind === 'gateway-cut-off';
	return needsAddress && isAddressLost ? 'address' : (cause.extent ?? rootOf(cause));
}
