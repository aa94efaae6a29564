/** Takes one end of a tunnel that has no daemon down, and up again. */
import type {Overlay} from '../../../model/network/network.types.ts';
import {innerAddress, overlayMemberOf, routeCommands} from '../../../model/overlays/_common.ts';
import type {RunState} from '../../interface/effective.ts';
import {overlayDaemon} from '../daemons.ts';
import type {Lab, LabNode} from '../lab.ts';
import {executeOrThrow, executeOwn} from '../processes/exec.ts';

/** A GRE port exists only in Open vSwitch. */
const TAKE_DOWN = 'ip link set "$1" down || ovs-vsctl --if-exists del-port "$1"';

export async function setKernelTunnel(
	lab: Lab,
	node: LabNode,
	{overlay, to}: {readonly overlay: Overlay; readonly to: RunState},
): Promise<void> {
	const {container, device, wanted} = node;
	const member = overlayMemberOf(overlay, device.id);
	const daemon = overlayDaemon(overlay);
	if (to !== 'running') {
		await executeOrThrow(container, ['sh', '-c', TAKE_DOWN, 'sh', member.port]);
	} else if (
		(await executeOwn(container, ['ip', 'link', 'set', member.port, 'up'])).exitCode === 0
	) {
		// The interface has lost its routes, and an IPv6 address.
		const address = innerAddress(overlay, member);
		const lines = [
			...(address === null ? [] : [`ip address replace ${address} dev ${member.port}`]),
			...routeCommands(lab.network, member),
		];
		await executeOrThrow(container, ['sh', '-ec', lines.join('\n')]);
	} else {
		await wanted.get(daemon)?.();
	}
	lab.journal.record({
		kind: 'daemon',
		node: device.id,
		daemon,
		state: to === 'running' ? 'started' : to,
	});
}
