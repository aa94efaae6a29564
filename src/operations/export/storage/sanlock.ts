/** sanlock's lockspace belongs to whatever takes the leases, such as libvirt or lvmlockd. */
import {hostDeadMs} from '../../../model/cluster/sanlock/timing.ts';
import {seconds, when} from '../../procedures/blocks.ts';
import type {ExportContext, SetupStep} from '../export.types.ts';

const WATCHDOG =
	'Debian 12 starts sanlock without the watchdog. Remove `-w 0` from `/etc/default/sanlock`, and enable `wdmd`.';

export function sanlockSteps({network}: ExportContext): readonly SetupStep[] {
	const {sanlock} = network.workload;
	if (sanlock === null) {
		return [];
	}
	const {hosts, storage, ioTimeoutMs, watchdog} = sanlock;
	const ids = hosts.map(({device, hostId}) => `${device} ${hostId}`).join(', ');
	const left =
		`Set up a lockspace on \`${storage}\` with an \`io_timeout\` of ${seconds(ioTimeoutMs)} s, ` +
		`${watchdog ? 'with' : 'without'} the watchdog (wdmd), and a lease for each guest. Host ids: ${ids}.`;
	const name =
		'Give each host a fixed name of its own: write `our_host_name = NAME` into `/etc/sanlock/sanlock.conf` (on Debian, create it), and restart sanlock before it holds a lease. ' +
		`Otherwise a host that has crashed waits ${seconds(hostDeadMs(ioTimeoutMs))} s longer for its own old lease, and the proof assumes that it does not.`;
	return [
		{
			title: 'sanlock',
			left: [left, name, ...when(watchdog, WATCHDOG)],
			commands: [],
		},
	];
}
