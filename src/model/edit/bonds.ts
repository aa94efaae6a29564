/** Turns a NIC into a bond over two switches, and back. */
import type {DesignSpec, InterfaceSpec, ServerSpec} from '../design/design.types.ts';
import {lacpModeOf} from '../network/bond-modes.ts';
import {readCopiedLines} from '../network/copied/lines.ts';
import {freeInterface, removeCable, writeLine} from './cables.ts';
import {chooseSpareBeside} from './cards.ts';
import {interfaceReferences, replaceAll} from './references.ts';
import {
	type CableOrUplink,
	copyOf,
	drop,
	endsFrom,
	entryOf,
	isSingleNic,
	isSwitch,
	linesAt,
	matesOf,
	portsUnder,
	refuseEdit,
	renameKey,
} from './spec.ts';
import {addSwitch, joinSwitches, pair} from './switches.ts';

type NewBond = {readonly nic: string; readonly mode: 'active-backup' | '802.3ad'};

export function addBond(spec: DesignSpec, {nic, mode}: NewBond): string {
	const servers = Object.keys(spec.servers).filter(name =>
		isSingleNic(entryOf(spec.servers, name), nic),
	);
	if (servers.length === 0) {
		refuseEdit(`No server has a NIC \`${nic}\` outside a bond.`);
	}
	const second = secondNic(spec, servers, nic);
	const bond = freeInterface(spec, servers, 'bond0');
	const partners = new Set<string>();
	for (const name of servers) {
		const line = lineAt(spec, name, nic);
		const far = line === undefined ? '' : endsFrom(line, name)[1];
		if (line === undefined || !isSwitch(spec, far)) {
			refuseEdit(`\`${name}.${nic}\` has no cable to a switch, so a bond has nowhere to go.`);
		}
		if (lineAt(spec, name, second) === undefined) {
			const partner = partnerOf(spec, far, mode);
			partners.add(partner);
			writeLine(spec, {ends: [`${name}.${second}`, partner], settings: copyOf(line.settings)});
		}
		makeBond(entryOf(spec.servers, name), {bond, nic, second, mode});
	}
	replaceAbove(spec, {from: nic, to: bond, servers});
	const cabled = partners.size === 0 ? '' : ` The new cables go to ${[...partners].join(', ')}.`;
	return `Bonded ${nic} with ${second} as ${bond}.${cabled}`;
}

/** The bond takes the NIC's addresses, and its place beneath VLANs and in bridges. */
export function makeBond(
	{interfaces}: ServerSpec,
	{bond, nic, second, mode}: NewBond & {readonly bond: string; readonly second: string},
): void {
	const {kind: _kind, extraLines, ...upper} = entryOf(interfaces, nic);
	const lower: InterfaceSpec = upper.mtu === undefined ? {} : {mtu: upper.mtu};
	replaceBelow(interfaces, nic, bond);
	interfaces[nic] = {...lower, ...(extraLines && {extraLines})};
	interfaces[second] = {...lower};
	const {settings} = readCopiedLines({interfaces}, bond);
	const lacp = mode === '802.3ad' && ({mode: lacpModeOf(settings), lacpRate: 'fast'} as const);
	interfaces[bond] = {kind: 'bond', ports: [nic, second], mode, ...lacp, ...upper};
}

/** Picks a NIC that has no use on any of the servers, or names a new one. */
function secondNic(spec: DesignSpec, servers: readonly string[], nic: string): string {
	const all = servers.map(name => entryOf(spec.servers, name).interfaces);
	const isSpare = (name: string): boolean =>
		name !== nic &&
		spec.stack.routing?.over.includes(name) !== true &&
		all.every(
			interfaces =>
				Object.keys(interfaces[name] ?? {}).length === 0 &&
				Object.values(interfaces).every(upper => !portsUnder(upper).includes(name)),
		);
	const spares = all.flatMap(interfaces => Object.keys(interfaces)).filter(isSpare);
	const spare = chooseSpareBeside(spec, {server: servers[0] ?? '', nic}, spares);
	// An interface's name has at most 15 characters, so a long one leaves no room for a number.
	return spare ?? freeInterface(spec, servers, nic.length < 14 ? nic : 'eth0');
}

/** Removes a bond. Its first NIC takes its place. */
export function removeBond(spec: DesignSpec, bond: string): string {
	const servers = Object.keys(spec.servers).filter(
		name => spec.servers[name]?.interfaces[bond]?.kind === 'bond',
	);
	const [nic] = spec.servers[servers[0] ?? '']?.interfaces[bond]?.ports ?? [];
	if (nic === undefined) {
		refuseEdit(`No server has a bond \`${bond}\`.`);
	}
	for (const name of servers) {
		const {interfaces} = entryOf(spec.servers, name);
		const {ports = [], ...upper} = entryOf(interfaces, bond);
		if (!ports.includes(nic)) {
			refuseEdit(`\`${name}.${bond}\` has other NICs than \`${servers[0] ?? ''}.${bond}\`.`);
		}
		for (const port of ports.filter(other => other !== nic)) {
			const line = lineAt(spec, name, port);
			if (line !== undefined) {
				removeCable(spec, line.name);
			}
			drop(interfaces, port);
		}
		['kind', 'mode', 'lacpRate', 'switchLacpRate', 'miimon', 'downdelay', 'extraLines'].forEach(
			key => drop(upper, key),
		);
		drop(interfaces, bond);
		interfaces[nic] = {...interfaces[nic], ...upper};
		replaceBelow(interfaces, bond, nic);
	}
	replaceAbove(spec, {from: bond, to: nic, servers});
	return `${nic} takes the place of ${bond}.`;
}

const lineAt = (spec: DesignSpec, server: string, nic: string): CableOrUplink | undefined =>
	linesAt(spec, server).find(({ends}) => ends.includes(`${server}.${nic}`));

/** Finds a second switch: this one's MLAG peer, a neighbour in its site, one without cables, or a new one. With LACP they become an MLAG pair. */
function partnerOf(spec: DesignSpec, id: string, mode: string): string {
	const [mate] = matesOf(spec, id);
	if (mate !== undefined) {
		return mate;
	}
	const {title: _title, priority: _priority, ...settings} = entryOf(spec.switches, id);
	const candidates = Object.keys(spec.switches ?? {}).filter(
		name => spec.switches?.[name]?.site === settings.site && matesOf(spec, name).length === 0,
	);
	const partner =
		candidates.find(name => linesAt(spec, id).some(line => endsFrom(line, id)[1] === name)) ??
		candidates.find(name => linesAt(spec, name).length === 0) ??
		addSwitch(spec, copyOf(settings));
	joinSwitches(spec, id, partner);
	if (mode === '802.3ad') {
		pair(spec, {id, partner: {id: partner, as: 'mlag'}});
	}
	return partner;
}

/** Replaces an interface in the server's VLANs and bridges. */
function replaceBelow(interfaces: ServerSpec['interfaces'], from: string, to: string): void {
	for (const upper of Object.values(interfaces)) {
		if (upper.of === from) {
			upper.of = to;
		}
		if (upper.ports !== undefined) {
			upper.ports = upper.ports.map(port => (port === from ? to : port));
		}
		renameKey(upper.vlans ?? {}, from, to);
	}
}

type Replacement = {
	readonly from: string;
	readonly to: string;
	readonly servers: readonly string[];
};

/** Replaces an interface in whatever runs over it. An entry for a single server changes only if that server has changed. */
export function replaceAbove(spec: DesignSpec, {from, to, servers}: Replacement): void {
	const references = interfaceReferences(spec, from).filter(
		({key}) => !Object.hasOwn(spec.servers, key) || servers.includes(key),
	);
	replaceAll(references, from, to);
}
