/** Moves Ceph's public network to a faster one that is there. */
import {minOf} from '../../../core/lists.ts';
import {set} from '../../../model/edit/spec.ts';
import type {Network} from '../../../model/network/network.types.ts';
import {pathFigures} from '../../../model/network/queries/figures.ts';
import {lookupOf} from '../../../model/network/queries/lookup.ts';
import {pathTo} from '../../../model/network/queries/path.ts';
import {readableAt} from '../../../model/network/queries/readable.ts';
import type {StackEnd} from '../../../model/network/workload.types.ts';
import {findStore} from '../../../model/workload/storage/index.ts';
import {CEPH_RATE_BPS_MIN} from '../../checks/storage/storage-rate.ts';
import {commonPorts, type DesignAsWritten, type Repair} from '../_change.ts';
import {isPreferredLink} from './_loaded-link.ts';
import {type Over, portOn} from '../_over.ts';
import {named, repair} from '../_repair.ts';

/** Every read and write of a guest crosses Ceph's public network, so a slow one gives way to the fastest network that its servers have. */
export function cephOnFastNetwork(design: DesignAsWritten): readonly Repair[] {
	const {spec, network} = design;
	const {ceph} = spec.stack;
	const [ends = []] = findStore(network, 'ceph')?.networks ?? [];
	const presentBps = ceph === undefined ? 0 : rateOver(network, ends, ceph.over);
	if (ceph === undefined || presentBps === 0 || presentBps >= CEPH_RATE_BPS_MIN) {
		return [];
	}
	const {over: present, cluster_network: ofCluster} = ceph;
	const portsOf = (over: Over) => ends.flatMap(({device}) => portOn(over, device) ?? []);
	// If Ceph's public network carries a corosync link, it may move to the cluster network even if corosync prefers that, since the move frees a link.
	const freesLink =
		network.cluster?.rings.some(({over}) => portsOf(present).includes(over)) === true;
	const sparesCorosync = (over: Over): boolean =>
		(over === ofCluster && freesLink) ||
		!portsOf(over).some(port => isPreferredLink(network, port));
	const [fastest] = [...(ofCluster === undefined ? [] : [ofCluster]), ...commonPorts(design)]
		.filter(sparesCorosync)
		.map(over => ({over, rateBps: rateOver(network, ends, over)}))
		.filter(({rateBps}) => rateBps > presentBps)
		.sort((a, b) => b.rateBps - a.rateBps);
	if (fastest === undefined) {
		return [];
	}
	const {over} = fastest;
	return [
		repair({
			id: 'storage-elsewhere:ceph',
			title:
				`Move Ceph’s public network, which carries all disk traffic, to the faster ${named(portsOf(over))}. ` +
				'If Ceph runs already, re-create its monitors one by one.',
			change(draft) {
				set(draft, {path: ['stack', 'ceph', 'over'], value: over});
				if (over === ofCluster) {
					set(draft, {path: ['stack', 'ceph', 'cluster_network'], value: undefined});
				}
			},
		}),
	];
}

/** The rate from the first server to the slowest of the others. It is 0 if it is unknown, or a path is missing, lossy or public. */
function rateOver(network: Network, [first, ...others]: readonly StackEnd[], over: Over): number {
	const rates = others.map(({device}) => {
		const port = lookupOf(network).ports.get(`${device}.${portOn(over, device) ?? ''}`);
		const address = port?.addresses[0]?.address;
		const path =
			first && address !== undefined ? pathTo(network, {from: first.device, address}) : null;
		if (path === null || readableAt(network, path).length > 0) {
			return 0;
		}
		const {rateBps, lossRatio} = pathFigures(network, path);
		return lossRatio === 0 ? (rateBps ?? 0) : 0;
	});
	return minOf(rates);
}
