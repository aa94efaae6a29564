/** Waits until the cluster's daemons serve after their first start in a lab. */
import type {DaemonName} from '../../interface/effect.types.ts';
import type {Lab, LabNode} from '../lab.ts';
import type {Words} from '../processes/exec.ts';
import {awaitServing} from '../processes/start-up.ts';
import {areTunnelsUp} from '../tunnels/overlay-runner.ts';

/** libqb's servers listen on abstract sockets with their service's name. */
const listensAs = (service: string): Words => ['grep', '-q', `@${service}`, '/proc/net/unix'];

const QNETD_PORT = 5403;

const READINESS_CHECKS: Readonly<Partial<Record<DaemonName, Words>>> = {
	corosync: listensAs('cmap'),
	'corosync-qnetd': ['sh', '-c', `ss -Hltn sport = :${QNETD_PORT} | grep -q .`],
	'corosync-qdevice': ['test', '-S', '/run/corosync-qdevice/corosync-qdevice.sock'],
	pacemaker: listensAs('pacemakerd'),
};

const served = new WeakMap<LabNode, Set<DaemonName>>();

/** Waits until a node's cluster daemons serve, once for each. Later starts, and those under a fault or a changed file, belong to the scenario. */
export async function awaitFirstServing(lab: Lab, node: LabNode): Promise<void> {
	const known = served.get(node) ?? new Set();
	served.set(node, known);
	for (const name of node.wanted.keys()) {
		const question = READINESS_CHECKS[name];
		const isUndisturbed =
			lab.active().length === 0 && node.config === undefined && node.pid !== null;
		if (question !== undefined && isUndisturbed && !known.has(name)) {
			known.add(name);
			await awaitServing(lab, node, {name, question});
		}
	}
}

/** Whether corosync may fail without the lab being broken: a scenario has written its file, or a tunnel that it may bind to is not up. */
export const isDesignsDoing = (lab: Lab, node: LabNode): boolean =>
	node.config !== undefined || !areTunnelsUp(lab.network, lab.journal.history());

/** Whether a client of corosync, such as Pacemaker, may end without the lab being broken. It ends with corosync, whose exit is judged itself. */
export const isClientExcused = (lab: Lab, node: LabNode): boolean =>
	isDesignsDoing(lab, node) ||
	lab.journal
		.history()
		.some(
			event =>
				event.kind === 'daemon' &&
				event.node === node.device.id &&
				event.daemon === 'corosync' &&
				event.state === 'exited',
		);
