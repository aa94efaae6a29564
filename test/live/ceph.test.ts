/** Real Ceph: the leading monitor cut off and back, two sites that lose each other, OSDs that all lose power, and stretch mode without a site. */
import {readFileSync} from 'node:fs';
import test from 'ava';
import {loadNetwork} from '../../src/app/design/load-network.ts';
import {cableId, deviceId} from '../../src/core/ids.ts';
import {createDockerEngine} from '../../src/engines/docker/engine.ts';
import type {Engine} from '../../src/engines/interface/engine.types.ts';
import type {HistoryEvent} from '../../src/engines/interface/history.types.ts';
import {notesOnTopic} from '../../src/engines/interface/events.ts';
import {followWorkload} from '../../src/engines/interface/workload-state.ts';
import {CEPH_POOL} from '../../src/model/network/queries/ceph-pool.ts';
import {smallCluster} from '../_support/small-clusters.ts';
import {cephDesign, stretchDesign} from '../_support/workload-designs.ts';

/** Far beyond the 15 s that two leases and an election take. */
const WAIT_MS_MAX = 90_000;

test.serial('the monitors tell who is in quorum through a partition and its repair', async t => {
	// Ceph ranks them in another order than this design does.
	await using engine = engineFor(cephDesign(3).replace('[a, b, c]', '[c, a, b]'));
	await engine.up();
	t.true(await says(engine, ['cab', 'cab', 'cab']));
	await engine.apply('cut', [
		{kind: 'cut', cable: cableId('c-a'), direction: 'both', mode: 'silent'},
	]);
	const cutMs = engine.nowMs();
	t.true(await says(engine, ['', 'cb', 'cb']));
	t.log(`the others have a leader ${Math.round(engine.nowMs() - cutMs)} ms after the cut`);
	await engine.heal('cut');
	t.true(await says(engine, ['cab', 'cab', 'cab']));
});

test.serial(
	'of two sites that lose each other one stays in quorum with the tiebreaker',
	async t => {
		await using engine = engineFor(stretchDesign());
		await engine.up();
		t.true(await says(engine, ['abc', 'abc', 'abc']));
		await engine.apply('parted', [{kind: 'part', servers: [deviceId('a'), deviceId('b')]}]);
		// The election is by connectivity scores, so either site may win.
		t.true(await says(engine, ['ac', '', 'ac'], ['', 'bc', 'bc']));
	},
);

test.serial(
	'the pool outlives a power cut of all hosts, as soon as enough of them are back',
	async t => {
		const ceph = '  ceph: {over: eth0, monitors: [n1..3], osds: {n1..3: 1}}\n';
		await using engine = engineFor(smallCluster({nodes: 3, rest: ceph}));
		const workload = followWorkload();
		const writes = (node: string) => ({
			title: `${node} writes`,
			holds: (history: readonly HistoryEvent[]): boolean =>
				workload.read(history).stores.get(CEPH_POOL)?.get(deviceId(node))?.state === 'available',
		});
		await engine.up();
		t.is(await engine.waitFor(writes('n1'), WAIT_MS_MAX), 'met');
		for (const node of ['n1', 'n2', 'n3']) {
			await engine.apply(node, [{kind: 'device', device: deviceId(node), action: 'kill'}]);
		}
		await engine.heal('n1');
		await engine.heal('n2');
		t.is(await engine.waitFor(writes('n1'), 2 * WAIT_MS_MAX), 'met');
		await engine.heal('n3');
		t.is(await engine.waitFor(writes('n3'), WAIT_MS_MAX), 'met');
	},
);

test.serial(
	'the stretched Ceph of the gallery gives a lost room up, and writes in the other',
	async t => {
		await using engine = engineFor(readFileSync('topology/gallery/stretched-ceph.yaml', 'utf8'));
		const workload = followWorkload();
		const writesTo = (hosts: string) => {
			const holds = (history: readonly HistoryEvent[]): boolean => {
				const view = workload.read(history).stores.get(CEPH_POOL)?.get(deviceId('node3'));
				return view?.state === 'available' && view.members.join(' ') === hosts;
			};
			return engine.waitFor({title: `node3 writes to ${hosts}`, holds}, 2 * WAIT_MS_MAX);
		};
		await engine.up();
		notesOnTopic(engine.history(), 'ceph-set-up').forEach(({text}) => t.log(text));
		t.is(await writesTo('node1 node2 node3 node4'), 'met', 'after the start');
		const room = ['node1', 'node2', 'switch1'].map(deviceId);
		await engine.apply(
			'room',
			room.map(device => ({kind: 'device', device, action: 'kill'})),
		);
		t.is(await writesTo('node3 node4'), 'met', 'without the room');
		await engine.heal('room');
		t.is(await writesTo('node1 node2 node3 node4'), 'met', 'after the repair');
	},
);

const engineFor = (design: string): ReturnType<typeof createDockerEngine> =>
	createDockerEngine({
		network: loadNetwork(design, 'ceph.yaml'),
		seed: 1,
		onProgress: () => undefined,
	});

/** Waits until the monitors name one of these sets of quorums; throws with what they named instead. */
async function says(engine: Engine, ...outcomes: readonly (readonly string[])[]): Promise<boolean> {
	const workload = followWorkload();
	const holds = (history: readonly HistoryEvent[]): boolean => {
		const views = workload.read(history).stores.get('ceph');
		return outcomes.some(expected =>
			['a', 'b', 'c'].every(
				(name, index) => views?.get(deviceId(name))?.members.join('') === expected[index],
			),
		);
	};
	const title = outcomes.map(expected => expected.join('|')).join(' or ');
	if ((await engine.waitFor({title, holds}, WAIT_MS_MAX)) !== 'met') {
		const said = engine
			.history()
			.filter(event => event.kind === 'storage')
			.map(({node, members}) => `${node}: ${members.join('')}`);
		throw new Error(`The quorums never were ${title}: ${said.join(', ')}`);
	}
	return true;
}
