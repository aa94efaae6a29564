/**
 * The rules by which a server blocks a port or a peer, or loses its route to another. With a lost route, each of the two drops what comes
 * from the other, and neither notices that it sends into the void, as if a router on the way dropped its packets.
 */
import {isIpv6} from '../../../core/address-family.ts';
import type {DeviceId} from '../../../core/ids.ts';
import {blockedPorts, droppedAddresses, mutedTaps, partedPeers} from '../../interface/effective.ts';
import type {Effect} from '../../interface/effect.types.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {executeOrThrow} from '../processes/exec.ts';
import {labNodeOf, type Lab} from '../lab.ts';
import {filteredInterface} from '../tunnels/tap-filter.ts';

const TABLE = 'ringproof-routes';

/** The start of the command of a daemon that reads with libpcap, and so would hear what the rules drop (lab/tools/firewall.c). */
export const BEHIND_FIREWALL = ['env', 'LD_PRELOAD=/usr/local/bin/rp-firewall.so'] as const;

/** The file is in memory, so that a boot forgets it together with the rules. */
const DROPPED_SOURCES = '/dev/shm/ringproof-dropped-sources';

/** Sets the rules `$1`, and lists the further arguments for `rp-firewall.so`. */
const APPLY = `nft "$1" && shift && printf '%s\\n' "$@" >${DROPPED_SOURCES}.new && mv ${DROPPED_SOURCES}.new ${DROPPED_SOURCES}`;

/** Makes the server drop exactly what the active effects say; also after a boot, which has forgotten it. */
export async function setFirewall(
	lab: Lab,
	device: DeviceId,
	active: readonly Effect[],
): Promise<void> {
	const node = labNodeOf(lab, device);
	if (node.pid === null) {
		return;
	}
	const addresses = partedPeers(device, active).flatMap(peer => cabledAddresses(lab.network, peer));
	const dropIn = (chain: string) => (address: string) =>
		`add rule inet ${TABLE} ${chain} ${isIpv6(address) ? 'ip6' : 'ip'} saddr ${address} drop`;
	const lostRoutes = addresses.map(dropIn('in'));
	const dropped = droppedAddresses(lab.network, device, active);
	const drops = dropped.map(dropIn('ports'));
	const blocks = blockedPorts(device, active).map(
		({protocol, portNumber, mode}) =>
			`add rule inet ${TABLE} ports iif != lo ${protocol} dport ${portNumber} ${mode === 'reject' && protocol === 'tcp' ? 'reject with tcp reset' : mode}`,
	);
	const rules = [...lostRoutes, ...drops, ...blocks];
	const script = [
		`add table inet ${TABLE}`,
		`delete table inet ${TABLE}`,
		...(rules.length === 0
			? []
			: [
					`add table inet ${TABLE}`,
					// Before the kernel's own connection tracking and routing.
					`add chain inet ${TABLE} in { type filter hook prerouting priority -400; }`,
					`add chain inet ${TABLE} ports { type filter hook input priority -400; }`,
					...rules,
				]),
	];
	await executeOrThrow(node.container, [
		'sh',
		'-c',
		APPLY,
		'sh',
		script.join('; '),
		...addresses,
		...dropped,
		...unheardHolders(lab.network, device, active),
	]);
}

/** The servers that have rules for these effects. */
export function firewalledBy(network: Network, effects: readonly Effect[]): readonly DeviceId[] {
	const servers = effects.flatMap(effect =>
		'servers' in effect ? effect.servers : effect.kind === 'block-port' ? effect.device : [],
	);
	const muted = mutedTaps(network, effects)
		.map(({device}) => device)
		.filter(device => unheardHolders(network, device, effects).length > 0);
	return [...new Set([...servers, ...muted])];
}

/** The addresses of the ucarp peers that a server hears through a tap that drops multicast. libpcap reads them before the tap's filter does. */
function unheardHolders(
	network: Network,
	device: DeviceId,
	active: readonly Effect[],
): readonly string[] {
	const filtered = mutedTaps(network, active)
		.filter(tap => tap.device === device)
		.map(tap => filteredInterface(network, tap));
	return network.workload.addresses
		.filter(({kind}) => kind === 'ucarp')
		.filter(({holders}) =>
			holders.some(holder => holder.device === device && filtered.includes(holder.port)),
		)
		.flatMap(({holders}) =>
			holders.filter(holder => holder.device !== device).map(holder => holder.address),
		);
}

/** Addresses outside tunnels. */
function cabledAddresses({devices}: Network, id: DeviceId): readonly string[] {
	const ports = devices.find(device => device.id === id)?.ports ?? [];
	return ports
		.filter(({overlay}) => overlay === null)
		.flatMap(({addresses}) => addresses.map(({address}) => address));
}
