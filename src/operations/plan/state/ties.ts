/** Finds the ties of a running cluster's guests: whatever can keep a guest on its node, such as a lock, its HA state or a local disk. */
import {buildImportedCluster} from '../../import/cluster/cluster.ts';
import type {GuestConfig} from '../../import/facts.types.ts';
import type {MachineFiles} from '../../import/input/collect.ts';
import {createNotes} from '../../../model/draft/import-notes.ts';
import {isLeftBehind, obstaclesOf} from '../../import/parts/guest-needs.ts';
import {managedBy, managedIds} from '../../import/parts/managed.ts';
import type {Live, NodeObstacle} from './live.types.ts';
import {RingproofError} from '../../../core/errors.ts';
import type {Network} from '../../../model/network/network.types.ts';
import type {DeviceId} from '../../../core/ids.ts';
import {serverAt, statesOf} from './members.ts';
import {type ClusterFacts, migratabilityOf} from './migration.ts';

export type Ties = Pick<
	Live,
	'vmids' | 'unmanaged' | 'unmovable' | 'migratability' | 'locks' | 'obstacles'
>;

export type GuestOnNode = {readonly guest: GuestConfig; readonly node: DeviceId};

/** Collects the ties of these guests, which are keyed by their names in the design. */
export function tiesOf(
	guests: ReadonlyMap<string, GuestOnNode>,
	cluster: ClusterFacts,
	machines: readonly MachineFiles[],
): Ties {
	const {design, facts} = cluster;
	const byName = <Value>(
		valueOf: (placed: GuestOnNode, name: string) => Value | null,
	): ReadonlyMap<string, Value> =>
		new Map(
			[...guests].flatMap(([name, placed]) => {
				const value = valueOf(placed, name);
				return value === null ? [] : [[name, value] as const];
			}),
		);
	const isHaRead = statesOf(facts, 'ha').length > 0 || facts.haResources.length > 0;
	const managed = managedIds(facts);
	const haStates = new Map(facts.haServices.map(service => [service.id, service.state]));
	// A manager that is disarmed in the mode `ignore` shows that in its status alone.
	const isManaged = (guest: GuestConfig): boolean =>
		managed.has(haId(guest)) && haStates.get(haId(guest)) !== 'ignored';
	const migratability = byName((placed, name) =>
		migratabilityOf({...placed, name, isManaged: isManaged(placed.guest)}, cluster),
	);
	return {
		vmids: byName(({guest}) => Number(guest.id)),
		unmanaged: new Set(
			[...guests].flatMap(([name, {guest}]) => (isHaRead && !isManaged(guest) ? name : [])),
		),
		unmovable: byName(({guest}, name) =>
			haStates.get(haId(guest)) === 'error'
				? 'its HA state is `error`'
				: (migratability.get(name)?.refusal ?? null),
		),
		migratability,
		locks: byName(({guest}) => guest.lock),
		obstacles: guests.size === 0 ? new Map() : byName(obstacleFinder(design, machines)),
	};
}

const haId = ({kind, id}: GuestConfig): string => `${kind === 'vm' ? 'vm' : 'ct'}:${id}`;

/**
 * Returns a function that finds the nodes on which a guest cannot work. It finds none if the files cannot be imported
 * as a cluster.
 */
function obstacleFinder(
	design: Network,
	machines: readonly MachineFiles[],
): (placed: GuestOnNode) => readonly NodeObstacle[] {
	const notes = createNotes();
	try {
		const cluster = buildImportedCluster(machines, notes, []);
		const rulesOf = managedBy(cluster, notes);
		return ({guest, node: home}) => {
			const server =
				cluster.members.find(({name}) => serverAt(design, name) === home)?.name ?? home;
			return obstaclesOf(guest, {...rulesOf(haId(guest), server), server}, cluster).flatMap(
				({node: name, why, effect}) => {
					const node = serverAt(design, name);
					// A migration copies the disks that replication leaves out.
					const isCopied =
						effect === 'shown' && guest.volumes.some(volume => isLeftBehind(volume, cluster.facts));
					return node === undefined || isCopied
						? []
						: {node, why, isCertain: effect !== 'may-block'};
				},
			);
		};
	} catch (error) {
		if (error instanceof RingproofError) {
			return () => [];
		}
		throw error;
	}
}
