/** Takes from an OpenVPN client the route to its server while the interface beneath it is down. The lab itself only cuts that interface's cables. */
import type {DeviceId} from '../../../core/ids.ts';
import type {Effect} from '../../interface/effect.types.ts';
import {hasNoRoute} from '../../interface/effective.ts';
import {type Lab, labNodeOf} from '../lab.ts';
import {executeOrThrow} from '../processes/exec.ts';

/** A `throw` route ends the search for one, so the kernel answers "Network is unreachable". The second form also succeeds if there is none. */
const SCRIPT = {
	lose: 'ip route replace throw "$1"',
	restore: 'ip route delete throw "$1" 2>/dev/null || true',
};

/** Sets the routes of the clients that the `touched` effects concern, as the `active` ones say. */
export async function setLostRoutes(
	lab: Lab,
	{touched, active}: Readonly<Record<'touched' | 'active', readonly Effect[]>>,
): Promise<void> {
	const runs = (device: DeviceId): boolean => {
		const {pid, frozen} = labNodeOf(lab, device);
		return pid !== null && !frozen;
	};
	for (const {members} of lab.network.overlays) {
		const server = members.find(({role}) => role === 'server');
		const clients = members.filter(
			member => member.role === 'client' && hasNoRoute(member, touched),
		);
		for (const client of clients.filter(({device}) => runs(device))) {
			const script = hasNoRoute(client, active) ? SCRIPT.lose : SCRIPT.restore;
			const {container} = labNodeOf(lab, client.device);
			await executeOrThrow(container, ['sh', '-c', script, 'sh', server?.underlayAddress ?? '']);
		}
	}
}
