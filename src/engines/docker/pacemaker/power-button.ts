/** Acts as the servers' BMCs, and carries out the requests of fence agents. */
import {setTimeout as pass} from 'node:timers/promises';
import {bmcTimes, fencersNow} from '../../interface/fence-device.ts';
import {isNeverConfirmed} from '../../../model/network/queries/fencing.ts';
import {unlessGone} from '../client.ts';
import {execute} from '../processes/exec.ts';
import {canRun, type Lab, type LabNode} from '../lab.ts';

/** The file to which Pacemaker's agents write in their node. A boot empties it. */
export const AGENT_MESSAGES_FILE = '/dev/shm/ringproof-pacemaker';

type Request = {readonly request: string; readonly target: string};

/**
 * Carries out a fence order. After the login, the BMC completes it even if the sender dies. An unreachable BMC never
 * answers.
 */
export async function pressPowerButton(
	lab: Lab,
	sender: LabNode,
	{request, target}: Request,
): Promise<void> {
	const {pid} = sender;
	const isSenderAlive = (): boolean => canRun(sender) && sender.pid === pid;
	const server = [...lab.nodes.values()].find(({device}) => device.id === target);
	const {loginMs, powerOffMs, confirmsMs} = bmcTimes(lab.network);
	await pass(loginMs);
	if (server === undefined || !isSenderAlive() || !isReached(lab, sender, server)) {
		return;
	}
	await pass(powerOffMs);
	await lab.reset(server.device.id);
	await pass(confirmsMs - powerOffMs);
	if (isSenderAlive()) {
		const fencing = lab.network.cluster?.fencing;
		// An agent that Pacemaker has ended no longer reads the answer.
		if (fencing && !isNeverConfirmed(lab.network, fencing)) {
			lab.journal.record({kind: 'fence', node: server.device.id, state: 'acknowledged'});
		}
		await unlessGone(execute(sender.container, ['touch', `${AGENT_MESSAGES_FILE}.${request}`]));
	}
}

function isReached({network, nodes, active}: Lab, {device}: LabNode, target: LabNode): boolean {
	const off = [...nodes.values()].filter(({pid}) => pid === null).map(node => node.device.id);
	return fencersNow(network, target.device.id, {off, active: active()}).includes(device.id);
}
