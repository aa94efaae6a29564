/** Drops multicast inside tunnels, where the patch panel sees only the outer packets. */
import type {DeviceId} from '../../../core/ids.ts';
import type {Network, PortRef} from '../../../model/network/network.types.ts';
import {lookupOf, portKey} from '../../../model/network/queries/lookup.ts';
import type {Effect} from '../../interface/effect.types.ts';
import {mutedTaps} from '../../interface/effective.ts';
import {type Lab, labNodeOf} from '../lab.ts';
import {executeOrThrow} from '../processes/exec.ts';

const TABLE = 'netdev ringproof-multicast';

/** The panel's filter: IP multicast, except for the neighbour discovery of IPv6. */
const RULES = [
	'icmpv6 type { nd-router-solicit, nd-router-advert, nd-neighbor-solicit, nd-neighbor-advert, nd-redirect } accept',
	'ip daddr 224.0.0.0/4 drop',
	'ip6 daddr ff00::/8 drop',
];

/**
 * The same rules for tc, in classic BPF: opcode, jump if true, jump if false, operand. It stands in for the egress hook, which
 * nft before 1.0.1 and kernels before 5.16 lack.
 */
const PROGRAM = [
	'40 0 0 12', // Load the frame's type.
	'21 0 3 2048', // If it is IPv4,
	'48 0 0 30', // load the first byte of the destination,
	'84 0 0 240', // and drop 224 to 239.
	'21 8 9 224',
	'21 0 8 34525', // If it is IPv6,
	'48 0 0 38', // and the destination
	'21 0 6 255', // begins with ff,
	'48 0 0 20', // drop it unless it is ICMPv6
	'21 0 3 58',
	'48 0 0 54', // of a type
	'53 0 1 133', // from 133
	'37 0 1 137', // to 137.
	'6 0 0 2', // Drop (TC_ACT_SHOT).
	'6 0 0 0', // Pass (TC_ACT_OK).
];

/** Runs the commands `$2` of nft for the interface `$1`, and then those for its egress, `$3`, if there are any. */
const FILTER = `filter() {
	nft "$2" || return
	tc qdisc del dev "$1" clsact 2>/dev/null
	[ -z "$3" ] || nft "$3" 2>/dev/null || {
		tc qdisc add dev "$1" clsact &&
			tc filter add dev "$1" egress bpf da bytecode '${[PROGRAM.length, ...PROGRAM].join(',')}'
	}
}`;

/** Sets the filter, and ignores a failure if the interface does not exist. tc, and a kernel before 6.16, refuse a filter then. */
const APPLY = `${FILTER}; filter "$@" || ! ip link show dev "$1"`;

/** Gives a daemon that has just started 10 s to create the interface. */
const APPLY_AT_START = `${FILTER}; for try in $(seq 100); do filter "$@" 2>/dev/null && exit; sleep 0.1; done; filter "$@"`;

/** Makes these taps drop multicast or pass it, as the active effects say. A tap that is made later gets its rules from `filterNewTap`. */
export async function filterTaps(
	lab: Lab,
	taps: readonly PortRef[],
	active: readonly Effect[],
): Promise<void> {
	for (const tap of taps.filter(({device}) => labNodeOf(lab, device).pid !== null)) {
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
	const chain = (hook: 'ingress' | 'egress'): readonly string[] => [
		`add chain ${table} at-${hook} { type filter hook ${hook} device "${name}" priority 0; }`,
		...RULES.map(rule => `add rule ${table} at-${hook} ${rule}`),
	];
	// This removes the old rules. nft refuses to delete a table that does not exist, so the table is added first.
	const commands = [
		`add table ${table}`,
		`delete table ${table}`,
		...(isMuted ? [`add table ${table}`, ...chain('ingress')] : []),
	];
	const egress = isMuted ? chain('egress').join('; ') : '';
	const {container} = labNodeOf(lab, tap.device);
	await executeOrThrow(container, ['sh', '-c', script, 'sh', name, commands.join('; '), egress]);
}

/** Open vSwitch takes a port's frames past the kernel's hooks, so the filter sits on its bridge. */
export function filteredInterface(network: Network, tap: PortRef): string {
	const master = lookupOf(network).masters.get(portKey(tap));
	return master?.over?.kind === 'bridge' && master.over.implementation === 'openvswitch'
		? master.name
		: tap.port;
}
