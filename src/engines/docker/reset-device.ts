/** Resets a server during a run, as its BMC or its watchdog would. */
import type {DeviceId} from '../../core/ids.ts';
import {effectiveDevice} from '../interface/effective.ts';
import type {Effect} from '../interface/effect.types.ts';
import type {LiveJournal} from './live-journal.ts';

export type Resetting = {
	readonly journal: LiveJournal;
	/** How long the server's firmware, boot loader and kernel take. */
	readonly resetMs: number;
	/** The effects of the active faults, oldest first. */
	readonly faults: Map<string, readonly Effect[]>;
	/** Edits the active faults and applies the result. It does nothing once the lab is down. */
	readonly change: (edit: () => void) => Promise<void>;
};

/** Resets a server, which ends faults such as a hang or a crashed daemon. A server without power stays off. */
export async function resetDevice(
	{journal, resetMs, faults, change}: Resetting,
	device: DeviceId,
): Promise<void> {
	const name = `reset of ${device}`;
	if (effectiveDevice(device, [...faults.values()].flat()) === 'killed') {
		return;
	}
	journal.record({kind: 'fence', node: device, state: 'reset'});
	await change(() => {
		for (const [id, effects] of faults) {
			faults.set(
				id,
				effects.filter(effect => !endsWithReset(effect, device)),
			);
		}
		faults.set(name, [{kind: 'device', device, action: 'kill'}]);
	});
	const boot = (): void => {
		void change(() => faults.delete(name)).catch(journal.fail);
	};
	setTimeout(boot, resetMs).unref();
}

const endsWithReset = (effect: Effect, device: DeviceId): boolean =>
	(effect.kind === 'device' && effect.device === device) ||
	(effect.kind === 'daemon' && effect.device === device && effect.daemon === 'pacemaker');
