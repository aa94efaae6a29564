/**
 * Sets a server's nftables rules for three kinds of effect. All rules act on incoming packets, so a sender gets no local error.
 *
 *   part         a lost route between two servers: each drops all that comes from the other, also what it would forward (chain `in`)
 *   drop         a firewall rule between two servers: each drops what it receives for itself from the named addresses (chain `ports`)
 *   block-port   drops or rejects what other machines send to a port (chain `ports`), or what the server sends to theirs (chain `out`)
 */
import {uniq} from 'es-toolkit/array';
import {isIpv6} from '../../../core/address-family.ts';
import type {DeviceId} from '../../../core/ids.ts';
import type {PortRule} from '../../interface/port-rules.ts';
import {blockedPorts, droppedAddresses, mutedTaps, partedPeers} from '../../interface/effective.ts';
import type {Effect} from '../../interface/effect.types.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {executeOrThrow} from '../processes/exec.ts';
import {labNodeOf, type Lab} from '../lab.ts';
import {filteredInterface} from '../tunnels/tap-filter.ts';

const TABLE = 'ringproof-routes';

/** The start of the command of a daemon that reads with libpcap, and so would hear what the rules drop (lab/tools/firewall.c). */
export const BEHIND_FIREWALL = ['env', 'LD_PRELOAD=/usr/local/bin/rp-firewall.so'] as const;

/** The source addresses that `rp-firewall.so` hides from libpcap. The file is in memory, so that a boot forgets it together with the rules. */
const DROPPED_SOURCES = '/dev/shm/ringproof-dropped-sources';

/** Runs the nft commands `$1`, and replaces the file `DROPPED_SOURCES` with the further arguments, one address a line. */
const APPLY = `nft "$1" && shift && printf '%s\\n' "$@" >${DROPPED_SOURCES}.new && mv ${DROPPED_SOURCES}.new ${DROPPED_SOURCES}`;

/** Replaces a server's rules with those of the active effects. It does nothing while the server is off (`pid` is `null`); its boot calls it again. */
export async function setFirewall(
	lab: Lab,
	device: DeviceId,
	active: readonly Effect[],
): Promise<void> {
	const node = labNodeOf(lab, device);
	if (node.pid === null) {
		return;
	}
	const unroutedAddresses = partedPeers(device, active).flatMap(peer =>
		cabledAddresses(lab.network, peer),
	);
	const dropRuleIn = (chain: string) => (address: string) =>
		`add rule inet ${TABLE} ${chain} ${isIpv6(address) ? 'ip6' : 'ip'} saddr ${address} drop`;
	const lostRoutes = unroutedAddresses.map(dropRuleIn('in'));
	const dropped = droppedAddresses(lab.network, device, active);
	const drops = dropped.map(dropRuleIn('ports'));
	const blocks = blockedPorts(device, active).map(formatPortRule);
	const rules = [...lostRoutes, ...drops, ...blocks];
	// This removes the old rules. nft refuses to delete a table that does not exist, so the table is added first.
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
					`add chain inet ${TABLE} out { type filter hook output priority -400; }`,
					...rules,
				]),
	];
	await executeOrThrow(node.container, [
		'sh',
		'-c',
		APPLY,
		'sh',
		script.join('; '),
		...unroutedAddresses,
		...dropped,
		...unheardHolders(lab.network, device, active),
	]);
}

/** Returns the servers that need `setFirewall` for these effects. Only `part` and `drop` effects have `servers`. */
export function firewalledBy(network: Network, effects: readonly Effect[]): readonly DeviceId[] {
	const servers = effects.flatMap(effect =>
		'servers' in effect ? effect.servers : effect.kind === 'block-port' ? effect.device : [],
	);
	const muted = mutedTaps(network, effects)
		.map(({device}) => device)
		.filter(device => unheardHolders(network, device, effects).length > 0);
	return uniq([...servers, ...muted]);
}

/**
 * Returns the addresses of the ucarp peers that a server must not hear, because a fault blocks multicast on their tunnel's interface. ucarp
 * reads with libpcap, which gets packets before that interface's filter does, so these addresses go into `DROPPED_SOURCES`.
 */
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

/** Returns a device's addresses outside tunnels. A lost route concerns only those. */
function cabledAddresses({devices}: Network, id: DeviceId): readonly string[] {
	const ports = devices.find(device => device.id === id)?.ports ?? [];
	return ports
		.filter(({overlay}) => overlay === null)
		.flatMap(({addresses}) => addresses.map(({address}) => address));
}

function formatPortRule({
	protocol,
	portNumber,
	lastPortNumber,
	mode,
	isOutgoing,
}: PortRule): string {
	const ports = lastPortNumber === undefined ? portNumber : `${portNumber}-${lastPortNumber}`;
	const verdict = mode === 'reject' && protocol === 'tcp' ? 'reject with tcp reset' : mode;
	return `add rule inet ${TABLE} ${isOutgoing ? 'out oif' : 'ports iif'} != lo ${protocol} dport ${ports} ${verdict}`;
}
