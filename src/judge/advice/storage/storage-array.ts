import {isSubset, uniq} from 'es-toolkit/array';
import type {DesignSpec} from '../../../model/design/design.types.ts';
import {targetNames} from '../../../model/design/storage.ts';
import {replaceAllWithArray} from '../../../model/edit/arrays.ts';
import {linesAt} from '../../../model/edit/spec.ts';
import {sharedStores} from '../../../model/workload/storage/index.ts';
import type {RepairKind} from '../_change.ts';
import {DATA_MOVES} from './_data-move.ts';
import {failTogether} from './_disk-paths.ts';
import {formatNamesBriefly} from '../_repair.ts';
import {isProxmox} from '../../checks/_vendor-rules.ts';
import {hasId} from '../../../core/named-items.ts';

/** Replaces a single storage server with an array, unless it is rented or its guests can move to Proxmox VE's replication or Ceph. */
export const storageArray: RepairKind = ({spec, network}, {losses}) => {
	const holdsGuests = losses.every(
		({store}) => store === null || network.workload.services.some(({storage}) => storage === store),
	);
	if (isProxmox(network) && holdsGuests) {
		return [];
	}
	const plain = uniq(targetNames(spec)).filter(
		server =>
			spec.servers[server]?.role === 'bystander' &&
			linesAt(spec, server).every(({section}) => section === 'cables'),
	);
	const single = plain.filter(server => losses.length === 0 || hasId(losses, `server:${server}`));
	const groups = sharedStores(network)
		.filter(store => failTogether(network, store, losses))
		.map(({dataHosts}) => dataHosts)
		.filter(hosts => hosts.length > 1 && isSubset(plain, hosts));
	return [...single.map(server => [server]), ...groups].map(servers => {
		const [first = ''] = servers;
		const change = (draft: DesignSpec): void => replaceAllWithArray(draft, servers);
		return {
			id: `storage-array:${first}`,
			title: `Replace ${formatNamesBriefly(servers)} with an array that has two controllers, each cabled like ${first}.`,
			weakens: `The array’s chassis remains a single point of failure. ${DATA_MOVES}`,
			change,
		};
	});
};
