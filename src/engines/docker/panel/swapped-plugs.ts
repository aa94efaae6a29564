/** Plugs that change places at the switches: the ports are made anew there, and the servers' NICs stay as they are. */
import type {Effect} from '../../interface/effect.types.ts';
import {pluggedNetwork} from '../../interface/plugged.ts';
import type {Cable, PortRef} from '../../../model/network/network.types.ts';
import {forgetNeighbour} from '../device-power.ts';
import {execute, executeOrThrow} from '../processes/exec.ts';
import {labNodeOf, type Lab} from '../lab.ts';
import {setupScript} from '../layer2/steps.ts';
import {portSteps} from '../layer2/switch-steps.ts';
import type {PanelEnd} from './panel.types.ts';
import {plugEnd} from './wiring.ts';

/** The effects before and after a change, oldest first; the lab's own list is the later one already. */
export type EffectsChange = {readonly before: readonly Effect[]; readonly after: readonly Effect[]};

type Move = {readonly cable: Cable; readonly end: PanelEnd};

export async function changePlugs(lab: Lab, {before, after}: EffectsChange): Promise<void> {
	const from = pluggedNetwork(lab.network, before).cables;
	const moves = pluggedNetwork(lab.network, after).cables.flatMap((cable, index): readonly Move[] =>
		(['a', 'b'] as const)
			.filter(end => !isSame(cable[end], from[index]?.[end]))
			.map(end => ({cable, end})),
	);
	await Promise.all(
		moves
			.filter(({cable, end}) => labNodeOf(lab, cable[end].device).pid !== null)
			.map(({cable, end}) => lab.panel.unplug(cable.id, end)),
	);
	await Promise.all(moves.map(({cable, end}) => plugEnd(lab, cable, end)));
	await Promise.all(moves.map(({cable, end}) => joinSwitch(lab, cable[end])));
	const servers = moves.map(({cable, end}) => cable[end === 'a' ? 'b' : 'a'].device);
	// A swap by hand takes long enough for ARP entries to expire, so those of the server and of its peers are flushed.
	for (const server of new Set(servers)) {
		const node = labNodeOf(lab, server);
		if (node.pid !== null && !node.frozen) {
			await execute(node.container, ['ip', 'neighbour', 'flush', 'all']);
		}
		await forgetNeighbour(lab, node);
	}
}

const isSame = (end: PortRef, other: PortRef | undefined): boolean =>
	end.device === other?.device && end.port === other.port;

async function joinSwitch(lab: Lab, {device: id, port}: PortRef): Promise<void> {
	const {device, container, pid} = labNodeOf(lab, id);
	const steps = device.kind === 'switch' ? portSteps(lab, device, port) : [];
	if (pid !== null && steps.length > 0) {
		await executeOrThrow(container, ['sh', '-c', setupScript(steps)]);
	}
}
