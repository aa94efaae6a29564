/** Imports the virtual IPs from each machine's keepalived configuration. */
import {addressBits} from '../../../core/address-family.ts';
import {groupBy} from '../../../core/group-by.ts';
import {listed} from '../../../core/text.ts';
import type {DesignSpec, FloatingAddressSpec} from '../../../model/design/design.types.ts';
import {isInSubnet, parseAddress, subnetOf} from '../../../model/network/subnet.ts';
import type {ImportedNode} from '../cluster/cluster.types.ts';
import {withoutPrefixLength} from '../addresses.ts';
import type {Origin, VrrpInstance} from '../facts.types.ts';
import {
	comment,
	noteMinor,
	formatOrigin,
	noteSerious,
	type Notes,
} from '../../../model/draft/import-notes.ts';
import {plainName} from '../cluster/names.ts';
import {formatOverKey} from '../cluster/ways.ts';

type Holder = {readonly node: ImportedNode; readonly vrrp: VrrpInstance; readonly from: Origin};
type Holders = readonly [Holder, ...Holder[]];

export function importVirtualAddresses(
	nodes: readonly ImportedNode[],
	notes: Notes,
): Pick<DesignSpec, 'addresses'> {
	const holders = nodes.flatMap(node =>
		(node.facts?.vrrp ?? []).map(({value, from}): Holder => ({node, vrrp: value, from})),
	);
	const made = new Map<string, FloatingAddressSpec>();
	for (const group of groupBy(holders, keyOf).values()) {
		const [first] = group;
		const name = freeName(first.vrrp, made);
		const spec = addressOf(group, notes);
		if (spec !== null) {
			comment(notes, ['addresses', name], formatOrigin(first.from));
			made.set(name, spec);
		}
	}
	return {addresses: Object.fromEntries(made)};
}

/** Identifies a virtual IP by its first address, so that holders with different router ids are compared too. */
const keyOf = ({vrrp: {addresses}}: Holder): string =>
	withoutPrefixLength(addresses[0]?.address ?? '');

function freeName({name, routerId}: VrrpInstance, taken: ReadonlyMap<string, unknown>): string {
	const clean = plainName(name);
	return clean === '' || taken.has(clean) ? `address-${routerId ?? taken.size}` : clean;
}

function addressOf(group: Holders, notes: Notes): FloatingAddressSpec | null {
	const [first] = group;
	const [moving, ...further] = first.vrrp.addresses;
	if (moving === undefined) {
		return null;
	}
	const {vrrp, from} = first;
	if (further.length > 0) {
		const others = listed(further.map(({address}) => address));
		noteMinor(notes, `${vrrp.name}: ${others} moves with ${moving.address} and is left out.`, from);
	}
	compare(group, notes);
	const ways = group.map(({node, vrrp: instance}) => [node.name, wayOf(instance)] as const);
	const tracks = group.flatMap(({node, vrrp: instance}) => {
		const track = instance.tracked.find(name => name !== instance.device);
		return track === undefined ? [] : [[node.name, track] as const];
	});
	return {
		kind: 'keepalived',
		address: withPrefix(moving.address, first),
		over: toOver(ways),
		holders: Object.fromEntries(
			group.map(({node, vrrp: {priority}}) => [node.name, {...(priority !== null && {priority})}]),
		),
		...(vrrp.isUnicast && {unicast: true}),
		...(tracks.length === group.length && {track: toOver(tracks)}),
		...(group.every(probesItsLine) && {probe: true}),
		...(vrrp.intervalSeconds !== 1 && {interval: `${vrrp.intervalSeconds}s` as const}),
		...(vrrp.routerId !== null && {routerId: vrrp.routerId}),
	};
}

/** Whether a holder pings through its tracked interface, and that interface has a gateway. */
function probesItsLine({node, vrrp: {device, tracked, probed}}: Holder): boolean {
	const track = tracked.find(name => name !== device);
	return node.interfaces.some(
		({name, gateway}) => name === track && probed.includes(name) && gateway !== null,
	);
}

const wayOf = ({device, addresses}: VrrpInstance): string => device ?? addresses[0]?.device ?? '';

const toOver = (ways: readonly (readonly [string, string])[]) =>
	formatOverKey(Object.fromEntries(ways));

/** Gives an address without a prefix length that of the holder's subnet. keepalived itself treats it as a single host. */
function withPrefix(address: string, {node, vrrp}: Holder): string {
	if (address.includes('/')) {
		return address;
	}
	const heldInSubnet = node.interfaces
		.filter(({name}) => name === wayOf(vrrp))
		.flatMap(iface => iface.addresses.flatMap(text => parseAddress(text) ?? []))
		.find(candidate => isInSubnet(address, subnetOf(candidate)));
	return `${address}/${heldInSubnet?.prefixLength ?? addressBits(address)}`;
}

/** The settings that holders must share, because keepalived drops an advertisement that differs (vrrp.c, vrrp_check_packet). */
const SHARED_SETTINGS = new Map<string, (vrrp: VrrpInstance) => string | number | null>([
	['virtual_router_id', ({routerId}) => routerId],
	['version', ({version}) => version],
	// In version 3, a backup adopts the master's interval, and there is no authentication.
	['advert_int', ({version, intervalSeconds}) => (version === 2 ? intervalSeconds : null)],
	['auth_type', ({version, authType}) => (version === 2 ? (authType ?? 'not set') : null)],
	['unicast_peer', ({isUnicast}) => (isUnicast ? 'set' : 'not set')],
]);

/** Reports holders whose settings disagree. They would both become master, or ignore each other. */
function compare(group: Holders, notes: Notes): void {
	const [first, ...others] = group;
	for (const {node, vrrp, from} of others) {
		for (const [key, valueOf] of SHARED_SETTINGS) {
			const [holderValue, firstValue] = [valueOf(vrrp), valueOf(first.vrrp)];
			if (holderValue !== null && firstValue !== null && holderValue !== firstValue) {
				noteSerious(
					notes,
					`${vrrp.name}: \`${key}\` is ${holderValue} on ${node.name} and ${firstValue} on ${first.node.name}. ` +
						'keepalived drops such advertisements, and both take the address. The design assumes that you make them equal.',
					from,
				);
			}
		}
	}
	const priorities = group.map(({vrrp}) => vrrp.priority ?? 100);
	if (new Set(priorities).size < priorities.length) {
		noteMinor(notes, `${first.vrrp.name}: two holders have the same priority.`, first.from);
	}
}
