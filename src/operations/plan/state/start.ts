/** Works out the state in which a plan starts: which parts are down, and where the guests run as a result. */
import {allVotes} from '../../../model/network/queries/votes.ts';
import {bug, invalid} from '../../../core/errors.ts';
import type {DeviceId} from '../../../core/ids.ts';
import type {Cluster} from '../../../model/network/cluster.types.ts';
import type {Network} from '../../../model/network/network.types.ts';
import type {Ceph, Guest} from '../../../model/network/workload.types.ts';
import {planEvacuation, withHaDisarmed} from '../evacuation.ts';
import {withGuestsAt} from '../../../model/workload/maintenance.ts';
import {combineParts, uniqueParts} from '../parts.ts';
import type {Live} from './live.types.ts';
import type {Failure} from '../../../outcome/catalogue/failure.types.ts';
import {removalOfDamage} from '../../../outcome/forecast/damage.ts';
import {type Forecast, forecastFailures} from '../../../outcome/forecast/forecast.ts';
import {fatesAfter} from '../../../outcome/forecast/guests.ts';
import type {SurvivingState} from '../../../outcome/forecast/surviving-state.types.ts';
import {about, idsOf} from '../../../outcome/disruptions.ts';
import type {Disruption} from '../../../outcome/outcome.types.ts';
import {isNoticed} from '../../../outcome/severity.ts';
import {guestsOf} from '../../procedures/servers.ts';

type Given = {
	readonly design: Network;
	/** The path of the design's file, for use in commands. */
	readonly file: string;
	readonly down: readonly Failure[];
	readonly maintenance: ReadonlySet<DeviceId>;
	/** The running cluster's state, or `null` if none was read. */
	readonly live: Live | null;
};

export type PlanStart = Given & {
	/** The network with the guests where they are now. */
	readonly network: Network;
	/** Which servers have power, quorum and storage when the plan starts. */
	readonly surviving: SurvivingState;
	/** What the parts that are down still cost, after the HA manager has done its work. */
	readonly losses: readonly Disruption[];
	/** Guests that do not run. */
	readonly off: ReadonlySet<string>;
	readonly isHaDisarmed: boolean;
};

/** Adds the parts that the reports show to be down or in maintenance. */
export const startAsRead = (given: Omit<Given, 'maintenance'>): PlanStart =>
	startOf({
		...given,
		down: uniqueParts([...given.down, ...(given.live?.down.map(({part}) => part) ?? [])]),
		maintenance: given.live?.ha?.maintenance ?? new Set(),
	});

export function startOf(given: Given): PlanStart {
	const {design, down, maintenance, live} = given;
	const isHaDisarmed = (live?.ha?.state ?? 'armed') !== 'armed';
	const read = live === null ? design : asRead(design, live);
	const failure = combineParts(design, down);
	const failed = forecastFailure(read, failure);
	const recovered = isHaDisarmed ? read : withGuestsAt(read, failovers(read, failed));
	const {surviving, outcome} = recovered === read ? failed : forecastFailure(recovered, failure);
	const losses = outcome.disruptions.filter(isNoticed);
	const off = new Set(idsOf(about(outcome.disruptions, 'guests')));
	const {moves} = planEvacuation(recovered, {
		nodes: [...maintenance],
		surviving,
		closed: maintenance,
		off,
	});
	// Maintenance mode has moved the HA guests, unless the cluster says where they are.
	const movedByHa = [...moves].filter(
		([{name, highlyAvailable}]) => highlyAvailable && live?.guests.has(name) !== true,
	);
	const network = withGuestsAt(recovered, new Map(movedByHa));
	return {...given, network, surviving, losses, off, isHaDisarmed};
}

/** Returns the guests that run on without their disks. */
export const hangingGuests = ({network, surviving, off}: PlanStart): readonly Guest[] =>
	guestsOf(network).filter(
		({name, server, storage}) =>
			off.has(name) &&
			surviving.powered.has(server) &&
			surviving.users.get(storage)?.has(server) === false,
	);

/** Returns the network for the forecast, with HA armed or disarmed. */
export const underHa = (network: Network, isDisarmed: boolean): Network =>
	isDisarmed ? withHaDisarmed(network) : network;

export function forecastFailure(network: Network, failure: Failure): Forecast {
	const [found] = forecastAll(network, [failure]);
	return found ?? bug('The forecast has one answer for each failure.');
}

/** @throws RingproofError (65) for a design that has nothing to keep running */
export function forecastAll(network: Network, failures: readonly Failure[]): readonly Forecast[] {
	const found = forecastFailures(network, failures);
	if (found === null) {
		throw invalid(
			'nothing-to-plan',
			network.cluster === null
				? `The design "${network.name}" has no cluster, shared storage or moving address to plan for.`
				: `corosync refuses the quorum settings of the design "${network.name}".`,
			network.cluster === null
				? 'Describe what runs on the servers under `stack`.'
				: 'Run `ringproof check DESIGN`, and fix what that shows.',
		);
	}
	return found;
}

function failovers(network: Network, {failure, surviving}: Forecast): Map<Guest, DeviceId> {
	const removal = removalOfDamage([failure.damage]);
	const fates = fatesAfter(network, {surviving, removal, unpowered: failure.unpowered});
	return new Map(
		[...fates].flatMap(([guest, {kind, target}]) =>
			kind === 'failover' && target.kind === 'node' ? [[guest, target.node] as const] : [],
		),
	);
}

/** Adjusts the design to the reported state, such as the guests' real nodes and Ceph's weakest pool. */
function asRead(design: Network, live: Live): Network {
	const {workload} = design;
	// A guest that was read as stopped has the node `null`. It is left out, unless it is also a server of the design.
	const guests = workload.services
		.filter(({name, machine}) => live.guests.get(name) !== null || machine !== null)
		.map(guest => guestAsRead(guest, live));
	const moves = guests.flatMap(guest => {
		const server = live.guests.get(guest.name) ?? guest.server;
		return server === guest.server ? [] : [[guest, server] as const];
	});
	const ceph = workload.ceph && cephAsRead(workload.ceph, live);
	const cluster = design.cluster && clusterAsRead(design.cluster, live);
	return withGuestsAt(
		{...design, cluster, workload: {...workload, services: guests, ceph}},
		new Map(moves),
	);
}

function guestAsRead(guest: Guest, {unmanaged, vmids}: Live): Guest {
	const vmid = vmids.get(guest.name);
	return {
		...guest,
		highlyAvailable: guest.highlyAvailable && !unmanaged.has(guest.name),
		...(vmid !== undefined && {vmid}),
	};
}

/** Adjusts the votes to those that corosync reports. It still expects the vote of a removed node that remains in its list. */
function clusterAsRead(designed: Cluster, {votes}: Live): Cluster {
	if (votes === null) {
		return designed;
	}
	const members = designed.members.map(member => ({
		...member,
		votes: votes.members.get(member.device) ?? member.votes,
	}));
	const expectsMoreVotes = votes.expected > allVotes({members, qdevice: designed.qdevice});
	const quorum = {
		...designed.quorum,
		...(expectsMoreVotes && {expectedVotes: votes.expected}),
		...(votes.needed > 1 && {twoNode: false}),
	};
	return {...designed, members, quorum};
}

/** Adjusts Ceph to the reported state. A host whose OSDs are all out holds no copy once every placement group is clean. */
function cephAsRead(designed: Ceph, {ceph, osds, pool}: Live): Ceph {
	const isWeaker = pool !== null && pool.size - pool.minSize < designed.size - designed.minSize;
	const isRebuilt = (host: DeviceId): boolean =>
		ceph?.unclean.length === 0 && osds?.get(host)?.every(({isIn}) => !isIn) === true;
	return {
		...designed,
		...(isWeaker && {size: pool.size, minSize: pool.minSize}),
		osdHosts: designed.osdHosts.filter(({device}) => !isRebuilt(device)),
	};
}
