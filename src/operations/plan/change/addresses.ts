/** Addresses of corosync links that interfaces get or lose. */
import {onceEach} from '../../../core/once-each.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {lookupOf} from '../../../model/network/queries/lookup.ts';
import type {DesignDifference} from './differences.ts';
import type {Scope} from './scope.ts';

export type AddressChange = {
	readonly node: string;
	readonly port: string;
	/** With their prefix lengths; `null`: the interface has none then. */
	readonly before: string | null;
	readonly after: string | null;
	/** Why the old one has to stay; `null`: it may go. */
	readonly keptFor: string | null;
};

export function addressChanges(
	{old}: Scope,
	differences: readonly DesignDifference[],
): readonly AddressChange[] {
	const whyKept = (node: string, address: string): string | null => {
		if (hasOtherUsers(old.network, address.split('/')[0] ?? '')) {
			return 'storage or a tunnel uses it too, and moving those is not planned';
		}
		const routing = differences.find(
			({kind, path}) =>
				kind === 'other' && path[1] === node && path.some(key => /^(gateway|routes)/.test(key)),
		);
		return routing === undefined
			? null
			: 'its routes need it until you have changed the gateway. Remove it after that';
	};
	const textOf = (value: unknown): string | null => (typeof value === 'string' ? value : null);
	return differences
		.filter(({kind}) => kind === 'address')
		.map(({path: [, node = '', , port = ''], before, after}) => ({
			node,
			port,
			before: textOf(before),
			after: textOf(after),
			keptFor: typeof before === 'string' ? whyKept(node, before) : null,
		}));
}

const usesOf = onceEach(({workload, overlays}: Network): string =>
	JSON.stringify([{...workload, services: []}, overlays.flatMap(({members}) => members)]),
);

const hasOtherUsers = (network: Network, address: string): boolean =>
	usesOf(network).includes(`"${address}"`);

/** Interfaces that corosync leaves, and that something else still needs: `pve1.eth0`. */
export function stillNeeded(
	{old, going}: Scope,
	differences: readonly DesignDifference[],
): readonly string[] {
	// A tunnel that goes with the link needs its underlay no longer.
	const network = {
		...old.network,
		overlays: old.network.overlays.filter(({id}) => !going.overlays.has(id)),
	};
	return differences
		.filter(
			({kind, path, after}) =>
				kind === 'hardware' && path[2] === 'interfaces' && after === undefined,
		)
		.map(({path: [, node = '', , port = '']}) => `${node}.${port}`)
		.filter(key => {
			const {
				gateway = null,
				over = null,
				addresses = [],
			} = lookupOf(old.network).ports.get(key) ?? {};
			const hasGuests = over?.kind === 'bridge' && network.workload.services.length > 0;
			return (
				gateway !== null ||
				hasGuests ||
				addresses.some(({address}) => hasOtherUsers(network, address))
			);
		});
}
