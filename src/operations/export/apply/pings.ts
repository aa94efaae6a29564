/** Whom a server has to reach, and with how large a packet. */
import {difference} from 'es-toolkit/array';
import {groupBy} from '../../../core/group-by.ts';
import type {DeviceId} from '../../../core/ids.ts';
import {memoize} from '../../../core/memoize.ts';
import {intersects} from '../../../core/lists.ts';
import type {Network, Server} from '../../../model/network/network.types.ts';
import {pathFigures} from '../../../model/network/queries/figures.ts';
import {lookupOf} from '../../../model/network/queries/lookup.ts';
import {pathTo} from '../../../model/network/queries/path.ts';
import type {Path} from '../../../model/network/queries/path.types.ts';
import {LOOPBACK} from '../../../model/network/routing.types.ts';
import {subnetOf} from '../../../model/network/subnet.ts';
import {sharedStores} from '../../../model/workload/storage/index.ts';
import {allNetworksOf} from '../../../model/workload/storage/kind.ts';
import {serversWithoutHbas, addressesOf, heldAddressesOf} from '../../procedures/servers.ts';

export type PingCheck = {
	readonly address: string;
	readonly name: string;
	/** The size of the IP packet. */
	readonly bytes: number;
	/** It needs no tunnel, no server that forwards and no virtual IP. */
	readonly isDirect: boolean;
};

/** What every path carries: IPv6's least MTU. */
const SMALL_BYTES = 1280;

export const pingsOf = (network: Network, {id}: Server): readonly PingCheck[] =>
	pingsByServer(network).get(id) ?? [];

const pingsByServer = memoize((network: Network): ReadonlyMap<DeviceId, readonly PingCheck[]> => {
	const groups = peerGroups(network);
	return new Map(
		serversWithoutHbas(network).map(server => {
			const serverAddresses = addressesOf(heldAddressesOf(server));
			const peers = new Set(groups.filter(group => intersects(group, serverAddresses)).flat());
			const pings = difference([...peers], serverAddresses).flatMap(address =>
				peerPing(network, server.id, address),
			);
			return [server.id, [...pings, ...virtualGateways(network, server)]];
		}),
	);
});

/** Addresses that talk to each other: those of a subnet, a corosync link, a store, or beneath a tunnel. */
function peerGroups(network: Network): readonly (readonly string[])[] {
	const {cluster, overlays} = network;
	const subnets = groupBy(serversWithoutHbas(network).flatMap(heldAddressesOf), subnetOf).values();
	const rings = (cluster?.rings ?? []).map(({addresses}) => addresses);
	const qdevice = cluster?.qdevice ? [[cluster.qdevice, ...(rings[0] ?? [])]] : [];
	return [
		...[...subnets, ...rings, ...qdevice, ...sharedStores(network).flatMap(allNetworksOf)].map(
			addressesOf,
		),
		...overlays.map(({members}) => members.map(({underlayAddress}) => underlayAddress)),
	];
}

function peerPing(network: Network, from: DeviceId, address: string): readonly PingCheck[] {
	const to = lookupOf(network).serverPorts.get(address);
	const path = pathTo(network, {from, address});
	if (to === undefined || path === null) {
		return [];
	}
	const isDirect = to.port !== LOOPBACK && isPlain(path);
	return [{address, name: to.device, bytes: pathFigures(network, path).mtuBytes, isDirect}];
}

const isPlain = ({legs = [], steps}: Path): boolean =>
	legs.length < 2 && steps.every(({kind}) => kind === 'cable');

/** Returns the pings to gateways that are virtual IPs, which `ping direct` must skip. The script finds any other gateway on the server. */
function virtualGateways({workload}: Network, {ports}: Server): readonly PingCheck[] {
	return workload.addresses
		.filter(({address}) => ports.some(({gateway}) => gateway === address))
		.map(({address}) => ({address, name: 'gateway', bytes: SMALL_BYTES, isDirect: false}));
}

export const PING = String.raw`ping_one() {
	case $1 in *:*) header=48 ;; *) header=28 ;; esac
	# Some tunnels split large packets by design.
	if [ "$4" = direct ]; then fragments='do'; else fragments=dont; fi
	if ping -qn -c 1 -w 3 -M "$fragments" -s $(($2 - header)) "$1" >/dev/null 2>&1; then
		echo "ok      $3 $1"
	elif ping -qn -c 1 -w 2 "$1" >/dev/null 2>&1; then
		echo "FAILED  $3 $1 answers, but not to packets of $2 bytes: look at the MTUs on the way"
	else
		echo "FAILED  $3 $1 does not answer"
	fi
}

ping_all() {
	# The gateway is the server's own, which may not be the design's.
	gateway=$(ip route show default | awk '$2 == "via" { print $3; exit }')
	case $PINGS in *" $gateway "*) gateway= ;; *) [ -z "$gateway" ] || gateway="direct $gateway ${SMALL_BYTES} gateway" ;; esac
	answers=$(printf '%s\n' "$PINGS" "$gateway" | while read -r stage address bytes name; do
		[ -z "$stage" ] || { [ "$stage" != direct ] && [ "$1" = direct ]; } ||
			ping_one "$address" "$bytes" "$name" "$stage" &
	done | sort -V)
	echo "$answers"
	case $answers in *FAILED*) fail "Spanning tree and tunnels may take a minute. If this lasts, do not go on." ;; esac
}`;
