/** Gives servers' interfaces the MTUs that the active effects say. */
import type {Effect} from '../../interface/effect.types.ts';
import {effectiveMtuBytes} from '../../interface/effective.ts';
import {portOf} from '../../../model/network/queries/lookup.ts';
import {canRun, labNodeOf, type Lab} from '../lab.ts';
import {executeOrThrow} from '../processes/exec.ts';

export async function setMtus(
	lab: Lab,
	touched: readonly Effect[],
	active: readonly Effect[],
): Promise<void> {
	for (const {device, port} of touched.filter(effect => effect.kind === 'mtu')) {
		const node = labNodeOf(lab, device);
		const mtu = String(effectiveMtuBytes(device, portOf(lab.network, {device, port}), active));
		if (canRun(node)) {
			await executeOrThrow(node.container, ['ip', 'link', 'set', 'dev', port, 'mtu', mtu]);
		}
	}
}
