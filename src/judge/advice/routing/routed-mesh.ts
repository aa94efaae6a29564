import type {DesignSpec} from '../../../model/design/design.types.ts';
import {interfaceReferences, replaceAll} from '../../../model/edit/references.ts';
import {drop, entryOf, writtenNodes} from '../../../model/edit/spec.ts';
import {type RepairKind, commonPorts} from '../_change.ts';
import {defineRepair} from '../_repair.ts';

/** Replaces a broadcast bond with OpenFabric, which routes around a cut cable. The bond forwards nothing, so one cut separates two nodes. */
export const routedMesh: RepairKind = {
	id: 'routed-mesh',
	propose(design) {
		const {spec} = design;
		const bond = commonPorts(design).find(port =>
			writtenNodes(spec).every(node => spec.servers[node]?.interfaces[port]?.mode === 'broadcast'),
		);
		if (bond === undefined || spec.stack.routing !== undefined) {
			return [];
		}
		return [
			defineRepair({
				id: 'routed-mesh',
				title: `Route the mesh with OpenFabric (FRR) in place of the broadcast bond ${bond}, with the same addresses and a hello every second.`,
				change: draft => routeInPlaceOf(draft, bond),
			}),
		];
	},
};

function routeInPlaceOf(draft: DesignSpec, bond: string): void {
	const addresses: Record<string, string> = {};
	const nics = new Set<string>();
	for (const node of writtenNodes(draft)) {
		const {interfaces} = entryOf(draft.servers, node);
		const {address = '', ports = [], mtu} = entryOf(interfaces, bond);
		addresses[node] = address.replace(/\/.*/, '');
		for (const port of ports) {
			nics.add(port);
			entryOf(interfaces, port).mtu ??= mtu;
		}
		drop(interfaces, bond);
	}
	replaceAll(interfaceReferences(draft, bond), bond, 'lo');
	draft.stack.routing = {
		protocol: 'openfabric',
		over: [...nics],
		addresses,
		helloInterval: '1s',
		helloMultiplier: 3,
	};
}
