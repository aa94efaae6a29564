/** Proxmox VE takes an interface's kind from its name when it rewrites a node's network (pve-common, Network/Interfaces.pm). */
import type {Port, Server} from '../../model/network/network.types.ts';
import {namesBelow} from '../../model/network/queries/lookup.ts';
import type {BridgePort, PortStack} from '../../model/network/layer2.types.ts';
import {namesOf} from '../procedures/servers.ts';

const isUnknownBond = ({name, over}: Port): boolean =>
	over?.kind === 'bond' && !/^bond\d+$/.test(name);

/**
 * Respells an option that the rewrite would damage, so that only ifupdown2 recognises it. An unknown bond's `bond-slaves` would become
 * `slaves`, which ifupdown2 ignores, and a VLAN would get the tag and the parent that its name suggests.
 */
export function lastingSpelling(port: Port, option: string): string {
	const {name, over} = port;
	if (isUnknownBond(port)) return option.replace(/^bond-slaves /, 'bond-ports ');
	if (over?.kind !== 'vlan') return option;
	const [, parent = over.port, tag = over.tag] = /^(?:(.+)\.|vlan)(\d+)$/.exec(name) ?? [];
	const tagged = Number(tag) === over.tag ? option : option.replace(/^vlan-id /, 'vlan_id ');
	return parent === over.port ? tagged : tagged.replace(/^vlan-raw-device /, 'vlan_raw_device ');
}

/** Returns the bonds and VLANs whose names make Proxmox VE refuse to write the file at all. */
export function misnamedPorts({ports}: Server): readonly string[] {
	const isRefused = (port: Port): boolean => {
		if (isUnknownBond(port))
			return ports.some(
				above =>
					namesBelow(above.over).includes(port.name) &&
					(above.over?.kind !== 'bridge' || isOvs(above.over)),
			);
		const [, parent] = /^(.+)\.\d+$/.exec(port.name) ?? [];
		return (
			parent !== undefined && !ports.some(other => other.name === parent && !isOvs(other.over))
		);
	};
	return namesOf(ports.filter(isRefused));
}

export const isOvs = (over: PortStack | null): over is BridgePort =>
	over?.kind === 'bridge' && over.implementation === 'openvswitch';
