/** Where a store with two copies gets its third vote. */
import type {DesignSpec} from '../design/design.types.ts';
import {devicesOf, freeName} from '../design/edit/spec.ts';
import type {PortRef} from '../network/network.types.ts';
import {lookupOf, portOf} from '../network/queries/lookup.ts';
import {isInSubnet, subnetOf} from '../network/subnet.ts';
import type {StackEnd} from '../network/workload.types.ts';
import {siteOf} from './_cabling.ts';
import type {DesignAsWritten} from './_change.ts';
import {overWith, rewriteStorageOvers} from './_over.ts';
import type {Purchase} from './_purchase.ts';
import {witnessBeside} from './_witness.ts';

type Host = {
	readonly name: string;
	/** `pve3`, `a small machine connected to switch1`. */
	readonly where: string;
	readonly purchase: Purchase;
	/** To be called once the store lists the host. */
	readonly connect: (draft: DesignSpec, store: string) => void;
};

/** A server that is on the copies' network and at none of their sites if they have two, or a new machine. */
export function thirdVoteHost(
	design: DesignAsWritten,
	copies: readonly StackEnd[],
	word: string,
): Host | null {
	const use =
		(name: string, port: string): Host['connect'] =>
		(draft, store) =>
			rewriteStorageOvers(
				draft,
				(over, users) => overWith(over, users, (server, own) => (server === name ? port : own)),
				store,
			);
	const idle = idleServer(design, copies);
	if (idle !== undefined) {
		const port = portOf(design.network, idle).overlay ?? idle.port;
		return {name: idle.device, where: idle.device, purchase: {}, connect: use(idle.device, port)};
	}
	const witness = witnessBeside(design, copies);
	const name = freeName(word, devicesOf(design.spec));
	return (
		witness && {
			name,
			where: `a small machine ${witness.where}`,
			purchase: witness.purchase,
			connect(draft, store) {
				witness.add(draft, name, 'bystander');
				use(name, witness.port)(draft, store);
			},
		}
	);
}

function idleServer(
	{spec, network}: DesignAsWritten,
	copies: readonly StackEnd[],
): PortRef | undefined {
	const subnets = copies.flatMap(copy => portOf(network, copy).addresses.map(subnetOf));
	const sites = new Set(copies.map(({device}) => siteOf(spec, device)));
	return [...lookupOf(network).serverPorts].find(
		([address, {device}]) =>
			subnets.some(subnet => isInSubnet(address, subnet)) &&
			!copies.some(copy => copy.device === device) &&
			(sites.size === 1 || !sites.has(siteOf(spec, device))),
	)?.[1];
}
