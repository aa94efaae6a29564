/** sanlock's lockspace belongs to whatever takes the leases, such as libvirt or lvmlockd. */
import {seconds, when} from '../../procedures/blocks.ts';
import type {SetupStep} from '../export.types.ts';
import {leftToReader} from '../step-parts.ts';
import type {Network} from '../../../model/network/network.types.ts';

const HOST_NAME =
	'Give each host a fixed name of its own: write `our_host_name = NAME` into `/etc/sanlock/sanlock.conf`, which Debian does not ship. ' +
	'Then restart sanlock, before it holds a lease. ' +
	'Otherwise a host that has crashed first waits out its own old lease, which takes 140 s by default.';

const WATCHDOG =
	'Debian 12 starts sanlock without the watchdog. Remove `-w 0` from `/etc/default/sanlock`, and enable `wdmd`.';

export function sanlockSteps(network: Network): readonly SetupStep[] {
	const {sanlock} = network.workload;
	if (sanlock === null) {
		return [];
	}
	const {hosts, storage, ioTimeoutMs, watchdog} = sanlock;
	const ids = hosts.map(({device, hostId}) => `${device} ${hostId}`).join(', ');
	const left =
		`Set up a lockspace on \`${storage}\` with an \`io_timeout\` of ${seconds(ioTimeoutMs)} s, ` +
		`${watchdog ? 'with' : 'without'} the watchdog (wdmd), and a lease for each guest. Host ids: ${ids}.`;
	return [leftToReader('sanlock', left, HOST_NAME, ...when(watchdog, WATCHDOG))];
}
