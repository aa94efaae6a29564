import {uniq} from 'es-toolkit/array';
import {capital, listed} from '../../../core/text.ts';
import type {Network} from '../../../model/network/network.types.ts';
import type {Path} from '../../../model/network/queries/path.types.ts';
import {ringPaths} from '../../../model/network/queries/reach.ts';
import {readableAt} from '../../../model/network/queries/readable.ts';
import {storagePaths} from '../../../model/workload/storage-paths.ts';
import type {Check, Cost} from '../check.types.ts';
import {failed, notApplicable, passed} from '../_outcome.ts';
import {failsFor, pathName} from '../_costs.ts';
import {groupBy} from '../../../core/group-by.ts';

const TEXT = {
	exposed: (traffic: string, places: readonly string[]) =>
		`${capital(traffic)} crosses a public network (${listed(places)}) unencrypted, where others can read and change it.`,
};

export const ringOnPublicNetwork: Check = {
	id: 'ring-on-public-network',
	titles: {
		pass: 'Cluster and storage traffic is not exposed on a public network',
		fail: 'Cluster or storage traffic is exposed on a public network',
	},
	category: 'configuration',
	source:
		'pve-docs, pvecm: a dedicated network for corosync. ' +
		'corosync.conf(5): without secauth messages are neither encrypted nor authenticated. ' +
		'Ceph, Gluster and iSCSI do not encrypt data by default.',
	gate: true,
	costs: listCosts,
	judge({network}) {
		const rings = ringPaths(network);
		const storage = storagePaths(network);
		if (rings.length + storage.length === 0) {
			return notApplicable('The design has neither a corosync cluster nor shared storage.');
		}
		const open = [
			...(network.cluster?.secauth === false ? rings.map(path => ({title: 'corosync', path})) : []),
			...storage,
		];
		const exposed = groupBy(
			open.flatMap(({title, path}) => readableAt(network, path).map(place => ({title, place}))),
			({title}) => title,
		);
		const values = {
			exposed: [...exposed.keys()].join(', '),
			providers: providersOn(network, rings).join(', '),
			encrypted: network.cluster?.secauth === true,
		};
		if (exposed.size === 0) {
			return passed(
				'Neither corosync nor shared storage crosses a public network unencrypted.',
				values,
			);
		}
		const sentences = [...exposed].map(([title, places]) =>
			TEXT.exposed(title, uniq(places.map(({place}) => place))),
		);
		const secauth = isCorosyncExposed(network) ? ' For corosync, `secauth: on` is enough.' : '';
		return failed(
			{
				reason: sentences.join(' '),
				remedy: `Move it to a private network or into an encrypted tunnel such as WireGuard.${secauth}`,
			},
			values,
		);
	},
};

/** Whether corosync's packets cross a public network unencrypted. */
export function isCorosyncExposed(network: Network): boolean {
	const {cluster} = network;
	return (
		cluster?.secauth === false &&
		ringPaths(network, cluster.rings).some(path => readableAt(network, path).length > 0)
	);
}

function providersOn(network: Network, paths: readonly Path[]): readonly string[] {
	const crossed = new Set(paths.flatMap(({devices}) => devices));
	const routers = network.devices.filter(device => device.kind === 'router');
	return uniq(routers.filter(({id}) => crossed.has(id)).map(({provider}) => provider));
}

function listCosts(network: Network): readonly Cost[] {
	return failsFor([
		...listExposedStorage(network).map(pathName),
		...(isCorosyncExposed(network) ? ['corosync'] : []),
	]);
}

export const listExposedStorage = (network: Network) =>
	storagePaths(network).filter(({path}) => readableAt(network, path).length > 0);
