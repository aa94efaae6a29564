import {defineFault, notRealisable} from './_fault.ts';
import {devicesOfTargets} from './_effects.ts';
import {orderIsCarriedOut} from './_postconditions.ts';

export const cephNoout = defineFault({
	kind: 'ceph-noout',
	title: 'Ceph’s noout flag for',
	description:
		'`ceph osd set-group noout HOST`: while the fault lasts, Ceph does not mark these hosts’ OSDs out after ten minutes, and so rebuilds none of their copies.',
	accepts: ['node', 'group'],
	unseen: [],
	start({network, targets}) {
		const servers = devicesOfTargets(targets);
		const hosts =
			network.workload.ceph?.osdHosts.filter(({device}) => servers.includes(device)) ?? [];
		if (hosts.length === 0) {
			throw notRealisable(
				'None of these servers has an OSD.',
				'List them under `stack.ceph.osds`.',
			);
		}
		return hosts.map(({device}) => ({kind: 'noout', device}));
	},
	ensures: orderIsCarriedOut,
});
