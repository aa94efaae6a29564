import {uniq} from 'es-toolkit/array';
import type {DesignSpec} from '../../../model/design/design.types.ts';
import {freshSubnet} from '../../../model/edit/addresses.ts';
import {freeName} from '../../../model/edit/spec.ts';
import {sharedStores} from '../../../model/workload/storage/index.ts';
import {storeText} from '../../../model/workload/store-text.ts';
import type {RepairKind} from '../_change.ts';
import {rewriteStorageOvers} from '../_over.ts';
import {formatNamesBriefly} from '../_repair.ts';
import {COST_TIERS} from '../_purchase.ts';
import {
	isCorosyncExposed,
	listExposedStorage,
} from '../../checks/configuration/ring-on-public-network.ts';

/** Encrypts traffic that crosses a public network: corosync with its own encryption, and storage, which has none, with WireGuard. */
export const encryption: RepairKind = ({spec, network}) => {
	if (isCorosyncExposed(network)) {
		const title = 'Set `secauth: on` in corosync.conf.';
		return [
			{
				id: 'encryption:corosync',
				title,
				change: ({stack}) => Object.assign(((stack.corosync ??= {}).totem ??= {}), {secauth: true}),
			},
		];
	}
	const unencrypted = listExposedStorage(network);
	const stores = sharedStores(network).filter(({networks}) =>
		networks.flat().some(end => unencrypted.some(({to}) => to.address === end.address)),
	);
	const members = uniq(stores.flatMap(({networks}) => networks.flat().map(({device}) => device)));
	const name = freeName('storage-vpn', Object.keys(spec.overlays ?? {}));
	const change = (draft: DesignSpec): void => {
		const subnet = freshSubnet(draft);
		const addresses = Object.fromEntries(
			members.map((member, index) => [member, `${subnet}.${index + 1}`]),
		);
		// WireGuard's usual port, counted up for each tunnel that the design has already.
		const port = 51_820 + Object.keys(spec.overlays ?? {}).length;
		(draft.overlays ??= {})[name] = {
			kind: 'wireguard',
			members,
			port,
			subnet: `${subnet}.0/24`,
			addresses,
		};
		stores.forEach(store => rewriteStorageOvers(draft, () => name, store.name));
	};
	const title = `Run ${formatNamesBriefly(stores.map(store => storeText(store.name)))} through a WireGuard mesh of ${formatNamesBriefly(members)}.`;
	return stores.length === 0
		? []
		: [
				{
					id: 'encryption:storage',
					title,
					// A tunnel between every two servers is more to run, and to fail, than a private network.
					costTierMin: COST_TIERS.redesign,
					weakens: 'Encryption takes processor time and 80 bytes of each packet.',
					change,
				},
			];
};
