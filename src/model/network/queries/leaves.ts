/**
 * Leaves: servers that pass nothing on, and whose cables all end at a switch or a provider. The failure of a leaf or of
 * one of its cables changes only that leaf's own connections, whatever bonds, VLANs and MLAG pairs are involved.
 */
import type {CableId, DeviceId} from '../../../core/ids.ts';
import {memoize} from '../../../core/memoize.ts';
import type {Device, Network} from '../network.types.ts';
import {virtualGateways} from './address-holders.ts';
import {passesFramesOn} from './flooded-ports.ts';
import {deviceOf, masterOf, plugAt} from './lookup.ts';
import type {Removal} from './removal.ts';

export const leavesOf = memoize((network: Network) =>
	withCables(
		network.devices.filter(
			device => device.ports.every(({overlay}) => overlay === null) && isLeaf(network, device),
		),
	),
);

/** The servers that are leaves if only cables count. They may have tunnels, and relay between those. */
const underlayLeavesOf = memoize((network: Network) =>
	withCables(network.devices.filter(device => isLeaf(network, device))),
);

/**
 * Returns the servers whose failure or cables make up a removal, if all are leaves of the underlay. Then every path that crosses
 * neither a tunnel nor one of them stays as it is. Returns `null` for any other removal.
 */
export function underlayLeavesIn(network: Network, removal: Removal): ReadonlySet<DeviceId> | null {
	const {servers, byCable} = underlayLeavesOf(network);
	const cables = [...removal.cables, ...removal.oneWayCuts.keys()];
	const hit = [...removal.devices, ...cables.map(cable => byCable.get(cable))];
	const leaves = hit.flatMap(server =>
		server !== undefined && servers.has(server) ? [server] : [],
	);
	// Which firewall holds a gateway's address may depend on tunnels and on multicast.
	return leaves.length === hit.length && virtualGateways(network).size === 0
		? new Set(leaves)
		: null;
}

const withCables = (leaves: readonly Device[]) => ({
	servers: new Set(leaves.map(({id}) => id)),
	byCable: new Map<CableId, DeviceId>(
		leaves.flatMap(({id, ports}) =>
			ports.flatMap(({cable}) => (cable === null ? [] : [[cable, id] as const])),
		),
	),
});

function isLeaf(network: Network, device: Device): boolean {
	if (device.kind !== 'server' || device.forwards || passesFramesOn(device)) {
		return false;
	}

	return (
		network.routing === null &&
		device.ports.every(({name, over}) => {
			const far = plugAt(network, {device: device.id, port: name})?.to;
			const endsAtSwitch =
				far === undefined ||
				(deviceOf(network, far.device).kind !== 'server' && masterOf(network, far) === undefined);
			const speaksStp = over?.kind === 'bridge' && over.spanningTree !== 'none';
			const isQuerier = over?.kind === 'bridge' && over.igmpQuerier;
			return endsAtSwitch && !speaksStp && !isQuerier;
		})
	);
}
