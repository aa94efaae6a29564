import {overlayKindOf, TUNNEL_LOGS} from '../../overlays/index.ts';
import type {Network} from '../network.types.ts';
import type {FloatingAddress} from '../workload.types.ts';

/** Whether the design has each of the daemons that an engine lists a version of. */
export function daemonsIn({
	cluster,
	overlays,
	workload,
}: Network): Readonly<Record<string, boolean>> {
	const tunnels = TUNNEL_LOGS.map(
		log =>
			[
				log.title.toLowerCase(),
				overlays.some(overlay => overlayKindOf(overlay).log === log),
			] as const,
	);
	const hasAddress = (kind: FloatingAddress['kind']): boolean =>
		workload.addresses.some(address => address.kind === kind);
	return {
		corosync: cluster !== null,
		kronosnet: cluster?.transport === 'knet',
		'corosync-qdevice': (cluster?.qdevice ?? null) !== null,
		...Object.fromEntries(tunnels),
		'ceph-mon': workload.ceph !== null,
		'ceph-osd': workload.ceph !== null,
		glusterfs: workload.gluster.length > 0,
		'glusterfs-server': workload.gluster.length > 0,
		keepalived: hasAddress('keepalived'),
		ucarp: hasAddress('ucarp'),
	};
}
