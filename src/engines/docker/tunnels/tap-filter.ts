/** Drops multicast inside tunnels, where the patch panel sees only the outer packets. */
import type {DeviceId} from '../../../core/ids.ts';
import type {Network, PortRef} from '../../../model/network/network.types.ts';
import {lookupOf, portKey} from '../../../model/network/queries/lookup.ts';
import type {Effect} from '../../interface/effect.types.ts';
import {mutedTaps} from '../../interface/effective.ts';
import {type Lab, nodeOf} from '../lab.ts';
import {executeOrThrow} from '../processes/exec.ts';

const TABLE = 'netdev ringproof-multicast';

/** The panel's filter: IP multicast, except for the neighbour discovery of IPv6. */
const RULES = [
	'icmpv6 type { nd-router-solicit, nd-router-advert, nd-neighbor-solicit, nd-neighbor-advert, nd-redirect } accept',
	'ip daddr 224.0.0.0/4 drop',
	'ip6 daddr ff00::/8 drop',
];

/** Sets the rules `$1` for the interface `$2`. A kernel before 6.16 refuses them while that does not exist. */
const APPLY = 'nft "$1" || ! ip link show dev "$2"';

/** Gives a daemon that has just started 10 s to create the interface `$2`. */
const APPLY_AT_START =
	'for try in $(seq 100); do nft "$1" 2>/dev/null && exit; sleep 0.1; done; nft "$1"';

/** Makes these taps drop multicast or pass it, as the active effects say. A tap that is made later gets its rules from `filterNewTap`. */
export async function filterTaps(
	lab: Lab,
	taps: readonly PortRef[],
	active: readonly Effect[],
): Promise<void> {
	for (const tap of taps.filter(({device}) => nodeOf(lab, device).pid !== null)) {
		await apply(lab, tap, {script: APPLY, active});
	}
}

export async function filterNewTap(lab: Lab, device: DeviceId, port: string): Promise<void> {
	const active = lab.active();
	if (mutedTaps(lab.network, active).some(tap => tap.device === device && tap.port === port)) {
		await apply(lab, {device, port}, {script: APPLY_AT_START, active});
	}
}

async function apply(
	lab: Lab,
	tap: PortRef,
	{script, active}: {readonly script: string; readonly active: readonly Effect[]},
): Promise<void> {
	const name = filteredInterface(lab.network, tap);
	const isMuted = mutedTaps(lab.network, active).some(
		other => other.device === tap.device && filteredInterface(lab.network, other) === name,
	);
	const table = `${TABLE}-${name}`;
	const chains = ['ingress', 'egress'].flatMap(hook => [
		`add chain ${table} at-${hook} { type filter hook ${hook} device "${name}" priority 0; }`,
		...RULES.map(rule => `add rule ${table} at-${hook} ${rule}`),
	]);
	const commands = [
		`add table ${table}`,
		`delete table ${table}`,
		...(isMuted ? [`add table ${table}`, ...chains] : []),
	];
	const {container} = nodeOf(lab, tap.device);
	await executeOrThrow(container, ['sh', '-c', script, 'sh', commands.join('; '), name]);
}

/** Open vSwitch takes a port's frames past the kernel's hooks, so the filter sits on its bridge. */
export function filteredInterface(network: Network, tap: PortRef): string {
	const master = lookupOf(network).masters.get(portKey(tap));
	return master?.over?.kind === 'bridge' && master.over.implementation === 'openvswitch'
		? master.name
		: tap.port;
}
