/**
 * The purposes for a home accept that its only switch fails. So they also accept the failures that do no more harm than that: those of
 * the switch's cables, and of the router with its cables and its uplink. This file finds these parts.
 */
import type {CableId, DeviceId} from '../../core/ids.ts';
import {memoize} from '../../core/memoize.ts';
import type {FailureDomain, Network, SurvivalDemands} from '../../model/network/network.types.ts';
import {plugsBelow, gatewayRoutersOf} from '../../model/network/queries/guest-network.ts';
import {deviceOf, lookupOf, portKey} from '../../model/network/queries/lookup.ts';
import {accessOf, differentlyAttached} from '../../model/network/queries/users.ts';
import {guestMachines} from '../../model/workload/guest-machines.ts';
import {sharedStores} from '../../model/workload/storage/index.ts';
import {disruptionsOf} from '../disruptions.ts';
import type {Disruption} from '../outcome.types.ts';
import {isNoticed} from '../severity.ts';
import {endDevices} from '../../model/network/queries/cable-ends.ts';

/** Whether the purpose is a home's, and the design neither requires surviving a switch nor sets a level for single components. */
export function isLenientHome({purpose, survive, written = []}: SurvivalDemands): boolean {
	return (
		purpose.startsWith('home') && survive.shared === 'accept' && !written.includes('component')
	);
}

/** Says whether a failure is that of a router, or of a cable of a switch or a router. */
export function networkPartOf(
	network: Network,
	{kind, devices, cables}: FailureDomain,
): 'router' | 'cable' | null {
	if (kind === 'device' && devices.every(id => gatewayRouters(network).has(id))) {
		return 'router';
	}
	return kind === 'cable' && cables.every(id => networkCables(network).has(id)) ? 'cable' : null;
}

/** Whether these disruptions stop a guest which is the users' router. */
export const stopsRouterGuest = (network: Network, disruptions: readonly Disruption[]): boolean =>
	routerGuests(network).some(({name}) =>
		disruptionsOf(disruptions, 'guests', name).some(isNoticed),
	);

const routerGuests = memoize((network: Network) =>
	guestMachines(network).filter(({machine}) => gatewayRouters(network).has(machine)),
);

/** The servers that are the gateway of guests or of another server, and that are no node and hold no guests or disks. */
const gatewayRouters = memoize((network: Network): ReadonlySet<DeviceId> => {
	const {devices, workload} = network;
	const {serverPorts} = lookupOf(network);
	const ofGuests = differentlyAttached(workload.services)
		.flatMap(guest => accessOf(network, guest, guest.server).attachments)
		.flatMap(({gateway}) => (gateway === null ? [] : gatewayRoutersOf(network, gateway)));
	const ofServers = devices
		.flatMap(({ports}) => ports)
		.flatMap(({gateway}) => serverPorts.get(gateway ?? '')?.device ?? []);
	const hosts = new Set([
		...workload.services.flatMap(({server, group}) => [server, ...group]),
		...sharedStores(network).flatMap(({dataHosts}) => dataHosts),
	]);
	return new Set(
		[...ofGuests, ...ofServers].filter(id => {
			const device = deviceOf(network, id);
			return device.kind === 'server' && device.role !== 'member' && !hosts.has(id);
		}),
	);
});

/** The cables of switches and routers. A router that is a guest also has those of the node's bridges that it is connected to. */
const networkCables = memoize((network: Network): ReadonlySet<CableId> => {
	const {masters} = lookupOf(network);
	const forwards = (id: DeviceId): boolean =>
		deviceOf(network, id).kind === 'switch' || gatewayRouters(network).has(id);
	const bridged = routerGuests(network)
		.flatMap(({machine}) =>
			deviceOf(network, machine).ports.flatMap(({name}) =>
				plugsBelow(network, {device: machine, port: name}),
			),
		)
		.flatMap(({to}) => {
			const bridge = masters.get(portKey(to));
			return bridge === undefined ? [] : plugsBelow(network, {...to, port: bridge.name});
		});
	return new Set([
		...network.cables.filter(cable => endDevices(cable).some(forwards)).map(({id}) => id),
		...bridged.map(({cable}) => cable.id),
	]);
});
