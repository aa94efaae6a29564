/** /etc/sysconfig/sbd and /etc/default/sbd: how soon the watchdog resets a node. */
import type {Format} from '../facts.types.ts';
import {hasLines, lineOptions, settingsFor} from './_lines.ts';

export const sbd: Format = {
	name: 'sbd',
	command: /^cat \/etc\/(sysconfig|default)\/sbd$/,
	isLike: hasLines(/^SBD_\w+=/),
	keys: {
		of: excerpt =>
			lineOptions(excerpt).map(option => ({
				...option,
				value: option.value.replaceAll(/["']|\s+#.*/g, ''),
			})),
		used: 'SBD_WATCHDOG_TIMEOUT=[0-9]+',
		irrelevant: `SBD_(STARTMODE|DELAY_START|MOVE_TO_ROOT_CGROUP|SYNC_RESOURCE_STARTUP) SBD_(PACEMAKER|WATCHDOG)=(yes|true|on|1) SBD_DEVICE=$
			SBD_WATCHDOG_DEV=/dev/watchdog* SBD_TIMEOUT_ACTION=((no)?flush,)?reboot SBD_OPTS=($|-n*)`,
	},
	read: excerpt => ({
		settings: settingsFor(excerpt, [['SBD_WATCHDOG_TIMEOUT', /^SBD_WATCHDOG_TIMEOUT=["']?(\d+)/]]),
	}),
};
