/** What Pacemaker needs in order to fence a node. */
import type {Cluster, FenceDevice, Fencing} from '../../model/network/cluster.types.ts';
import {hasSbd} from '../../model/network/queries/fencing.ts';
import {seconds, when} from './blocks.ts';

export const pacemakerPackages = ({preset, fencing}: Cluster): readonly string[] => [
	'pacemaker',
	'pcs',
	preset === 'rhel-ha' ? 'fence-agents-all' : 'fence-agents',
	...when(hasSbd(fencing), 'sbd'),
];

/** The command that creates a node's fence device. sbd without a disk needs none. */
export function createFenceDevice(
	{agent}: Fencing,
	{member, delayMs, delayMsMax}: FenceDevice,
): readonly string[] {
	const options =
		agent === 'fence_sbd'
			? 'devices=<DISK>'
			: `ip=<BMC-OF-${member}> username=<USER> password=<PASSWORD> lanplus=1`;
	const delay =
		(delayMs === 0 ? '' : ` pcmk_delay_base=${seconds(delayMs)}s`) +
		(delayMsMax === undefined ? '' : ` pcmk_delay_max=${seconds(delayMsMax)}s`);
	return agent === 'fence_sbd' || agent === 'fence_ipmilan'
		? [`pcs stonith create fence-${member} ${agent} ${options} pcmk_host_list=${member}${delay}`]
		: [];
}
