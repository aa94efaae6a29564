/**
 * The current state of the storage, the guests and the floating addresses, computed from the events of a history. Each
 * node reports for itself, so two nodes can disagree about the same store.
 */
import {isSubset, uniq} from 'es-toolkit/array';
import type {DeviceId} from '../../core/ids.ts';
import {CEPH_POOL, cephPool} from '../../model/network/queries/ceph-pool.ts';
import {leasedDisk} from '../../model/network/queries/leases.ts';
import {type Belief, isQuorate} from './beliefs.ts';
import type {Network} from '../../model/network/network.types.ts';
import {movedGuests} from '../../model/network/queries/moved-guests.ts';
import type {Guest} from '../../model/network/workload.types.ts';
import type {Happening, HistoryEvent, StoreState} from './history.types.ts';
import {keyJoiner} from '../../core/key-joiner.ts';
import {memoize} from '../../core/memoize.ts';
import {haGuests} from '../../model/workload/ha-rules.ts';
import {lacksPathToDisk, storageGaps, usersAsBuilt} from '../../model/workload/storage-gaps.ts';
import {sharedStores} from '../../model/workload/storage/index.ts';
import {onNewEvents} from './events.ts';
import {getOrCreate} from '../../core/get-or-create.ts';
import {devicesOfEnds} from '../../model/workload/storage/kind.ts';

/** What one node last reported about one store. */
export type StoreView = {
	readonly state: StoreState;
	/** The monitors, copies or controllers that the node sees. */
	readonly members: readonly DeviceId[];
};

export type WorkloadState = {
	/** Each node's view, by the store's name. Ceph has two entries: `ceph` for its monitors and `CEPH_POOL` for its clients. */
	readonly stores: ReadonlyMap<string, ReadonlyMap<DeviceId, StoreView>>;
	/**
	 * The nodes that hold each exclusive resource: `address:NAME`, `lease:GUEST`, `service:GUEST` (the guest runs there)
	 * or `ha-lock:NODE`. More than one holder is a split brain.
	 */
	readonly holders: ReadonlyMap<string, ReadonlySet<DeviceId>>;
	/** Whether users can reach a guest, by guest and then by each node that may run it. */
	readonly reached: ReadonlyMap<string, ReadonlyMap<DeviceId, boolean>>;
};

type MutableState = {
	readonly stores: Map<string, Map<DeviceId, StoreView>>;
	readonly holders: Map<string, Set<DeviceId>>;
	readonly reached: Map<string, Map<DeviceId, boolean>>;
	/** Machines that run while their own Ceph monitor does not. */
	readonly withoutMonitor: Set<DeviceId>;
};

/** Tracks the state while a history grows. Both functions return the same object, which later calls change. */
export function followWorkload(): {
	/** Applies one event and returns the state. */
	readonly see: (event: Happening) => WorkloadState;
	/** Applies the events that the history has gained since the last `read`, and returns the state. */
	readonly read: (history: readonly HistoryEvent[]) => WorkloadState;
} {
	const state: MutableState = {
		stores: new Map(),
		holders: new Map(),
		reached: new Map(),
		withoutMonitor: new Set(),
	};
	const catchUp = onNewEvents(event => applyEvent(state, event));
	return {
		see: event => {
			applyEvent(state, event);
			return state;
		},
		read: history => {
			catchUp(history);
			return state;
		},
	};
}

/** Joins a resource's kind and name into the key under which its holders are listed, such as `service:web`. */
export const holderKey = keyJoiner(':');

/** Whether the event can change the workload state. */
export function concernsWorkload(event: Happening): boolean {
	return event.kind === 'daemon'
		? event.daemon === 'ceph-mon'
		: WORKLOAD_EVENT_KINDS.has(event.kind);
}

const WORKLOAD_EVENT_KINDS = new Set<Happening['kind']>(['storage', 'holder', 'reach', 'device']);

function applyEvent(state: MutableState, event: Happening): void {
	const {stores, holders, reached, withoutMonitor} = state;
	if (event.kind === 'daemon' && event.daemon === 'ceph-mon') {
		withoutMonitor[isDown(event.state) ? 'add' : 'delete'](event.node);
		fallBackToOtherMonitors(state);
	} else if (event.kind === 'storage') {
		getOrCreate(stores, event.store, () => new Map<DeviceId, StoreView>()).set(event.node, event);
		fallBackToOtherMonitors(state);
	} else if (event.kind === 'holder') {
		const nodes = getOrCreate(holders, event.of, () => new Set<DeviceId>());
		nodes[event.held ? 'add' : 'delete'](event.node);
	} else if (event.kind === 'reach') {
		const nodes = getOrCreate(reached, event.service, () => new Map<DeviceId, boolean>());
		nodes.set(event.node, event.reached);
	} else if (event.kind === 'device' && isDown(event.state)) {
		// A device that is off holds nothing, and its views of the stores no longer count. `reached` stays, because the users' probes report that.
		stores.forEach(views => views.delete(event.device));
		holders.forEach(nodes => nodes.delete(event.device));
		withoutMonitor.delete(event.device);
	}
}

function isDown(state: string): boolean {
	return state === 'killed' || state === 'stopped';
}

/** Ceph's clients use any monitor that answers, so a node whose own monitor is down gets the view of another one. */
function fallBackToOtherMonitors({stores, withoutMonitor}: MutableState): void {
	const views = stores.get('ceph');
	if (views === undefined || withoutMonitor.size === 0) {
		return;
	}
	const others = [...views].filter(([node]) => !withoutMonitor.has(node)).map(([, view]) => view);
	const answer = others.find(({state}) => state === 'available') ?? others[0];
	for (const node of withoutMonitor) {
		if (answer !== undefined && views.has(node)) {
			views.set(node, answer);
		}
	}
}

/**
 * Returns the stores as guests experience them, with Ceph's two entries merged into one. A node can use Ceph while its
 * writes complete and some monitor is in quorum. Without that quorum no guest starts, and the next change stops all
 * writes. A node without a client is judged by its monitor and by the other clients, except those on `downNodes`,
 * whose reports are stale.
 */
export function usableStores(
	{stores}: WorkloadState,
	downNodes: ReadonlySet<DeviceId> = new Set(),
): WorkloadState['stores'] {
	const clients = stores.get(CEPH_POOL);
	if (clients === undefined) {
		return stores;
	}
	const monitors = stores.get('ceph') ?? new Map<DeviceId, StoreView>();
	const isAvailable = (view: StoreView | undefined): boolean => view?.state === 'available';
	const quorateView = [...monitors.values()].find(isAvailable);
	const canAnyClientWrite = [...clients].some(
		([node, view]) => !downNodes.has(node) && isAvailable(view),
	);
	const views = uniq([...monitors.keys(), ...clients.keys()]).map(node => {
		const canWrite = clients.has(node)
			? isAvailable(clients.get(node))
			: canAnyClientWrite && isAvailable(monitors.get(node));
		const view: StoreView =
			canWrite && quorateView !== undefined ? quorateView : {state: 'blocked', members: []};
		return [node, view] as const;
	});
	return new Map([...[...stores].filter(([name]) => name !== CEPH_POOL), ['ceph', new Map(views)]]);
}

/** Returns events that rebuild a `WorkloadState` from an empty one. Which monitors are down is not retold, only the views that resulted from it. */
export function retell({stores, holders, reached}: WorkloadState): readonly Happening[] {
	return [
		...[...stores].flatMap(([store, views]) =>
			[...views].map(([node, {state, members}]): Happening => {
				return {kind: 'storage', node, store, state, members};
			}),
		),
		...[...holders].flatMap(([of, nodes]) =>
			[...nodes].map((node): Happening => ({kind: 'holder', node, of, held: true})),
		),
		...[...reached].flatMap(([guest, nodes]) =>
			[...nodes].map(([node, isReached]): Happening => {
				return {kind: 'reach', node, service: guest, reached: isReached};
			}),
		),
	];
}

/** Whether storage, addresses and leases are all up. The stores named in `unwatched` are ignored. */
export function isWorkloadHealthy(
	network: Network,
	state: WorkloadState,
	unwatched: readonly string[] = [],
): boolean {
	return isSubset(unwatched, degradedParts(network, state));
}

/** Names the stores of which some node does not see all members, and the addresses and leases without exactly one holder. */
export function degradedParts(network: Network, state: WorkloadState): readonly string[] {
	const {workload} = network;
	const exclusiveResources = [
		...workload.addresses.map(({name}) => `address:${name}`),
		...(leasedDisk(workload)?.guests.map(({name}) => `lease:${name}`) ?? []),
	];
	return [
		...sharedStoresOf(network)
			.filter(store => !isStoreUp(network, store, state))
			.map(({store}) => store),
		...exclusiveResources.filter(resource => state.holders.get(resource)?.size !== 1),
	];
}

/**
 * Whether each node sees the store as available and complete. A gap lists the `pairs` of ends that have no path even while nothing has failed.
 * A node need not see the other end of such a pair, and one that the gaps keep from using the store is ignored.
 */
function isStoreUp(
	network: Network,
	{store, nodes, members}: Store,
	{stores}: WorkloadState,
): boolean {
	const gaps = storageGaps(network).filter(gap => gap.store.name === store);
	// All these gaps have the same store. Without a gap this is `undefined`, and every node can use it.
	const ableNodes = gaps[0] && usersAsBuilt(network)(gaps[0].store);
	const canUse = (node: DeviceId): boolean => ableNodes?.has(node) ?? true;
	const seesEnough = (node: DeviceId, view: StoreView, count: number): boolean => {
		const unreachable = gaps
			.flatMap(({pairs}) => pairs.map(pair => devicesOfEnds(pair)))
			.flatMap(pair => (pair.includes(node) ? pair.filter(device => device !== node) : []));
		return view.members.length >= count - new Set(unreachable).size;
	};
	const isHealthy = (node: DeviceId): boolean => {
		const view = stores.get(store)?.get(node);
		return view?.state === 'available' && seesEnough(node, view, members(node));
	};
	const clients = store === 'ceph' ? [...(stores.get(CEPH_POOL) ?? [])] : [];
	const osdCount = cephPool(network)?.osds.length ?? 0;
	return (
		nodes.filter(canUse).every(isHealthy) &&
		clients.every(([node, view]) => !canUse(node) || seesEnough(node, view, osdCount))
	);
}

/** A guest whose own node has no path to its disk never starts, so nothing waits for it. */
const canStart = (network: Network, guest: Guest): boolean =>
	!lacksPathToDisk(network, guest, guest.server);

const lastFirst = memoize((guests: ReturnType<typeof haGuests>) => guests.toReversed());

/** Whether every HA guest runs on exactly one node, which can be fenced and from which it will not fail back. */
export function areGuestsHome(network: Network, {holders}: WorkloadState): boolean {
	// This runs after every event, and a node starts its last guests last.
	return lastFirst(haGuests(network)).every(({guest, name, tiers, failback}) => {
		if (!canStart(network, guest)) return true;
		const [node, ...others] = holders.get(holderKey('service', name)) ?? [];
		if (node === undefined || others.length > 0) return false;
		const mayStay = !failback || tiers[0]?.includes(node) === true;
		// `fencing` is set only under Pacemaker, which needs no lock to fence. Under Proxmox VE, a node arms its watchdog when it takes its HA lock.
		const canBeFenced =
			network.cluster?.fencing !== null ||
			holders.get(holderKey('ha-lock', node))?.has(node) === true;
		return mayStay && canBeFenced;
	});
}

/**
 * Whether the HA manager has nothing left to do: every HA guest runs on exactly one quorate node, or is off because it
 * was `stopped` on purpose.
 */
export function areGuestsSettled(
	network: Network,
	{holders, stopped}: WorkloadState & {readonly stopped?: ReadonlySet<string>},
	beliefs: ReadonlyMap<DeviceId, Belief>,
): boolean {
	// While two partitions have quorum, the manager of each is about to start the guests of the other.
	const quorate = [...beliefs.values()].filter(isQuorate);
	const isSplit = new Set(quorate.map(({members}) => members.join())).size > 1;
	return movedGuests(network).every(guest => {
		const {name} = guest;
		if (!canStart(network, guest)) return true;
		const [node, ...others] = holders.get(holderKey('service', name)) ?? [];
		if (stopped?.has(name) === true) {
			return node === undefined;
		}
		const belief = node === undefined ? undefined : beliefs.get(node);
		return !isSplit && others.length === 0 && isQuorate(belief);
	});
}

type Store = {
	readonly store: string;
	/** The nodes that report the store's state. */
	readonly nodes: readonly DeviceId[];
	/** How many copies, votes or controllers a node sees when nothing is lost. */
	readonly members: (node: DeviceId) => number;
};

/** Lists the shared stores. sanlock's lockspace counts as one. */
export function sharedStoresOf(network: Pick<Network, 'workload'>): readonly Store[] {
	return storesIn(network.workload);
}

const storesIn = memoize((workload: Network['workload']): readonly Store[] => {
	const stores = sharedStores({workload}).map(({name, status}) => ({store: name, ...status}));
	const hosts = leasedDisk(workload)?.hosts.map(({device}) => device) ?? [];
	const leases = {store: 'sanlock', nodes: hosts, members: () => hosts.length};
	return [...stores, ...(hosts.length === 0 ? [] : [leases])];
});
