/** The HA manager's work follows what changes, not guests times rounds. */
import test from 'ava';
import {agentRound, createAgent} from '../../../src/model/cluster/ha/agent.ts';
import {createManager, managerRound} from '../../../src/model/cluster/ha/manager.ts';
import {oneHaNode} from './_support/one-ha-node.ts';

test('quiet rounds look at no guest, and one that stops is started again', t => {
	const haNode = oneHaNode();
	let looks = 0;
	const services = Array.from({length: 200}, (_, index) => ({
		get name() {
			looks += 1;
			return `vm${index}`;
		},
		home: 'a',
		failback: false,
		tiers: [['a', 'b']],
		apartFrom: [],
		togetherWith: [],
	}));
	const isRunning = (name: string): boolean => {
		looks += 1;
		return haNode.running.has(name);
	};
	const node = {...haNode.node, services, isRunning};
	const [manager, agent] = [createManager(node), createAgent(node)];
	const rounds = (count: number): number => {
		looks = 0;
		for (let round = 0; round < count; round += 1) {
			haNode.world.nowMs += managerRound(manager);
			agentRound(agent);
		}
		return looks;
	};
	t.true(rounds(3) >= services.length);
	t.is(rounds(100), 0);
	haNode.running.delete('vm7');
	rounds(1);
	t.is(haNode.running.size, services.length);
});
