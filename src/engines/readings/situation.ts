/** Computes the state of the cluster and its workload at a moment, from the history. */
import type {DeviceId} from '../../core/ids.ts';
import {memoize, memoizeByList} from '../../core/memoize.ts';
import {type Belief, followBeliefs, isQuorate} from '../interface/beliefs.ts';
import type {Effect} from '../interface/effect.types.ts';
import {followGuestsByHand, type GuestsByHand} from './guests-by-hand.ts';
import type {Happening, HistoryEvent} from '../interface/history.types.ts';
import {
	concernsWorkload,
	followWorkload,
	type WorkloadState,
	sharedStoresOf,
} from '../interface/workload-state.ts';
import type {Network} from '../../model/network/network.types.ts';
import {memberIds, portKey} from '../../model/network/queries/lookup.ts';
import type {BrokenParts} from './tcp-paths.ts';
import {type CephViews, withCephViews} from './ceph/views.ts';
import {followFailedWrites, startedOn} from './guest-places.ts';
import {onNewEvents} from '../interface/events.ts';
import {getOrCreate} from '../../core/get-or-create.ts';
import {guestNamed} from '../../model/network/queries/moved-guests.ts';
import {uniq} from 'es-toolkit/array';

type IdlePorts = {
	/** The NICs of bonds and the ports of bridges that are known not to forward, as `device.port`. */
	readonly idle: readonly string[];
	/** Whether all others do. Only the simulator records every port. */
	readonly isComplete: boolean;
};

export type RunSituation = {
	readonly beliefs: ReadonlyMap<DeviceId, Belief>;
	readonly workload: WorkloadState;
	/** The devices that are off or frozen. */
	readonly idle: ReadonlySet<DeviceId>;
	/** The nodes that were off and have not had quorum since. */
	readonly awaitingQuorum: ReadonlySet<DeviceId>;
	readonly byHand: GuestsByHand;
	/** The guests that have had a write fail since their start, each with its node. */
	readonly failedWrites: ReadonlyMap<string, DeviceId>;
	/** The active effects and the idle devices. The object is kept until either changes, because it is the key of the path cache. */
	readonly broken: BrokenParts;
	readonly ports: IdlePorts;
	/** The nodes that count as able to use Ceph, although neither a report nor the paths prove it. */
	readonly unprovenCephUsers: readonly DeviceId[];
};

/** Tracks the situation while a history grows. */
export function followSituation(network: Network): {
	readonly see: (event: Happening) => RunSituation;
	/** Returns the situation at the end of the history. Each call reads only the new events. */
	readonly read: (history: readonly HistoryEvent[]) => RunSituation;
} {
	const beliefs = followBeliefs(memberIds(network));
	const workload = followWorkload();
	const idle = new Set<DeviceId>();
	const awaitingQuorum = new Set<DeviceId>();
	const faults = new Map<string, readonly Effect[]>();
	const shutDown = new Set<DeviceId>();
	let broken = brokenOf(network, {effects: [], devices: []});
	const seeGuests = followGuestsByHand(network);
	let byHand: GuestsByHand = {stopped: new Set(), hosts: new Map()};
	const writes = followFailedWrites(network);
	let ports: IdlePorts = {idle: [], isComplete: false};

	let seen: CephViews | null = null;
	const now = (): RunSituation => {
		seen ??= withCephViews(network, workload.read([]), {idle, broken, byHand});
		return {
			beliefs: beliefs.read([]),
			workload: seen.workload,
			idle,
			awaitingQuorum,
			byHand,
			failedWrites: writes.failed,
			broken,
			ports,
			unprovenCephUsers: seen.unproven,
		};
	};
	const note = (event: Happening): void => {
		if (event.kind === 'device') {
			idle[event.state === 'running' ? 'delete' : 'add'](event.device);
			shutDown[event.state === 'stopped' ? 'add' : 'delete'](event.device);
		} else if (event.kind === 'fault') {
			faults.set(event.id, event.action === 'start' ? event.effects : []);
		}
		if (event.kind === 'device' || event.kind === 'fault') {
			broken = brokenOf(network, {
				effects: [...faults.values()].flat(),
				devices: [...idle],
				shutDown: [...shutDown],
			});
		}
		ports = portsAfter(ports, event);
		byHand = seeGuests(event);
		noteBoots(awaitingQuorum, event, beliefs.see(event));
		writes.see(event, {workload: workload.see(event), byHand, awaitingQuorum});
		seen = mayChangeStores(event) ? null : seen;
	};
	const catchUp = onNewEvents(note);
	return {
		see: event => {
			note(event);
			return now();
		},
		read: history => {
			catchUp(history);
			return now();
		},
	};
}

/** A run has several readers. They get the same object for the same state, and so share the paths that were searched. */
function brokenOf(network: Network, parts: BrokenParts): BrokenParts {
	const {effects, devices, shutDown = []} = parts;
	const known = statesOf(network)(effects);
	const key = `${devices.join(' ')}/${shutDown.join(' ')}`;
	return getOrCreate(known, key, () => parts);
}

const statesOf = memoize<Network, (effects: BrokenParts['effects']) => Map<string, BrokenParts>>(
	() => memoizeByList(() => new Map()),
);

/** Whether the event can change who may use a store. */
export const mayChangeStores = (event: Happening): boolean =>
	event.kind === 'fault' ||
	(event.kind !== 'holder' && event.kind !== 'reach' && concernsWorkload(event));

function portsAfter(before: IdlePorts, event: Happening): IdlePorts {
	if (event.kind !== 'bond-port' && event.kind !== 'bridge-port') {
		return before;
	}
	const key = portKey({device: event.node, port: event.port});
	const others = before.idle.filter(port => port !== key);
	const forwards = event.state === 'attached' || event.state === 'forwarding';
	return {idle: forwards ? others : [...others, key], isComplete: event.isSimulated === true};
}

function noteBoots(
	waiting: Set<DeviceId>,
	event: Happening,
	beliefs: RunSituation['beliefs'],
): void {
	const isOff = event.kind === 'device' && event.state !== 'running' && event.state !== 'frozen';
	if (isOff && beliefs.has(event.device)) {
		waiting.add(event.device);
	}
	for (const node of waiting) {
		if (isQuorate(beliefs.get(node))) {
			waiting.delete(node);
		}
	}
}

/** Returns the situation after these events, which must be sorted by time. */
export const situationAfter = (network: Network, events: readonly HistoryEvent[]): RunSituation =>
	followSituation(network).read(events);

/** Returns the nodes on which a guest works. It does not while its disk does not answer, after a failed write, or while its node has booted without quorum. */
export function guestHosts(
	network: Network,
	name: string,
	situation: RunSituation,
): readonly DeviceId[] {
	const guest = guestNamed(network, name);
	if (guest === undefined) {
		return [];
	}
	const {workload, idle, failedWrites} = situation;
	// A local disk has no views, and neither has a store that the engine leaves out.
	const views = workload.stores.get(guest.storage);
	const hasDisk = (host: DeviceId): boolean =>
		views === undefined || views.get(host)?.state === 'available';
	return startedOn(network, guest, situation).filter(
		host => !idle.has(host) && hasDisk(host) && failedWrites.get(name) !== host,
	);
}

/** The running servers that use a store. Ceph also has clients on nodes without a monitor. */
export function storeUsers(
	network: Network,
	name: string,
	{workload, idle}: RunSituation,
): readonly DeviceId[] {
	const daemons = sharedStoresOf(network).find(({store}) => store === name)?.nodes ?? [];
	return uniq([...daemons, ...(workload.stores.get(name)?.keys() ?? [])]).filter(
		node => !idle.has(node),
	);
}

export const canUse = (store: string, node: DeviceId, {workload}: RunSituation): boolean =>
	workload.stores.get(store)?.get(node)?.state === 'available';
