/** Forecasts the cost of an orderly stop. Servers are emptied first, and earlier losses do not count. */
import type {DeviceId} from '../../../core/ids.ts';
import type {Network} from '../../../model/network/network.types.ts';
import type {Removal} from '../../../model/network/queries/removal.ts';
import {statesUsers} from '../../../model/network/queries/users.ts';
import {hasWatchdogs} from '../../../model/network/queries/moved-guests.ts';
import {planEvacuation, type Evacuation, guestNamesIn} from '../evacuation.ts';
import {withGuestsAt} from '../../../model/workload/maintenance.ts';
import {isServer, combineParts, isLostWith} from '../parts.ts';
import {forecastAll, type PlanStart, underHa} from '../state/start.ts';
import type {Failure} from '../../../outcome/catalogue/failure.types.ts';
import {removalOfDamage} from '../../../outcome/forecast/damage.ts';
import type {Forecast} from '../../../outcome/forecast/forecast.ts';
import type {SurvivingState} from '../../../outcome/forecast/surviving-state.types.ts';
import {unreachable, usedGuests, whyUsersLose} from '../../../outcome/forecast/users.ts';
import {onlyFor} from '../../../outcome/disruptions.ts';
import type {Disruption} from '../../../outcome/outcome.types.ts';
import {listAdded} from '../../../outcome/root-causes.ts';
import {isNoticed} from '../../../outcome/severity.ts';
import {intersects} from '../../../core/lists.ts';
import {portKey} from '../../../model/network/queries/lookup.ts';
import {guestsOf, linkEndsOf, namesOf} from '../../procedures/servers.ts';
import {isPowered, isQuorate, quorateNodes, reachesStore} from '../surviving.ts';

export type StopAssessment = Evacuation & {
	readonly start: PlanStart;
	readonly parts: readonly Failure[];
	/** The network with the guests where they are during the stop. */
	readonly network: Network;
	/** The stop together with what is down already. */
	readonly failure: Failure;
	readonly removal: Removal;
	/** Which servers have power, quorum and storage during the stop. */
	readonly surviving: SurvivingState;
	/** Servers that run now and are off during the stop. */
	readonly halted: readonly DeviceId[];
	/** The nodes that keep running but lose quorum. */
	readonly outvoted: readonly DeviceId[];
	readonly losses: readonly Disruption[];
	/** All losses of `failure`, including the guests that are shut down. */
	readonly allLosses: readonly Disruption[];
};

export function assessStop(start: PlanStart, parts: readonly Failure[]): StopAssessment {
	const {design, down, maintenance, off, isHaDisarmed} = start;
	const nodes = parts.filter(isServer).flatMap(({dead}) => [...dead]);
	const evacuation = planEvacuation(start.network, {
		nodes,
		surviving: start.surviving,
		closed: maintenance,
		off,
		tied: start.live?.unmovable,
	});
	const network = withGuestsAt(start.network, evacuation.moves);
	const failure = combineParts(design, [...down, ...parts]);
	const [before, after] = forecastAll(underHa(network, isHaDisarmed), [
		combineParts(design, down),
		failure,
	]) as readonly [Forecast, Forecast];
	const {surviving} = after;
	const removal = removalOfDamage([failure.damage]);
	const reportedElsewhere = new Set([
		...namesOf(evacuation.pinned),
		...guestNamesIn(evacuation.stuck),
		...namesOf(
			guestsOf(network).filter(({machine}) => machine !== null && nodes.includes(machine)),
		),
	]);
	const losses = onlyFor(
		listAdded(after.outcome.disruptions, before.outcome.disruptions),
		(id, {subject}) => subject !== 'guest' || !reportedElsewhere.has(id),
	);
	return {
		...evacuation,
		start,
		parts,
		network,
		failure,
		removal,
		surviving,
		halted: [...start.surviving.powered].filter(server => failure.dead.has(server)),
		outvoted: quorateNodes(start).filter(node => isPowered(after, node) && !isQuorate(after, node)),
		losses: [...losses, ...listAdded(usersLeftBehind(start.network, evacuation), losses)],
		allLosses: after.outcome.disruptions.filter(isNoticed),
	};
}

/**
 * Returns the losses of guests whose move cuts them off from their users. The forecast takes the new placement as
 * given, and would miss that.
 */
function usersLeftBehind(network: Network, {moves}: Evacuation): readonly Disruption[] {
	const used = new Set(usedGuests(network));
	const removal = removalOfDamage([]);
	return [...moves].flatMap(([guest, server]) => {
		const loss = used.has(guest) ? whyUsersLose(network, {guest, server, removal}) : null;
		return loss === null
			? []
			: {...unreachable(guest, loss), ...(!statesUsers(guest) && {isAssumed: true as const})};
	});
}

/** Whether HA must be disarmed, because a node loses quorum or a stopped switch carries corosync (pve-docs, ha-manager). */
export function needsDisarming({start, parts, outvoted, moves}: StopAssessment): boolean {
	const {design} = start;
	const ringEnds = linkEndsOf(design).map(portKey);
	const ringSwitches = design.segments
		.filter(({ports}) => intersects(ports.map(portKey), ringEnds))
		.flatMap(({switches}) => switches);
	const isSwitchWork = ringSwitches.some(id => isLostWith(parts, id));
	return (
		hasWatchdogs(design) &&
		!start.isHaDisarmed &&
		(outvoted.length > 0 || (isSwitchWork && moves.size === 0))
	);
}

/** The servers that stop, and those that keep running but lose access to Ceph. */
export const hostsLeavingCeph = (assessment: StopAssessment): readonly DeviceId[] => [
	...assessment.halted,
	...[...(assessment.start.surviving.users.get('ceph') ?? [])].filter(
		host => isPowered(assessment, host) && !reachesStore(assessment, 'ceph', host),
	),
];
