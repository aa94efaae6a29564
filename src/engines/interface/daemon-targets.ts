/** Finds the daemons that effects target. */
import type {DeviceId} from '../../core/ids.ts';
import type {DaemonName, Effect} from './effect.types.ts';

export type DaemonTarget = {readonly device: DeviceId; readonly daemon: DaemonName};

/** Returns each targeted daemon once, in the order of first mention. */
export function daemonTargets(effects: readonly Effect[]): readonly DaemonTarget[] {
	const targets = new Map<string, DaemonTarget>();
	for (const effect of effects) {
		if (effect.kind === 'daemon' || effect.kind === 'maintenance') {
			const {device} = effect;
			const daemon = effect.kind === 'daemon' ? effect.daemon : 'pve-ha-manager';
			targets.set(`${device} ${daemon}`, {device, daemon});
		}
	}
	return [...targets.values()];
}
