/** Generates each server's `apply.sh`. The script uses only POSIX sh and awk, because it runs before any package is installed. */
import type {Network, Server} from '../../../model/network/network.types.ts';
import {LOOPBACK} from '../../../model/network/routing.types.ts';
import {overlayKindOf} from '../../../model/overlays/index.ts';
import type {ServerFile} from '../export.types.ts';
import {madeUpAddresses} from '../made-up-addresses.ts';
import {isVps} from '../vps.ts';
import {FILES} from './files.ts';
import {NETWORK, ROLLBACK_SECONDS} from './network.ts';
import {NIC_NAMES} from './nics.ts';
import {PING, pingsOf} from './pings.ts';
import {PROXMOX} from './proxmox.ts';
import {REPOSITORY} from './repository.ts';
import {namesOf} from '../../procedures/servers.ts';

export function applyScript(
	network: Network,
	server: Server,
	files: readonly ServerFile[],
): string {
	const {id, ports} = server;
	const nics = ports.filter(
		({name, over, overlay}) => over === null && overlay === null && name !== LOOPBACK,
	);
	const tunnels = network.overlays.filter(({members}) => members.some(({device}) => device === id));
	// The design's schema allows no quote in any of these names.
	const facts = {
		NODE: id,
		NICS: namesOf(nics).join(' '),
		MADE_UP: madeUpAddresses(network)
			.flatMap(madeUp => (madeUp.server === id ? madeUp.address : []))
			.join(' '),
		VPS: isVps(network, server) ? 'yes' : '',
		BRIDGEABLE: bridgeable(network, server).join(' '),
		KEYS: tunnels.map(overlay => `${overlayKindOf(overlay).identity} ${overlay.id}`).join('\n'),
		FILES: files
			.flatMap(({set, mode = 0o644, path}) =>
				set === undefined ? [] : `${set} ${mode.toString(8)} ${path}`,
			)
			.join('\n'),
		PINGS: pingsOf(network, server)
			.map(ping => `${ping.isDirect ? 'direct' : 'all'} ${ping.address} ${ping.bytes} ${ping.name}`)
			.join('\n'),
	};
	const lines = Object.entries(facts).map(([name, value]) => `${name}='${value}'`);
	return `${[HEAD, lines.join('\n'), COMMON, NIC_NAMES, NETWORK, FILES, PING, PROXMOX, REPOSITORY, MAIN].join('\n\n')}\n`;
}

/**
 * Returns pairs `NIC=TOP`. If the server already has a bridge over NIC, that bridge can move onto the interface TOP,
 * because TOP is in no bridge and no daemon refers to it by name.
 */
function bridgeable({routing, workload}: Network, {id, ports}: Server): readonly string[] {
	const taken = new Set([
		...ports.flatMap(({over}) => (over !== null && over.kind !== 'vlan' ? over.ports : [])),
		...(routing?.servers.find(({device}) => device === id)?.ports ?? []),
		...workload.addresses.flatMap(({holders}) =>
			holders.filter(({device}) => device === id).map(({port}) => port),
		),
	]);
	return ports
		.filter(
			({name, over, overlay}) => overlay === null && over?.kind !== 'bridge' && name !== LOOPBACK,
		)
		.filter(({name}) => !taken.has(name))
		.flatMap(({name, over}) =>
			[name, ...(over?.kind === 'bond' ? over.ports : [])].map(nic => `${nic}=${name}`),
		);
}

const HEAD = `#!/bin/sh
# Written by ringproof export. RUNBOOK.md says when to run what.
#   machine            check the host name and the NICs
#   nics DESIGN=REAL...  map the design's NIC names to this server's
#   repository         without a subscription, use the no-subscription repositories
#   check              show how the network would change; fail if something would be lost, or replaced by a made-up address
#   network [--force]  back up, install and reload; rolls back unless "keep" follows
#   keep               cancel the rollback
#   ping direct|all    ping peers and gateway at the full MTU
#   keys               make this server's tunnel keys in private/ and public/
#   install SET        back up and install a step's files, with their placeholders filled in
#   restore SET        put the last backup back
#   pve-corosync       replace /etc/pve/corosync.conf
#   drained            wait until no guest runs here
#   ha-ready COUNT     wait until the HA manager knows this many nodes
#   sid NAME...        print the HA resource ids of guests
#   vmid NAME          print the VMID of a guest
set -eu
cd "$(dirname "$0")"
: "\${ROLLBACK_SECONDS:=${ROLLBACK_SECONDS}}" "\${DRAIN_SECONDS:=1800}" "\${HA_SECONDS:=180}"`;

const COMMON = String.raw`BACKUPS=/var/backups/ringproof
FILE=etc/network/interfaces
MERGED=interfaces.merged

fail() { printf '%s\n' "$@" >&2; exit 1; }

check_name() {
	name=$(uname -n | cut -d . -f 1)
	[ "$name" = "$NODE" ] || fail "This server is $name, but these files are for $NODE." \
		"Use its own folder, or call it $name in the design and export again."
}`;

const MAIN = String.raw`case $* in
machine) check_machine; echo "This is $NODE, with $(echo "$NICS" | renamed)." ;;
nics) nic_help ;;
'nics '?*) shift; map_nics "$@" ;;
repository) repository ;;
drained) drained ;;
check) prepare_network; diff -u "/$FILE" "$MERGED" || true; check_losses ;;
network | 'network --force') shift; network "$@" ;;
keep) keep ;;
'ping direct' | 'ping all') ping_all "$2" ;;
keys) keys ;;
'install '?*) install_set "$2" ;;
'restore '?*) restore "$2" ;;
pve-corosync) pve_corosync ;;
'ha-ready '?*) ha_ready "$2" ;;
'sid '?*) shift; sids "$@" ;;
'vmid '?*) id=$(sid "$2"); echo "$id" | cut -d : -f 2 ;;
*) fail "$(sed -n 's/^#   //p' apply.sh)" ;;
esac`;
