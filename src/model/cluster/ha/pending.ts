/** What a node's HA daemons have yet to do. They act in rounds, and log nothing between a request and its first effect. */
import {type Agent, isAgentBehind} from './agent.ts';
import type {HaFiles, HaNode, NodeState} from './ha.types.ts';
import {isUnfinished, ordersOf} from './orders.ts';
import {migrationTarget} from './place.ts';

export function hasPendingWork(agent: Agent): boolean {
	const {node} = agent;
	if (!node.quorate()) {
		return false;
	}
	const files = node.files();
	return (
		files.armedState !== (node.isDisarmAsked() ? 'disarmed' : 'armed') ||
		isAgentBehind(agent, files) ||
		(files.armedState === 'armed' && awaitsOrder(node, files))
	);
}

/** Whether the master, once it has seen the nodes as they are now, has an order to give or to complete for a guest of this node. */
function awaitsOrder(node: HaNode, files: HaFiles): boolean {
	const nodes = new Map<string, NodeState>(
		node.online().map(name => [name, files.leaving.has(name) ? 'maintenance' : 'online']),
	);
	const seen = {...files, nodes};
	const {entries} = ordersOf(files, node.name);
	return node.services.some(service => {
		const entry = entries.get(service.name);
		if (entry?.state !== 'started') {
			return isUnfinished(entry) || entry?.state === 'freeze';
		}
		const leftNode = files.leaving.has(node.name) ? node.name : entry.leftNode;
		return migrationTarget(node, seen, {service, entry: {...entry, leftNode}}) !== null;
	});
}
