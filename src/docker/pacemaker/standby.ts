/** A node in maintenance: Pacemaker calls it standby, and moves its services away until it is over. */
import type {DeviceId} from '../../core/ids.ts';
import type {Effect} from '../../engine/effect.types.ts';
import {executeOrThrow} from '../processes/exec.ts';
import {canRun, type Lab} from '../lab.ts';

const isMaintained = (device: DeviceId, effects: readonly Effect[]): boolean =>
	effects.some(effect => effect.kind === 'maintenance' && effect.device === device);

/** Any node may say it of any other, and the configuration keeps it. */
export async function changeStandby(
	{nodes}: Lab,
	device: DeviceId,
	active: readonly Effect[],
): Promise<void> {
	const speaker = [...nodes.values()].find(node => canRun(node) && node.running.has('pacemaker'));
	if (speaker !== undefined) {
		const value = isMaintained(device, active) ? 'on' : 'off';
		await executeOrThrow(speaker.container, ['crm_standby', '-N', device, '-v', value]);
	}
}
