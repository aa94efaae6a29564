/** The simulated nodes' corosync.conf files, and what their daemons run. */
import type {DeviceId} from '../../core/ids.ts';
import type {CorosyncFiles} from '../interface/corosync-files.ts';
import {runInMainLoop, isFrozen} from './hosts/corosync.ts';
import {sendPayload} from './hosts/payload.ts';
import {startQnetd} from './hosts/qnetd-daemon.ts';
import {corosyncOn, type Session} from './session.ts';
import {simulatedHostOf} from './world.ts';

export function simulatedCorosyncFiles(session: Session): CorosyncFiles {
	const {world} = session;
	return {
		write: (node, config) => {
			simulatedHostOf(session.world, node).disk.config = config;
			if (config.qdevice !== null) {
				ensureQnetd(session, config.qdevice.device);
			}
			return Promise.resolve();
		},
		reload: node => {
			const corosync = corosyncOn(session, node);
			if (corosync !== undefined) {
				runInMainLoop(corosync, world.nowMs, () => {
					sendPayload(corosync, {kind: 'reload'});
				});
			}
			return Promise.resolve();
		},
		ask: node => {
			const corosync = corosyncOn(session, node);
			return Promise.resolve(
				corosync === undefined || isFrozen(corosync)
					? null
					: {
							version: corosync.cluster.configVersion ?? 0,
							tokenMs: corosync.cluster.totem.effectiveTokenMs,
							connected: corosync.transport.links?.connected() ?? [],
							hasRefused: corosync.hasRefusedReload,
						},
			);
		},
	};
}

function ensureQnetd(session: Session, arbiter: DeviceId): void {
	const host = simulatedHostOf(session.world, arbiter);
	const start = (): void => {
		startQnetd(session.world, host);
	};
	if (!host.wanted.has('corosync-qnetd')) {
		host.wanted.set('corosync-qnetd', start);
		if (host.device.powered) {
			start();
		}
	}
}
