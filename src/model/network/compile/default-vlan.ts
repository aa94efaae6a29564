/**
 * A switch port without `vlans` is in the default VLAN, as on a new switch (IEEE 802.1Q, table 9-2). That only shows
 * where a design names VLAN 1 at another port: both ports are then in one broadcast domain.
 */
import type {PortVlans} from '../layer2.types.ts';
import type {Cable, PortRef} from '../network.types.ts';
import {DEFAULT_PORT_VLANS, DEFAULT_VLAN} from '../vlan.ts';
import type {DraftDevices, DraftPort} from './draft.types.ts';
import {portNamed} from './drafts.ts';

export function joinDefaultVlan(devices: DraftDevices, cables: readonly Cable[]): void {
	const managedPort = ({device, port}: PortRef): DraftPort | undefined => {
		const found = devices.get(device);
		return found?.kind === 'switch' && found.managed ? portNamed(found, port) : undefined;
	};
	const ends = cables
		.filter(({kind}) => kind === 'cable')
		.map(({a, b}) => [a, b].flatMap(end => managedPort(end) ?? []));
	if (!ends.flat().some(({vlans}) => namesDefaultVlan(vlans))) {
		return;
	}
	// A trunk between two managed switches passes every VLAN as it is.
	const edgePorts = ends.filter(ports => ports.length === 1).flat();
	const uplinkPorts = cables.flatMap(({kind, a}) =>
		kind === 'uplink' ? (managedPort(a) ?? []) : [],
	);
	for (const port of [...edgePorts, ...uplinkPorts]) {
		port.vlans ??= DEFAULT_PORT_VLANS;
	}
}

function namesDefaultVlan(vlans: PortVlans | null): boolean {
	return (
		vlans !== null &&
		(vlans.untagged === DEFAULT_VLAN ||
			(vlans.tagged !== 'all' && vlans.tagged.includes(DEFAULT_VLAN)))
	);
}
