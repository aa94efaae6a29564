/** Finds the corosync addresses that a change adds to interfaces or removes from them. */
import {memoize} from '../../../core/memoize.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {lookupOf} from '../../../model/network/queries/lookup.ts';
import {isInSubnet, subnetOf} from '../../../model/network/subnet.ts';
import {transferLeftOn} from './transfer-networks.ts';
import type {DesignDifference} from './differences.ts';
import type {ChangeScope} from './scope.ts';
import {guestsOf, heldAddressesOf} from '../../procedures/servers.ts';

export type AddressChange = {
	readonly node: string;
	readonly port: string;
	/** The address before and after, with its prefix length, or `null` if the interface has none then. */
	readonly before: string | null;
	readonly after: string | null;
	/** Why the old address has to stay, or `null` if it may be removed. */
	readonly keptFor: string | null;
};

export function addressChanges(
	scope: ChangeScope,
	differences: readonly DesignDifference[],
): readonly AddressChange[] {
	const whyKept = (node: string, address: string): string | null => {
		const [host = ''] = address.split('/');
		if (hasOtherUsers(scope.old, host)) {
			return 'storage or a tunnel uses it too, and moving those is not planned';
		}
		const transfer = transferLeftOn(scope, host);
		if (transfer !== undefined) {
			return `it is on the ${transfer} network, and moving that to other interfaces is not planned`;
		}
		if (leadsToBackup(scope, node, host)) {
			return 'backups use it too, and moving those is not planned';
		}
		const hasNewRoutes = differences.some(
			({kind, path}) =>
				kind === 'other' && path[1] === node && path.some(key => /^(gateway|routes)/.test(key)),
		);
		return hasNewRoutes
			? 'its routes need it until you have changed the gateway. Remove it after that'
			: null;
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

const addressUsersJson = memoize(({workload, overlays}: Network): string =>
	JSON.stringify([{...workload, services: []}, overlays.flatMap(({members}) => members)]),
);

/** Whether storage, a moving address or a tunnel has this address. Their JSON is searched, so that no kind of storage can be missed. */
const hasOtherUsers = (network: Network, address: string): boolean =>
	addressUsersJson(network).includes(`"${address}"`);

/** Whether the backup server is in the subnet of this old address, and the node's new addresses are not. */
function leadsToBackup({old, next}: ChangeScope, node: string, host: string): boolean {
	const subnetsIn = (network: Network, only?: string): readonly string[] =>
		network.devices
			.filter(({id}) => id === node)
			.flatMap(heldAddressesOf)
			.filter(({address}) => only === undefined || address === only)
			.map(subnetOf);
	return (old.traffic.backup?.ends ?? []).some(({address}) => {
		const contains = (subnet: string): boolean => isInSubnet(address, subnet);
		return (
			address === host || (subnetsIn(old, host).some(contains) && !subnetsIn(next).some(contains))
		);
	});
}

/** Returns the interfaces, such as `pve1.eth0`, that the change removes although something besides corosync needs them. */
export function stillNeeded(
	scope: ChangeScope,
	differences: readonly DesignDifference[],
): readonly string[] {
	const {old, going} = scope;
	// A tunnel that is removed with the link no longer needs its underlay.
	const network = {
		...old,
		overlays: old.overlays.filter(({id}) => !going.overlays.has(id)),
	};
	return differences
		.filter(
			({kind, path, after}) =>
				kind === 'hardware' && path[2] === 'interfaces' && after === undefined,
		)
		.map(({path: [, node = '', , port = '']}) => ({node, key: `${node}.${port}`}))
		.filter(({node, key}) => {
			const {gateway = null, over = null, addresses = []} = lookupOf(old).ports.get(key) ?? {};
			const hasGuests = over?.kind === 'bridge' && guestsOf(network).length > 0;
			return (
				gateway !== null ||
				hasGuests ||
				addresses.some(
					({address}) =>
						hasOtherUsers(network, address) ||
						transferLeftOn(scope, address) !== undefined ||
						leadsToBackup(scope, node, address),
				)
			);
		})
		.map(({key}) => key);
}
