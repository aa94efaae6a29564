/** Imports the virtual IPs from each machine's keepalived configuration. */
import {groupBy} from '../../../core/group-by.ts';
import {listed} from '../../../core/text.ts';
import type {FloatingAddressSpec} from '../../../model/design/design.types.ts';
import type {ImportedNode} from '../cluster/cluster.types.ts';
import {isOnLink, prefixOf, withoutPrefixLength, withPrefixLength} from '../addresses.ts';
import type {Sourced, VrrpInstance} from '../facts.types.ts';
import {noteMinor, noteSerious, type Notes} from '../../../model/draft/import-notes.ts';
import {plainName} from '../cluster/names.ts';
import {formatOverKey} from '../cluster/ways.ts';
import {hasGateway} from '../formats/_interface.ts';
import {findNamed} from '../named.ts';
import {cite} from '../notes.ts';
import {inSeconds, recordOf, stated} from '../stated.ts';

type Holder = Sourced<VrrpInstance> & {readonly node: ImportedNode};
type Holders = readonly [Holder, ...Holder[]];

export function importVirtualAddresses(
	nodes: readonly ImportedNode[],
	notes: Notes,
): Record<string, FloatingAddressSpec> {
	const holders = nodes.flatMap(node => node.facts.vrrp.map(instance => ({...instance, node})));
	const made = new Map<string, FloatingAddressSpec>();
	for (const group of groupBy(holders, keyOf).values()) {
		const [first] = group;
		const name = freeName(first, made);
		const spec = addressOf(group, notes);
		if (spec !== null) {
			cite(notes, ['addresses', name], first.from);
			made.set(name, spec);
		}
	}
	return Object.fromEntries(made);
}

/** Identifies a virtual IP by its first address, so that holders with different router ids are compared too. */
const keyOf = ({addresses}: Holder): string => withoutPrefixLength(addresses[0]?.address ?? '');

function freeName({name, routerId}: VrrpInstance, taken: ReadonlyMap<string, unknown>): string {
	const clean = plainName(name);
	return clean === '' || taken.has(clean) ? `address-${routerId ?? taken.size}` : clean;
}

function addressOf(group: Holders, notes: Notes): FloatingAddressSpec | null {
	const [first] = group;
	const {
		name,
		addresses: [moving, ...further],
		isUnicast,
		intervalSeconds,
		routerId,
		from,
	} = first;
	if (moving === undefined) {
		return null;
	}

	if (further.length > 0) {
		const others = listed(further.map(({address}) => address));
		noteMinor(notes, `${name}: ${others} moves with ${moving.address} and is left out.`, from);
	}
	compare(group, notes);
	const byNode = <Value>(valueOf: (holder: Holder) => Value | undefined): Record<string, Value> =>
		recordOf(group, holder => [holder.node.name, valueOf(holder)]);
	return stated<FloatingAddressSpec>({
		kind: 'keepalived',
		address: withPrefix(moving.address, first),
		over: formatOverKey(byNode(wayOf)),
		holders: byNode(({priority}) => (priority === null ? {} : {priority})),
		unicast: isUnicast || null,
		track: group.map(trackOf).includes(undefined) ? null : formatOverKey(byNode(trackOf)),
		probe: group.every(probesItsLine) || null,
		interval: intervalSeconds === 1 ? null : inSeconds(intervalSeconds),
		routerId,
	});
}

/** Whether a holder pings through its tracked interface, and that interface has a gateway. */
function probesItsLine(holder: Holder): boolean {
	const iface = findNamed(holder.node.interfaces, trackOf(holder));
	return iface !== undefined && holder.probed.includes(iface.name) && hasGateway(iface);
}

const trackOf = ({device, tracked}: VrrpInstance): string | undefined =>
	tracked.find(name => name !== device);

const wayOf = ({device, addresses}: VrrpInstance): string => device ?? addresses[0]?.device ?? '';

/** Gives an address without a prefix length that of the holder's subnet. keepalived itself treats it as a single host. */
function withPrefix(address: string, holder: Holder): string {
	const near = findNamed(holder.node.interfaces, wayOf(holder))?.addresses.find(held =>
		isOnLink(address, held),
	);
	return address.includes('/') ? address : withPrefixLength(address, prefixOf(near ?? address));
}

/** The settings that holders must share, because keepalived drops an advertisement that differs (vrrp.c, vrrp_check_packet). */
const sharedSettingsOf = ({
	routerId,
	version,
	intervalSeconds,
	authType,
	isUnicast,
}: VrrpInstance) =>
	stated<Partial<Record<string, string | number>>>({
		virtual_router_id: routerId,
		version,
		// In version 3, a backup adopts the master's interval, and there is no authentication.
		...(version === 2 && {advert_int: intervalSeconds, auth_type: authType ?? 'not set'}),
		unicast_peer: isUnicast ? 'set' : 'not set',
	});

/** Reports holders whose settings disagree. They would both become master, or ignore each other. */
function compare(group: Holders, notes: Notes): void {
	const [first, ...others] = group;
	const wanted = sharedSettingsOf(first);
	for (const holder of others) {
		const {name, node, from} = holder;
		for (const [key, holderValue = ''] of Object.entries(sharedSettingsOf(holder))) {
			const firstValue = wanted[key] ?? holderValue;
			if (holderValue !== firstValue) {
				noteSerious(
					notes,
					`${name}: \`${key}\` is ${holderValue} on ${node.name} and ${firstValue} on ${first.node.name}. ` +
						'keepalived drops such advertisements, and both take the address. The design assumes that you make them equal.',
					from,
				);
			}
		}
	}
	const priorities = group.map(({priority}) => priority ?? 100);
	if (new Set(priorities).size < priorities.length) {
		noteMinor(notes, `${first.name}: two holders have the same priority.`, first.from);
	}
}
