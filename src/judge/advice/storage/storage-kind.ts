import {difference} from 'es-toolkit/array';
import {intersects, minOf} from '../../../core/lists.ts';
import type {DesignSpec} from '../../../model/design/design.types.ts';
import {drop, entryOf} from '../../../model/edit/spec.ts';
import {addCeph, dropStore, ADDED_OSDS_PER_NODE} from '../../../model/edit/storage.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {
	type InterfaceChoice,
	interfaceNames,
	portOn,
} from '../../../model/network/interface-choice.ts';
import {pathFigures} from '../../../model/network/queries/figures.ts';
import {areEndsJoined} from '../../../model/network/queries/joined-ends.ts';
import {memberIds} from '../../../model/network/queries/lookup.ts';
import {isRented} from '../../../model/network/queries/rented.ts';
import {sharedStores} from '../../../model/workload/storage/index.ts';
import {guestsOn, type Store} from '../../../model/workload/storage/kind.ts';
import {storagePaths} from '../../../model/workload/storage-paths.ts';
import {storeText} from '../../../model/workload/store-text.ts';
import {
	type RepairKind,
	listWrittenNetworks,
	type DesignAsWritten,
	type Repair,
} from '../_change.ts';
import {DATA_MOVES} from './_data-move.ts';
import {failTogether} from './_disk-paths.ts';
import type {ProblemToRepair} from '../_problems.ts';
import {formatNamesBriefly} from '../_repair.ts';
import {chooseReplicaGroups} from '../guests/_replica-groups.ts';
import {COST_TIERS} from '../_purchase.ts';
import {workerNodes} from '../guests/_workers.ts';
import {isProxmox} from '../../checks/_vendor-rules.ts';

/** Ceph needs at least three servers and a network of 10 Gbit/s (pve-docs, pveceph). */
const CEPH_MIN = {nodes: 3, rateBps: 10e9} as const;

/** Moves guests to ZFS replication or Ceph, from a store that no setting or spare part can make redundant. */
export const storageKind: RepairKind = (design, problem) => {
	const {network} = design;
	const stores = sharedStores(network).filter(
		store => guestsOn(network.workload, store.name).length > 0 && isUnfit(network, store, problem),
	);

	const nodes = memberIds(network).length;
	if (!isProxmox(network) || nodes < 2 || stores.length === 0) {
		return [];
	}
	const ceph = stores.some(({name}) => name === 'ceph') ? [] : toCeph(design, stores);
	// With a fourth node to rebuild on, Ceph is preferred to replication, because it loses no writes.
	const prefersCeph = ceph.length > 0 && nodes > CEPH_MIN.nodes;
	return [
		...ceph.map(proposal => ({...proposal, costTierMin: COST_TIERS.redesign})),
		{
			...toReplication(design, stores),
			costTierMin: prefersCeph ? COST_TIERS.lastResort : COST_TIERS.redesign,
		},
	];
};

const LOAD_CAUSES: ReadonlySet<ProblemToRepair['cause']> = new Set([
	'ring-and-storage',
	'ring-under-load',
]);

const slowestStorageBps = (network: Network): number =>
	minOf(storagePaths(network).map(({path}) => pathFigures(network, path).rateBps ?? 0));

const isSlowAtHoster = (network: Network): boolean =>
	isRented(network) && slowestStorageBps(network) < CEPH_MIN.rateBps;

/**
 * Whether a store must be replaced: Gluster on Proxmox VE 9, Ceph on two nodes or on a hoster's slow ports, or a store whose
 * servers are lost in one failure. An array gets a second controller instead.
 */
function isUnfit(network: Network, store: Store, {cause, losses}: ProblemToRepair): boolean {
	const {name, dataHosts} = store;
	if (cause === 'features-supported') {
		return network.cluster?.preset === 'proxmox-ve-9' && name.startsWith('gluster:');
	}
	if (LOAD_CAUSES.has(cause)) {
		return name === 'ceph' && isSlowAtHoster(network);
	}
	if (losses.some(loss => loss.store !== null) && losses.every(loss => loss.store !== name)) {
		return false;
	}
	const controllers = network.workload.arrays.flatMap(array => array.controllers);
	if (name === 'ceph') {
		return hasTooFewNodes(network, store);
	}
	return (
		(dataHosts.length === 1 || failTogether(network, store, losses)) &&
		!intersects(dataHosts, controllers)
	);
}

/** A stretch cluster gets a second node at each site instead. */
const hasTooFewNodes = (network: Network, {dataHosts}: Store): boolean =>
	network.workload.ceph?.tiebreaker === null &&
	Math.max(workerNodes(network).length, dataHosts.length) < CEPH_MIN.nodes;

const guestsOf = ({workload}: Network, stores: readonly Store[]) =>
	stores.flatMap(({name}) => guestsOn(workload, name));

const namesOf = (stores: readonly Store[]): string =>
	formatNamesBriefly(stores.map(({name}) => storeText(name)));

/** The interface that all nodes have, and that these stores use. One that leads only to a NAS does not count. */
function storagePort(
	design: DesignAsWritten,
	stores: readonly Store[],
): InterfaceChoice | undefined {
	const nodes = memberIds(design.network);
	const ends = stores.flatMap(store => store.networks.flat());
	return listWrittenNetworks(design).find(({over}) => {
		const [first, ...others] = ends.filter(
			end => nodes.includes(end.device) && end.port === portOn(over, end.device),
		);
		return (
			first !== undefined && others.every(other => areEndsJoined(design.network, [first, other]))
		);
	})?.over;
}

function toReplication(design: DesignAsWritten, stores: readonly Store[]): Repair {
	const {spec, network} = design;
	const groups = chooseReplicaGroups(design, guestsOf(network, stores));
	const hasOwnNetwork =
		(spec.traffic?.replication?.over ?? spec.traffic?.migration?.over) !== undefined;
	const over = hasOwnNetwork ? undefined : storagePort(design, stores);
	// The disks of a store on the nodes become their pools, and a node that replicates has one already.
	const owners = [
		...stores.flatMap(({dataHosts}) => dataHosts),
		...network.workload.services.flatMap(({server, replication}) =>
			replication === null ? [] : [server, ...replication.devices],
		),
	];
	const hosts = new Set([...groups.values()].flat());
	return {
		id: 'storage-kind:replication',
		title:
			`Replace ${namesOf(stores)} with local ZFS: replicate each guest to another node` +
			`${over === undefined ? '' : ` over ${interfaceNames(over)}`}, and restrict it to the nodes that have its disk.`,
		extras: {'zfs-disks': difference([...hosts], owners).length},
		weakens: `A failover loses what was written since the last replication, which runs every 15 minutes. ${DATA_MOVES}`,
		change(draft) {
			for (const [{name, server, highlyAvailable}, group] of groups) {
				const guest = entryOf(draft.services, name);
				['storage', 'strict', 'group'].forEach(key => drop(guest, key));
				guest.replication = {to: group.filter(node => node !== server)};
				if (highlyAvailable) {
					guest.group = [...group];
				}
			}
			if (over !== undefined) {
				((draft.traffic ??= {}).replication ??= {}).over = over;
			}
			stores.forEach(({name}) => dropStore(draft, name));
		},
	};
}

function toCeph(design: DesignAsWritten, stores: readonly Store[]): readonly Repair[] {
	const {network} = design;
	const nodes = memberIds(network);
	const move = (draft: DesignSpec): void => {
		for (const {name} of guestsOf(network, stores)) {
			entryOf(draft.services, name).storage = 'ceph';
		}
		stores.forEach(({name}) => dropStore(draft, name));
	};
	const id = 'storage-kind:ceph';
	if (nodes.length < CEPH_MIN.nodes) {
		return [];
	}
	if (network.workload.ceph !== null) {
		const title = `Move the guests’ disks to Ceph, and remove ${namesOf(stores)}.`;
		return [{id, title, weakens: DATA_MOVES, change: move}];
	}
	const over = storagePort(design, stores);
	if (over === undefined || slowestStorageBps(network) < CEPH_MIN.rateBps) {
		return [];
	}
	return [
		{
			id,
			title: `Replace ${namesOf(stores)} with Ceph over ${interfaceNames(over)}, with ${ADDED_OSDS_PER_NODE} OSDs on each node.`,
			weakens: `Ceph takes memory on every node, and three times the space of the data. ${DATA_MOVES}`,
			change(draft) {
				move(draft);
				addCeph(draft, nodes, over);
			},
		},
	];
}
