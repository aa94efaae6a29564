/** Finds the reasons for which a change is refused without any steps. */
import {intersection} from 'es-toolkit/array';
import {joined} from '../../../core/text.ts';
import {clusterIn} from '../../../engines/scenario/config/config-file.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {arbiterReach} from '../../../model/network/queries/arbiter.ts';
import {ringPath} from '../../../model/network/queries/reach.ts';
import {formatPartNames, combineParts} from '../parts.ts';
import {mtuGap} from '../../../engines/readings/mtu-gaps.ts';
import {portKey} from '../../../model/network/queries/lookup.ts';
import type {Plan} from '../plan.types.ts';
import {pathTo} from '../../../model/network/queries/path.ts';
import {type ChangeScope, type ChangeSide, corosyncEndsOf, memberDevicesOf} from './scope.ts';
import {guestNamed} from '../../../model/network/queries/moved-guests.ts';
import {type CorosyncEdit, hasNewLinks} from './order.ts';
import {storageOn} from './stage.ts';
import type {DeviceId} from '../../../core/ids.ts';
import {whyNotEmptied} from './retire-steps.ts';
import type {Failure} from '../../../outcome/catalogue/failure.types.ts';
import {removalOfDamage} from '../../../outcome/forecast/damage.ts';
import {guestsOn} from '../../procedures/servers.ts';
import {answerNo, cannotTell} from '../draft.ts';

export function findChangeRefusal(
	scope: ChangeScope,
	dead: readonly DeviceId[],
): Pick<Plan, 'answer' | 'reason'> | null {
	const {old, next, kept, removed} = scope;
	const off = intersection(dead, kept);
	if (off.length > 0) {
		const reason =
			`${joined(off)} would miss the change, come back with an old \`config_version\` and exit, ` +
			'which has hung pmxcfs on whole clusters. Start or remove what is down first';
		return answerNo(reason);
	}
	if ([old, next].some(({corosync}) => corosync.transport !== 'knet')) {
		return cannotTell('changes are planned for corosync 3 over `knet` only');
	}
	const crowded = whyNotEmptied(scope);
	if (crowded !== null) {
		return answerNo(crowded);
	}
	// With new links the old nodes go first, when their successors cannot take guests or copies yet.
	const handsOver =
		storageOn(old, removed).length > 0 ||
		guestsOn(old, removed).some(({name}) =>
			scope.added.some(node => node === guestNamed(next, name)?.server),
		);
	if (handsOver && scope.added.length > 0 && hasNewLinks(scope)) {
		return cannotTell(
			'the old nodes would go before the new ones can take over. Plan the nodes and the links one after the other, with a design in between',
		);
	}
	return kept.length === 0 || (kept.length < 2 && removed.length > 0 && hasNewLinks(scope))
		? cannotTell(
				'too few nodes stay up for this change. Plan it in two parts, with a design in between',
			)
		: null;
}

/** Describes a cable of the new design that passes less than a server sends, or returns `null`. */
export function describeNarrowCable(network: Network): string | null {
	const gap = mtuGap(network);
	return (
		gap &&
		`in the new design ${portKey(gap.from)} sends ${gap.sentBytes} bytes, and ${gap.part} passes only ${gap.bytes}`
	);
}

/** Describes a link or QDevice that is unreachable because parts are down. The check after each edit needs them all. */
export function describeBrokenLink(
	stage: Network,
	edits: readonly CorosyncEdit[],
	down: readonly Failure[],
): string | null {
	const lost = combineParts(stage, down);
	const removal = removalOfDamage([lost.damage]);
	for (const {linkNumber, addresses} of edits.flatMap(({after}) => clusterIn(after).rings)) {
		const [from, ...others] = addresses.filter(({device}) => !lost.dead.has(device));
		const to = from && others.find(end => ringPath(stage, {from, to: end}, removal) === null);
		if (from !== undefined && to !== undefined) {
			return `link ${linkNumber} would not connect ${from.device} to ${to.device}. Bring ${formatPartNames(down)} back first`;
		}
	}
	const withoutVote = edits.some(({after}) => {
		const cluster = clusterIn(after);
		const inTouch = arbiterReach({...stage, cluster}, removal);
		return (
			cluster.qdevice !== null &&
			cluster.members.some(({device}) => !lost.dead.has(device) && !inTouch.has(device))
		);
	});
	return withoutVote
		? `the QDevice would not vote for every node. Bring ${formatPartNames(down)} back first`
		: null;
}

/**
 * Describes a missing path in the new design. The simulation could hide it, because it keeps the old cables and
 * addresses to its end.
 */
export function describeMissingPath(side: ChangeSide): string | null {
	const ends = corosyncEndsOf(side);
	for (const from of memberDevicesOf(side.corosync)) {
		const lost = ends.find(
			({device, address}) => device !== from && pathTo(side, {from, address}) === null,
		);
		if (lost !== undefined) {
			return `${from} does not reach ${lost.device} at ${lost.address}`;
		}
	}
	return null;
}
