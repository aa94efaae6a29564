/** Ceph as the guests of each node experience it, from what was reported and, where nothing was, from the paths. */
import {uniq} from 'es-toolkit/array';
import type {DeviceId} from '../../../core/ids.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {CEPH_POOL} from '../../../model/network/queries/ceph-pool.ts';
import {guestNamed} from '../../../model/network/queries/moved-guests.ts';
import {effectiveDaemon} from '../../interface/effective.ts';
import type {GuestsByHand} from '../guests-by-hand.ts';
import {type StoreView, usableStores, type WorkloadState} from '../../interface/workload-state.ts';
import type {BrokenParts} from '../tcp-paths.ts';
import {cephClients, cephUsers, monitorsInQuorum} from './unwatched.ts';
import {hasKind} from '../../../core/of-kind.ts';

type Views = ReadonlyMap<DeviceId, StoreView>;

type Circumstances = {
	/** The devices that are off or frozen. */
	readonly idle: ReadonlySet<DeviceId>;
	readonly broken: BrokenParts;
	readonly byHand: GuestsByHand;
};

export type CephViews = {
	readonly workload: WorkloadState;
	/** The nodes that count as able to use Ceph, although neither a report nor the paths prove it. */
	readonly unproven: readonly DeviceId[];
};

const BLOCKED: StoreView = {state: 'blocked', members: []};

export function withCephViews(
	network: Network,
	state: WorkloadState,
	{idle, broken, byHand}: Circumstances,
): CephViews {
	// The store `ceph` has the monitors' reports. `CEPH_POOL` has the clients', and exists only where the engine runs OSDs.
	const reported = state.stores.get('ceph');
	const pool = state.stores.get(CEPH_POOL);
	if (reported === undefined && pool === undefined) {
		return {workload: state, unproven: []};
	}
	const monitors = withoutFrozen(reported ?? new Map(), broken);
	const stores = new Map(
		usableStores({...state, stores: new Map(state.stores).set('ceph', monitors)}, idle),
	);
	const views = new Map(stores.get('ceph'));
	const migrationHosts = [...byHand.hosts].flatMap(([name, host]) =>
		guestNamed(network, name)?.storage === 'ceph' ? host : [],
	);
	const unwatched = uniq([...views.keys(), ...cephClients(network), ...migrationHosts]).filter(
		node => !idle.has(node) && (pool === undefined || !views.has(node)),
	);
	const unproven: DeviceId[] = [];
	if (unwatched.length > 0) {
		const members = monitorsInQuorum(monitors, idle);
		const {possible, certain} = cephUsers(network, broken, members);
		// Where the engine runs OSDs, its clients show whether the pool takes writes at all.
		const takesWrites = pool === undefined || monitorsInQuorum(views, idle).length > 0;
		for (const node of unwatched) {
			const view = views.get(node) ?? {state: 'available', members};
			views.set(node, takesWrites && possible.has(node) ? view : {...view, state: 'blocked'});
		}
		unproven.push(
			...unwatched.filter(node => views.get(node)?.state === 'available' && !certain.has(node)),
		);
	}
	return {workload: {...state, stores: stores.set('ceph', views)}, unproven};
}

/** A frozen monitor reports nothing, so its last report is stale. The clients on its node use another one. */
function withoutFrozen(monitors: Views, {effects}: BrokenParts): Views {
	const isFrozen = (device: DeviceId): boolean =>
		effectiveDaemon({device, daemon: 'ceph-mon'}, effects) === 'frozen';
	if (!hasKind(effects, 'daemon')) {
		return monitors;
	}
	const others = [...monitors].flatMap(([node, view]) => (isFrozen(node) ? [] : view));
	const answer = others.find(({state}) => state === 'available') ?? BLOCKED;
	return new Map([...monitors].map(([node, view]) => [node, isFrozen(node) ? answer : view]));
}
