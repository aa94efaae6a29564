import type {RepairKind} from '../_change.ts';
import {hasKnet, switchToKnet} from './_knet.ts';

/** Switches corosync to kronosnet, which needs no multicast and carries up to eight links. */
export const knetTransport: RepairKind = ({spec, network: {cluster}}, {cause}) =>
	cluster === null ||
	!hasKnet(spec) ||
	cluster.transport === 'knet' ||
	(cluster.transport === 'udpu' && cause === 'cluster-forms')
		? []
		: [
				{
					id: 'knet-transport',
					title: `Use the default transport of corosync 3, which ${cluster.transport === 'udp' ? 'needs no multicast, ' : ''}encrypts and takes several links.`,
					costs: 'A restart of corosync on every node, in one maintenance window.',
					change: switchToKnet,
				},
			];
