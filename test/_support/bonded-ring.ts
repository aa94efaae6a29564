/** Switches and bridging servers in any graph, whose links are single cables or aggregates of two. */
import {stringify} from 'yaml';
import type {InterfaceSpec, ServerSpec, SwitchSpec} from '../../src/model/design/design.types.ts';

export type Hub = {
	readonly kind: 'switch' | 'linux-bridge' | 'openvswitch';
	readonly tree: 'none' | 'stp' | 'rstp';
};

/** Joins two hubs, by their indexes. */
export type Link = {readonly ends: readonly [number, number]; readonly isLag: boolean};

export const ringOf = (isLag: boolean): readonly Link[] =>
	[0, 1, 2].map(index => ({ends: [index, (index + 1) % 3], isLag}));

/** Each hub has one node: a switch by a cable, and a bridge as its own server. */
export function graphDesign(hubs: readonly Hub[], links: readonly Link[]): string {
	const servers: Record<string, ServerSpec> = {};
	const switches: Record<string, SwitchSpec> = {};
	const cables: Record<string, object> = {};
	for (const [index, {kind, tree}] of hubs.entries()) {
		const br0: InterfaceSpec = {kind: 'bridge', ports: [], address: `10.7.0.${index + 1}/24`};
		if (kind === 'switch') {
			servers[`n${index}`] = {interfaces: {eth0: {}, br0: {...br0, ports: ['eth0']}}};
			switches[`sw${index}`] = {spanningTree: tree};
			cables[`own${index}`] = {ends: [`n${index}.eth0`, `sw${index}`]};
		} else {
			servers[`n${index}`] = {
				interfaces: {br0: {...br0, implementation: kind, spanningTree: tree}},
			};
		}
	}
	for (const [number, {ends, isLag}] of links.entries()) {
		const nics = (isLag ? ['a', 'b'] : ['a']).map(letter => `en${number}${letter}`);
		const isTrunk = ends.every(index => hubs[index]?.kind === 'switch');
		for (const index of ends.filter(end => hubs[end]?.kind !== 'switch')) {
			plugIn(servers[`n${index}`]?.interfaces ?? {}, nics, `bond${number}`);
		}
		for (const nic of nics) {
			cables[`to-${nic}`] = {
				ends: ends.map(index =>
					hubs[index]?.kind === 'switch' ? `sw${index}` : `n${index}.${nic}`,
				),
				...(isLag && isTrunk && {lag: `lag${number}`, lacpRate: 'fast'}),
			};
		}
	}
	const stack = {preset: 'proxmox-ve-9', corosync: {links: [{over: 'br0'}]}};
	const requirements = {purpose: 'home'};
	return stringify({
		schemaVersion: 2,
		name: 'graph',
		servers,
		switches,
		cables,
		stack,
		requirements,
	});
}

/** Adds a NIC to a server's bridge, or several as a bond with LACP. */
function plugIn(interfaces: ServerSpec['interfaces'], nics: readonly string[], bond: string): void {
	const {br0} = interfaces;
	const mode = br0?.implementation === 'openvswitch' ? 'balance-tcp' : '802.3ad';
	nics.forEach(nic => (interfaces[nic] = {}));
	if (nics.length > 1) {
		interfaces[bond] = {kind: 'bond', ports: [...nics], mode, lacpRate: 'fast'};
	}
	br0?.ports?.push(...(nics.length > 1 ? [bond] : nics));
}
