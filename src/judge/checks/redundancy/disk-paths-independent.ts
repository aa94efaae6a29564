import {isSubset, uniq} from 'es-toolkit/array';
import {counted, listed, oneOrMany, joined, folded} from '../../../core/text.ts';
import {groupBy} from '../../../core/group-by.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {controllersOf, pathsOf} from '../../../model/network/queries/disk-paths.ts';
import {portKey} from '../../../model/network/queries/lookup.ts';
import {shareSegment} from '../../../model/network/queries/shared-segments.ts';
import type {SharedDisk} from '../../../model/network/workload.types.ts';
import type {Check, Cost} from '../check.types.ts';
import {CANNOT_START, failed, notApplicable, passed, withOutcomeTitle} from '../_outcome.ts';
import {failsFor, about} from '../_costs.ts';
import type {Failure} from '../../../outcome/catalogue/failure.types.ts';
import {failuresOf, isSmallPart} from '../../../outcome/catalogue/failures.ts';
import type {SurvivingState} from '../../../outcome/forecast/surviving-state.types.ts';
import {forecastSurvivingStates} from '../../../outcome/forecast/surviving-states.ts';

const TEXT = {
	shared: (disk: string, users: readonly string[], parts: readonly string[]) =>
		`If ${joined(folded(parts), 'or')} fails, ${listed(users)} can lose every path to ${disk}.`,
};

export const diskPathsIndependent: Check = {
	id: 'disk-paths-independent',
	titles: {
		pass: 'The paths to shared disks share no component',
		fail: 'The paths to a shared disk share a component',
	},
	category: 'redundancy',
	source:
		'multipath(8): a disk survives the loss of a path for as long as there is another one. Paths through one switch or NIC are lost together.',
	gate: false,
	figures: {sharedParts: 'count'},
	costs: listCosts,
	judge({network}) {
		const disks = listMultipathDisks(network);
		if (disks.length === 0) {
			return notApplicable('No shared disk has several paths.');
		}
		const losses = findSharedParts(network);
		if (losses === null) {
			return CANNOT_START;
		}
		const [first] = losses;
		const values = {disks: disks.length, sharedParts: losses.length};
		for (const {name, multipath} of disks) {
			const deadPorts = multipath?.idlePorts.map(portKey) ?? [];
			if (deadPorts.length > 0) {
				return failed(
					{
						reason: `${listed(deadPorts)} ${oneOrMany(deadPorts, 'reaches', 'reach')} no target of ${name}, even while nothing has failed.`,
						remedy:
							'Check the cables, VLANs and addresses of these interfaces, or take them out of `over`.',
					},
					values,
				);
			}
		}
		const mixed = disks.find(disk => usersInOneSegment(network, disk).length > 0);
		if (first === undefined && mixed !== undefined) {
			const reason =
				`The paths from ${listed(usersInOneSegment(network, mixed))} to ${mixed.name} are in one broadcast domain. ` +
				'Linux may answer ARP for all of them on one NIC, and a broadcast storm hits them together.';
			return failed({reason, remedy: 'Give each path its own subnet and VLAN.'}, values);
		}
		return first === undefined
			? withOutcomeTitle(
					'No switch or cable carries every path to a shared disk',
					passed(
						`Each node keeps a path to ${counted(disks.length, 'shared disk')} if a switch or a cable fails.`,
						values,
					),
				)
			: failed(
					{
						reason: TEXT.shared(
							first.disk.name,
							uniq(losses.filter(({disk}) => disk === first.disk).flatMap(({users}) => users)),
							losses.filter(({disk}) => disk === first.disk).map(({title}) => title),
						),
						remedy:
							'Run each path over a NIC, a cable and a switch of its own, to a port of its own on each controller.',
					},
					values,
				);
	},
};

/** Servers that reach the disk by several interfaces, all in one broadcast domain. */
function usersInOneSegment(network: Network, disk: SharedDisk): readonly string[] {
	const initiators = pathsOf(disk).flatMap(path => path.initiators);
	return [...groupBy(initiators, ({device}) => device)].flatMap(([server, [first, ...rest]]) => {
		const others = rest.filter(({port}) => port !== first.port);
		const isMixed = others.length > 0 && others.every(end => shareSegment(network, first, end));
		return isMixed ? server : [];
	});
}

/** Whether the failure takes all of the disk's controllers, in which case its paths are not to blame. */
function takesAllControllers(disk: SharedDisk, {damage}: Failure): boolean {
	const dead = [...(damage.devices ?? [])];
	return isSubset(dead, controllersOf(disk));
}

/** Lists the servers that could use the disk before the failure, and still run after it but cannot use the disk. */
function listCutOffServers(
	{store}: SharedDisk,
	healthy: SurvivingState,
	after: SurvivingState,
): readonly string[] {
	const before = [...(healthy.users.get(store) ?? [])];
	return before.filter(id => after.powered.has(id) && after.users.get(store)?.has(id) !== true);
}

const listMultipathDisks = ({workload}: Network): readonly SharedDisk[] =>
	workload.sharedDisks.filter(({multipath}) => multipath !== null);

/** Lists the failures that cut every path of a disk for some server. Returns `null` if the cluster cannot start. */
function findSharedParts(network: Network) {
	const failures = failuresOf(network).filter(failure => !isSmallPart(failure));
	const found = forecastSurvivingStates(network, failures);
	return (
		found &&
		listMultipathDisks(network).flatMap(disk =>
			failures.flatMap((failure, index) => {
				const after = found.after[index];
				const users =
					after === undefined || takesAllControllers(disk, failure)
						? []
						: listCutOffServers(disk, found.healthy, after);
				return users.length === 0 ? [] : [{disk, users, id: failure.id, title: failure.title}];
			}),
		)
	);
}

function listCosts(network: Network): readonly Cost[] {
	return failsFor([
		...(findSharedParts(network) ?? []).map(({disk, id}) => about`${disk.store} without ${id}`),
		...listMultipathDisks(network).flatMap(disk => [
			...(disk.multipath?.idlePorts.map(portKey) ?? []),
			...usersInOneSegment(network, disk),
		]),
	]);
}
