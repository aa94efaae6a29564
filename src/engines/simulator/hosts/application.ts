/**
 * Whatever uses a ring writes on it all the time: Proxmox VE's pvestatd has pmxcfs tell everybody what it measured every 10 s
 * (PVE/Service/pvestatd.pm, pve-cluster status.c), and Pacemaker's attribute daemon repeats to everybody what a resource's
 * monitor sets, changed or not (attrd_client_update). A message that arrives everywhere leaves nothing behind. So these are
 * sent only where they would be missed: over a group that does not reach all members, while the token, which is unicast, does.
 */
import type {Corosync} from './corosync.types.ts';
import {isTotemIdle} from '../../../model/cluster/totem/rest.ts';
import {MESSAGE_INTERVAL_MS} from '../../interface/ring-traffic.ts';
import {arrivals} from '../net/way.ts';
import {after} from '../world.ts';
import {runInMainLoop} from './corosync.ts';
import {sendPayload} from './payload.ts';

/** What pvestatd tells of one machine, about. */
const MESSAGE = 'x'.repeat(200);

/** Sends the periodic messages of this corosync's clients, for as long as it runs. Only the transport `udp` uses a multicast group. */
export function startApplication(corosync: Corosync): void {
	const {world, cluster, host} = corosync;
	if (cluster.transport !== 'udp') {
		return;
	}
	const sendPeriodically = (atMs: number): void => {
		if (corosync.gone) {
			return;
		}
		if (isWorthSending(corosync)) {
			runInMainLoop(corosync, atMs, () => {
				sendPayload(corosync, {kind: 'application', text: MESSAGE});
			});
		}
		after(world, MESSAGE_INTERVAL_MS, sendPeriodically);
	};
	const start = world.prng.fork(`application ${host.server.id} ${host.disk.corosyncStarts}`).next();
	after(world, MESSAGE_INTERVAL_MS * start, sendPeriodically);
}

/** Whether a message would have an effect: a member would not receive it, or the ring is still busy with an earlier one. */
function isWorthSending({totem, cluster, transport, host, world}: Corosync): boolean {
	if (totem.phase !== 'operational' || totem.members.length < 2) {
		return false;
	}
	if (!isTotemIdle(totem)) {
		return true;
	}
	const reached = arrivals(transport.groupWay(), {
		packetBytes: MESSAGE.length,
		multicast: true,
	});
	return cluster.members.some(({nodeid, device}) => {
		const place = world.hosts.get(device)?.device.index;
		return device !== host.server.id && totem.members.includes(nodeid) && !reached.has(place ?? -1);
	});
}
