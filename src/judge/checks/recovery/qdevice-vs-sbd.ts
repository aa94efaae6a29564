import {QDEVICE_SYNC_TIMEOUT_MS} from '../../../model/cluster/votequorum/config.ts';
import {formatDurationMs} from '../../../core/units.ts';
import type {Check} from '../check.types.ts';
import {failed, notApplicable, passed} from '../_outcome.ts';

export const qdeviceVsSbd: Check = {
	id: 'qdevice-vs-sbd',
	titles: {
		pass: 'The QDevice answers before sbd’s watchdog fires',
		fail: 'The watchdog of sbd can fire before the QDevice answers',
	},
	category: 'recovery',
	source:
		'sbd, src/sbd-cluster.c: quorum is distrusted while the QDevice’s sync_timeout is above the watchdog timeout. ' +
		'crmsh sets 35 s (pull request 818); corosync-qdevice, issue 21.',
	gate: true,
	costs: 'whole',
	judge({network: {cluster}}) {
		if (cluster?.fencing?.agent !== 'fence_watchdog' || cluster.qdevice === null) {
			return notApplicable('The design does not combine a QDevice with diskless sbd.');
		}
		const {watchdogMs} = cluster.fencing;
		const values = {watchdogMs};
		const figures = `sbd’s watchdog fires after ${formatDurationMs(watchdogMs)}; corosync may wait ${formatDurationMs(QDEVICE_SYNC_TIMEOUT_MS)} for the QDevice.`;
		return watchdogMs >= QDEVICE_SYNC_TIMEOUT_MS
			? passed(figures, values)
			: failed(
					{
						reason: `${figures} Current versions of sbd then distrust quorum and fail; older ones reset the surviving node.`,
						remedy:
							'Set `SBD_WATCHDOG_TIMEOUT: 35s` in `stack.fencing`, and `stonith-watchdog-timeout` to twice that.',
					},
					values,
				);
	},
};
