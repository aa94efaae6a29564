/** Sorts failures into the classes for which `requirements.survive` sets a level, such as `component`, `shared` and `site`. */
import {intersection, isSubset} from 'es-toolkit/array';
import type {DeviceId} from '../../core/ids.ts';
import {asName} from '../../core/text.ts';
import type {FailureClass} from '../../model/design/presets/purposes.ts';
import type {FailureDomain, Network} from '../../model/network/network.types.ts';
import {cableOf, deviceOf, memberIds} from '../../model/network/queries/lookup.ts';
import {sharedStores} from '../../model/workload/storage/index.ts';
import {portRole} from '../../model/workload/roles.ts';
import {nameInId} from '../../model/network/failure-ids.ts';
import type {Failure} from './failure.types.ts';
import type {Row} from '../row.schema.ts';
import {cablesOfDevices, devicesJoinedBy} from '../../model/network/queries/cable-ends.ts';

export function classOf(network: Network, domain: FailureDomain): FailureClass {
	if (isArrayPart(network, domain)) {
		return 'array';
	}
	switch (domain.kind) {
		case 'site':
		case 'provider':
			return domain.kind;
		case 'shared-risk':
			return isNodeWithQdevice(network, domain) ? 'component' : 'shared';
		case 'device':
			return domain.devices.every(id => onlyForwards(network, id)) ? 'shared' : 'component';
		case 'cable':
		case 'overlay':
			return 'component';
	}
}

/** Returns the everyday word for a failed server or shared risk, such as `node` or `power feed`, or the role of a node's cable. */
export function partOf(network: Network, failure: Failure): Pick<Row, 'part' | 'role'> {
	const {id, kind, class: failureClass, dead} = failure;
	const [device] = kind === 'server' ? [...dead].map(deviceId => deviceOf(network, deviceId)) : [];
	const server = device?.kind === 'server' ? device : undefined;
	const parts = {
		node: server?.role === 'member',
		firewall: server?.isFirewall === true,
		array: failureClass === 'array' && dead.size > 0,
		controller:
			kind === 'server' &&
			network.workload.arrays.some(({controllers}) =>
				controllers.some(controller => dead.has(controller)),
			),
		'power feed': network.power.some(({domain}) => domain === id),
	};
	const [part] = Object.entries(parts).find(([, applies]) => applies) ?? [];
	return part === undefined ? roleOf(network, failure) : {part};
}

function roleOf(network: Network, failure: Failure): Pick<Row, 'role'> {
	const isCable = failure.kind === 'cable' || failure.kind === 'uplink';
	const cable = isCable ? network.cables.find(({id}) => id === nameInId(failure)) : undefined;
	const [end, otherEnd] = (cable === undefined ? [] : [cable.a, cable.b]).filter(({device}) =>
		memberIds(network).includes(device),
	);
	// A cable between two nodes belongs to neither.
	if (cable === undefined || end === undefined || otherEnd !== undefined) {
		return {};
	}
	// Several uplinks may share one NIC, so the provider's network, which is at the end `b`, tells them apart.
	const use = cable.kind === 'uplink' ? asName(cable.b.device) : portRole(network, end);
	return use === null ? {} : {role: {use, node: end.device}};
}

/** Whether the device is a switch, or a router or firewall with no other role in the cluster. */
function onlyForwards(network: Network, id: DeviceId): boolean {
	const device = deviceOf(network, id);
	return (
		device.kind !== 'server' ||
		(device.role === 'bystander' &&
			!hasWorkload(network, id) &&
			!network.overlays.some(({members}) => members.some(member => member.device === id)))
	);
}

/** Whether a server has a part in storage, guests or their addresses. */
export function hasWorkload({workload}: Network, id: DeviceId): boolean {
	const {addresses, services} = workload;
	const stores = sharedStores({workload});
	const ends = [
		...stores.flatMap(store => store.ends),
		...addresses.flatMap(({holders}) => holders),
		...services.flatMap(({users}) => (users?.gateway?.kind === 'server' ? [users.gateway] : [])),
	];
	return (
		ends.some(({device}) => device === id) ||
		stores.some(({dataHosts}) => dataHosts.includes(id)) ||
		services.some(({server, group}) => server === id || group.includes(id))
	);
}

/**
 * Whether a shared risk takes exactly one node and the QDevice, as when they share a plug or the QDevice is a guest of that
 * node. This counts as the node's failure, which is the very loss that a QDevice is meant to cover.
 */
function isNodeWithQdevice({cluster}: Network, {devices: inside, cables}: FailureDomain): boolean {
	const members = intersection(inside, memberIds({cluster}));
	const arbiter = cluster?.qdevice?.device;
	return (
		members.length === 1 &&
		arbiter !== undefined &&
		inside.includes(arbiter) &&
		inside.length === 2 &&
		cables.length === 0
	);
}

/** Whether a failure domain contains every server, so that nothing could keep running elsewhere. */
export function holdsEveryServer({devices, workload}: Network, place: FailureDomain): boolean {
	const inside = new Set([
		...place.devices,
		...workload.services.flatMap(({machine}) => machine ?? []),
	]);
	return devices.every(device => device.kind !== 'server' || inside.has(device.id));
}

/**
 * Whether this is the only server of a NAS or SAN that holds the disks of HA guests. Every update of that server stops them.
 * Storage that is attached only to a provider's network does not count, because it may be a managed service that is redundant inside.
 */
export function isSingleController(network: Network, {kind, devices}: FailureDomain): boolean {
	const [machine] = devices;
	if (kind !== 'device' || machine === undefined || !isArray(network, [machine])) {
		return false;
	}
	const stores = sharedStores(network).filter(({dataHosts}) => dataHosts.includes(machine));
	const holdsHaGuests = network.workload.services.some(
		({highlyAvailable, storage}) => highlyAvailable && stores.some(({name}) => name === storage),
	);
	const cables = cablesOfDevices(network, [machine]);
	const isRented = cables.length > 0 && cables.every(id => cableOf(network, id).kind === 'uplink');
	return holdsHaGuests && !isRented;
}

/** Whether the failed part is an array, or the only cable to it. A feed, a rack or a site keeps its own class, even if it holds nothing else. */
function isArrayPart(network: Network, domain: FailureDomain): boolean {
	const {kind, devices, cables} = domain;
	if (kind !== 'cable') {
		return isArray(network, devices) && (kind === 'device' || domain.risk === 'chassis');
	}
	return cables
		.flatMap(id => devicesJoinedBy(network, id))
		.some(end => isArray(network, [end]) && cablesOfDevices(network, [end]).length === 1);
}

/**
 * Whether these servers together are a SAN or NAS: all controllers of a store, of which none is a node, runs guests or holds a
 * replica. They may run the QDevice.
 */
function isArray({devices, workload}: Network, ids: readonly DeviceId[]): boolean {
	const stores = sharedStores({workload});
	const areAllControllers = stores
		.filter(({isReplicated}) => !isReplicated)
		.map(({dataHosts}) => dataHosts)
		.some(all => all.length === ids.length && isSubset(ids, all));
	return (
		areAllControllers &&
		ids.every(id => {
			const device = devices.find(candidate => candidate.id === id);
			return (
				device?.kind === 'server' &&
				device.role !== 'member' &&
				!workload.services.some(({server, machine}) => server === id && machine === null) &&
				!stores.some(({isReplicated, dataHosts}) => isReplicated && dataHosts.includes(id))
			);
		})
	);
}
