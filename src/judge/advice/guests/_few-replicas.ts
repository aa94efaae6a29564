/** Chooses a few replicas to move, so that no failure overfills a node. The guests themselves stay where they are. */
import type {DeviceId} from '../../../core/ids.ts';
import {sum} from '../../../core/lists.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {deviceOf} from '../../../model/network/queries/lookup.ts';
import type {Guest} from '../../../model/network/workload.types.ts';
import {diskUsage} from '../../../model/workload/capacity.ts';
import {togetherSets} from '../../../model/workload/ha-rules.ts';
import {hostMemoryMargins} from '../../assumptions/host-memory.ts';
import type {CausedLoss} from '../_caused-losses.ts';
import {type Loads, memoryAfterFailures} from './_loads.ts';
import {listAntiAffinityNodes} from './_replica-groups.ts';
import {workerNodes} from './_workers.ts';

/** Returns the new target of each replica that moves, or none if the nodes have no room. `movable` are the guests with one replica. */
export function chooseFewReplicas(
	network: Network,
	movable: readonly Guest[],
	losses: readonly CausedLoss[],
): ReadonlyMap<Guest, DeviceId> {
	const overflows = losses.flatMap(loss =>
		memoryAfterFailures(network, [loss]).map(loads => ({
			loads,
			dead: loss.after?.dead ?? new Set<DeviceId>(),
		})),
	);
	// If it can, it leaves room for the most that a host may keep for itself, so that no question about that remains.
	const roomy = makeRoom(network, movable, {overflows, margins: hostMemoryMargins(network)});
	return roomy.size > 0 ? roomy : makeRoom(network, movable, {overflows, margins: new Map()});
}

type Demand = {
	readonly overflows: readonly {readonly loads: Loads; readonly dead: ReadonlySet<DeviceId>}[];
	/** The memory that each node has to keep free. */
	readonly margins: ReadonlyMap<DeviceId, number>;
};

function makeRoom(network: Network, movable: readonly Guest[], {overflows, margins}: Demand) {
	const targets = new Map<Guest, DeviceId>();
	const failures = overflows.map(({loads, dead}) => ({
		overfilled: [...loads].filter(([, {freeBytes}]) => freeBytes < 0),
		dead,
		freeBytes: new Map(
			[...loads].map(([node, {freeBytes}]) => [node, freeBytes - (margins.get(node) ?? 0)]),
		),
	}));
	const failuresOf = ({server}: Guest) => failures.filter(({dead}) => dead.has(server));
	const roomOn = (node: DeviceId, guest: Guest): number =>
		Math.min(
			...failuresOf(guest).map(({dead, freeBytes}) =>
				dead.has(node) ? -1 : (freeBytes.get(node) ?? -1),
			),
		);
	const nodes = workerNodes(network);
	const findTarget = (guest: Guest): DeviceId | undefined =>
		nodes
			.filter(node => roomOn(node, guest) >= guest.memoryBytes)
			.sort((a, b) => roomOn(b, guest) - roomOn(a, guest))
			.find(node => mayHold(network, guest, {node, targets}));
	for (const {overfilled, freeBytes} of failures) {
		for (const [full, {arrived}] of overfilled) {
			const lackingBytes = (): number => -(freeBytes.get(full) ?? 0);
			while (lackingBytes() > 0) {
				const bySize = arrived
					.filter(guest => movable.includes(guest) && !targets.has(guest))
					.sort((a, b) => a.memoryBytes - b.memoryBytes);
				// The smallest guest that makes enough room goes, or else the largest.
				const enough = bySize.filter(({memoryBytes}) => memoryBytes >= lackingBytes());
				const guest = [...enough, ...bySize.toReversed()].find(
					one => findTarget(one) !== undefined,
				);
				const target = guest && findTarget(guest);
				if (guest === undefined || target === undefined) {
					return new Map<Guest, DeviceId>();
				}
				targets.set(guest, target);
				for (const failure of failuresOf(guest)) {
					add(failure.freeBytes, full, guest.memoryBytes);
					add(failure.freeBytes, target, -guest.memoryBytes);
				}
			}
		}
	}
	return targets;
}

const add = (amounts: Map<DeviceId, number>, node: DeviceId, bytes: number) =>
	amounts.set(node, (amounts.get(node) ?? 0) + bytes);

type Place = {readonly node: DeviceId; readonly targets: ReadonlyMap<Guest, DeviceId>};

/** Whether a node is as safe for the guest as its present target, the affinity rules allow it, and its disk fits there beside the replicas that have moved already. */
function mayHold(network: Network, guest: Guest, {node, targets}: Place): boolean {
	const usage = diskUsage(network).find(({server}) => server === node);
	const device = deviceOf(network, node);
	const totalBytes = (device.kind === 'server' ? device.resources?.diskBytes : null) ?? Infinity;
	const movedBytes = sum(
		[...targets].map(([{diskBytes}, target]) => (target === node ? diskBytes : 0)),
	);
	const failsWithHome = (other: DeviceId): boolean =>
		network.failureDomains.some(
			({devices}) => devices.includes(guest.server) && devices.includes(other),
		);
	return (
		(!failsWithHome(node) || (guest.replication?.devices ?? []).every(failsWithHome)) &&
		(togetherSets(network).get(guest.name) ?? []).every(other => other === guest) &&
		!listAntiAffinityNodes(network, guest).includes(node) &&
		(usage?.localBytes ?? 0) + (usage?.copyBytes ?? 0) + movedBytes + guest.diskBytes <= totalBytes
	);
}
