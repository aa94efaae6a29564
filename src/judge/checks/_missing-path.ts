/** Turns missing paths into a check's outcome, which names the node and the port. It blocks the design if a guest needs the path. */
import {uniq} from 'es-toolkit/array';
import {listed} from '../../core/text.ts';
import {intersects} from '../../core/lists.ts';
import type {Network} from '../../model/network/network.types.ts';
import {portKey} from '../../model/network/queries/lookup.ts';
import {isNic} from '../../model/network/queries/nics.ts';
import {portsBeneath} from '../../model/network/queries/ports-beneath.ts';
import type {MissingPath, PathUse} from './_missing-path.types.ts';
import {missingPaths} from './_needed-paths.ts';
import {failed} from './_outcome.ts';
import type {CheckOutcome, Cost, FlawKind} from './check.types.ts';
import {failsFor, about} from './_costs.ts';
import type {RootCause} from '../../outcome/causes.ts';
import type {CheckId} from '../../model/network/check-id.types.ts';

/**
 * The check that reports a missing path of each use. The order matters: if one unplugged NIC carries both corosync and storage,
 * `storage-reachable` joins the finding of `cluster-forms`, provided that `cluster-forms` blocks.
 */
const REPORTED_BY: readonly (readonly [PathUse, CheckId])[] = [
	['corosync', 'cluster-forms'],
	['storage', 'storage-reachable'],
	['replication', 'storage-reachable'],
	['guests', 'users-reach-services'],
	['backup', 'jobs-finish-in-time'],
];

const SAME_NIC_AS: Readonly<Partial<Record<PathUse, FlawKind>>> = {
	corosync: 'no-path-as-corosync',
	storage: 'no-path-as-storage',
	replication: 'no-path-as-storage',
	guests: 'no-path-as-guests',
};

const CONSEQUENCES: Readonly<Partial<Record<PathUse, string>>> = {
	storage: 'cannot start there',
	replication: 'would have no replica to restart from',
};

/** The missing paths that a check reports. Those that guests need come first. */
export const missingPathsOf = (
	network: Network,
	check: RootCause | CheckId,
): readonly MissingPath[] =>
	REPORTED_BY.filter(([, id]) => id === check)
		.flatMap(([use]) => missingPaths(network, use))
		.toSorted((a, b) => Number(isNeeded(b)) - Number(isNeeded(a)));

/** Returns a check's outcome, or `null` if none of its paths is missing. */
export function missingPathOutcome(network: Network, check: CheckId): CheckOutcome | null {
	const paths = missingPathsOf(network, check);
	const [first] = paths;
	if (first === undefined) {
		return null;
	}
	const earlier = findEarlierUse(network, paths, check);
	return failed({
		reason: `Even before anything fails, ${first.text}.${describeConsequence(first)}`,
		remedy: uniq(paths.map(({remedy}) => remedy)).join(' '),
		gate: isNeeded(first),
		flaw: earlier === undefined ? 'no-path' : SAME_NIC_AS[earlier],
	});
}

const isNeeded = ({guests, isNeededWithoutGuests = false}: MissingPath): boolean =>
	guests.length > 0 || isNeededWithoutGuests;

function describeConsequence({use, guests}: MissingPath): string {
	const consequence = CONSEQUENCES[use];
	return consequence === undefined || guests.length === 0
		? ''
		: ` As a result, ${listed(guests.map(({name}) => name))} ${consequence}.`;
}

/** Finds the use of an earlier check that blocks because of the NICs beneath all of these paths. */
function findEarlierUse(
	network: Network,
	paths: readonly MissingPath[],
	check: CheckId,
): PathUse | undefined {
	const nicsOf = ({port}: MissingPath): readonly string[] =>
		port === null
			? []
			: portsBeneath(network, port)
					.filter(isNic)
					.map(({name}) => portKey({...port, port: name}));
	const checkIndex = REPORTED_BY.findIndex(([, id]) => id === check);
	return REPORTED_BY.slice(0, checkIndex).find(([use]) => {
		const reportedNics = missingPaths(network, use).filter(isNeeded).flatMap(nicsOf);
		return paths.every(path => intersects(nicsOf(path), reportedNics));
	})?.[0];
}

/** The subjects of a check's missing paths: each node that lacks one, and each guest that depends on it. */
export const listMissingPathCosts = (network: Network, check: CheckId): readonly Cost[] =>
	failsFor(
		missingPathsOf(network, check).flatMap(({use, ends, guests}) =>
			[...ends.map(({device}) => device), ...guests.map(({name}) => name)].map(
				name => about`${use} of ${name}`,
			),
		),
	);
