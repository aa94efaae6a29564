/** What people ask of Pacemaker: a node in maintenance, which it calls standby, and guests that are to stay stopped. */
import type {DeviceId} from '../../../core/ids.ts';
import type {Effect} from '../../interface/effect.types.ts';
import {stoppedGuests} from '../../interface/guests-by-hand.ts';
import {movedGuests} from '../../../model/network/queries/moved-guests.ts';
import {executeOrThrow} from '../processes/exec.ts';
import {canRun, type Lab} from '../lab.ts';
import {idOf} from './cib.ts';

const isMaintained = (device: DeviceId, effects: readonly Effect[]): boolean =>
	effects.some(effect => effect.kind === 'maintenance' && effect.device === device);

/** Puts a node into standby or out of it, as the active effects say. Any node that runs Pacemaker can change that for the cluster. */
export async function changeStandby(
	{nodes}: Lab,
	device: DeviceId,
	active: readonly Effect[],
): Promise<void> {
	const adminNode = anyPacemakerNode(nodes);
	if (adminNode !== undefined) {
		const value = isMaintained(device, active) ? 'on' : 'off';
		await executeOrThrow(adminNode.container, ['crm_standby', '-N', device, '-v', value]);
	}
}

export async function changeTargetRoles(
	{nodes, network}: Lab,
	guests: readonly string[],
	active: readonly Effect[],
): Promise<void> {
	const adminNode = anyPacemakerNode(nodes);
	if (adminNode === undefined) {
		return;
	}
	const stopped = stoppedGuests(active);
	for (const {name} of movedGuests(network).filter(guest => guests.includes(guest.name))) {
		const role = stopped.has(name) ? 'Stopped' : 'Started';
		const words = [
			'crm_resource',
			'-r',
			idOf(name),
			'--meta',
			'-p',
			'target-role',
			'-v',
			role,
		] as const;
		await executeOrThrow(adminNode.container, words);
	}
}

const anyPacemakerNode = (nodes: Lab['nodes']) =>
	[...nodes.values()].find(node => canRun(node) && node.running.has('pacemaker'));
