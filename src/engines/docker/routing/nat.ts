/** Makes a router translate what is opened from behind it: tunnels, the QDevice's connections, and the probes of guests' users. */
import {isIpv6} from '../../../core/address-family.ts';
import {natConnections} from '../../../model/network/queries/nat.ts';
import type {Lab, LabNode} from '../lab.ts';
import {labInterfaceOf} from '../layer2/interface-of.ts';
import {executeOrThrow} from '../processes/exec.ts';
import {addressedRoutes, routersOn} from '../workload/user-paths.ts';

const TABLE = 'ringproof-nat';

/**
 * Has to run before the router forwards anything, at every boot. Linux decides on a flow's translation at its first packet, so a
 * flow that passes while the rules are being loaded stays untranslated for as long as it keeps sending.
 */
export async function startNat({network}: Lab, {device, container}: LabNode): Promise<void> {
	const rule = (match: string, port: string): string => {
		const nic = labInterfaceOf(network, {device: device.id, port});
		return `add rule inet ${TABLE} out ${match} oifname "${nic}" masquerade`;
	};
	const ofDaemons = natConnections(network).flatMap(({toAddress, routers}) =>
		routers
			.filter(router => router.device === device.id)
			.map(({outerPort}) =>
				rule(`${isIpv6(toAddress) ? 'ip6' : 'ip'} daddr ${toAddress}`, outerPort),
			),
	);
	const ofUsers = addressedRoutes(network).flatMap(route =>
		routersOn(device.id, route).map(({outside}) =>
			rule(`ip saddr ${route.addresses.guest}`, outside.port),
		),
	);
	const rules = new Set([...ofDaemons, ...ofUsers]);
	if (rules.size > 0) {
		const script = [
			`add table inet ${TABLE}`,
			`add chain inet ${TABLE} out { type nat hook postrouting priority 100; }`,
			...rules,
		];
		await executeOrThrow(container, ['nft', script.join('; ')]);
	}
}
