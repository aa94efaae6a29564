import type {DesignSpec} from '../../../model/design/design.types.ts';
import {drop, entryOf} from '../../../model/edit/spec.ts';
import type {CommonNetwork} from '../../../model/workload/common-networks.ts';
import {type RepairKind, listWrittenNetworks} from '../_change.ts';
import {rewriteOvers, withInterfaces} from '../_over.ts';
import {defineRepair} from '../_repair.ts';

/** Replaces a broadcast bond with OpenFabric, which routes around a cut cable. The bond forwards nothing, so one cut separates two nodes. */
export const routedMesh: RepairKind = {
	id: 'routed-mesh',
	propose(design) {
		const {spec} = design;
		const bond = listWrittenNetworks(design).find(({ends}) =>
			ends.every(({device, port}) => spec.servers[device]?.interfaces[port]?.mode === 'broadcast'),
		);
		if (bond === undefined || spec.stack.routing !== undefined) {
			return [];
		}
		return [
			defineRepair({
				id: 'routed-mesh',
				title: `Route the mesh with OpenFabric (FRR) in place of the broadcast bond ${bond.name}, with the same addresses and a hello every second.`,
				change: draft => routeInPlaceOf(draft, bond),
			}),
		];
	},
};

function routeInPlaceOf(draft: DesignSpec, {ends}: CommonNetwork): void {
	const addresses: Record<string, string> = {};
	const nics = new Set<string>();
	for (const {device: node, port: bond} of ends) {
		const {interfaces} = entryOf(draft.servers, node);
		const {address = '', ports = [], mtu} = entryOf(interfaces, bond);
		addresses[node] = address.replace(/\/.*/, '');
		for (const port of ports) {
			nics.add(port);
			entryOf(interfaces, port).mtu ??= mtu;
		}
		drop(interfaces, bond);
	}
	rewriteOvers(draft, (over, users) =>
		withInterfaces(over, users, (server, name) =>
			ends.some(({device, port}) => device === server && port === name) ? 'lo' : name,
		),
	);
	draft.stack.routing = {
		protocol: 'openfabric',
		over: [...nics],
		addresses,
		helloInterval: '1s',
		helloMultiplier: 3,
	};
}
