import type {DesignSpec} from '../../../model/design/design.types.ts';
import {drop, entryOf} from '../../../model/edit/spec.ts';
import type {CommonNetwork} from '../../../model/workload/common-networks.ts';
import {type RepairKind, listWrittenNetworks} from '../_change.ts';
import {replaceInterfaces} from '../_over.ts';
import {findInterface, withoutPrefix} from '../_sections.ts';
import {portKey} from '../../../model/network/queries/lookup.ts';
import {LOOPBACK} from '../../../model/network/routing.types.ts';

/** Replaces a broadcast bond with OpenFabric, which routes around a cut cable. The bond forwards nothing, so one cut separates two nodes. */
export const routedMesh: RepairKind = design => {
	const {spec} = design;
	const bond = listWrittenNetworks(design).find(({ends}) =>
		ends.every(({device, port}) => findInterface(spec, device, port)?.mode === 'broadcast'),
	);
	if (bond === undefined || spec.stack.routing !== undefined) {
		return [];
	}
	return [
		{
			id: 'routed-mesh',
			title: `Route the mesh with OpenFabric (FRR) in place of the broadcast bond ${bond.name}, with the same addresses and a hello every second.`,
			change: draft => routeInPlaceOf(draft, bond),
		},
	];
};

function routeInPlaceOf(draft: DesignSpec, {ends}: CommonNetwork): void {
	const addresses: Record<string, string> = {};
	const nics = new Set<string>();
	for (const {device: node, port: bond} of ends) {
		const {interfaces} = entryOf(draft.servers, node);
		const {address = '', ports = [], mtu} = entryOf(interfaces, bond);
		addresses[node] = withoutPrefix(address);
		for (const port of ports) {
			nics.add(port);
			entryOf(interfaces, port).mtu ??= mtu;
		}
		drop(interfaces, bond);
	}
	replaceInterfaces(draft, new Map(ends.map(end => [portKey(end), LOOPBACK])));
	draft.stack.routing = {
		protocol: 'openfabric',
		over: [...nics],
		addresses,
		helloInterval: '1s',
		helloMultiplier: 3,
	};
}
