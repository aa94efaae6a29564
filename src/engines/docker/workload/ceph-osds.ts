/** Runs an in-memory OSD on each host, a pool with the design's size and rule, and a writing client on each node. */
import {randomUUID} from 'node:crypto';
import type {DeviceId} from '../../../core/ids.ts';
import type {Effect} from '../../interface/effect.types.ts';
import {CEPH_POOL, type CephPool, type PoolOsd} from '../../../model/network/queries/ceph-pool.ts';
import {STRETCH_RULE} from '../../../model/workload/storage/_ceph-stretch-rule.ts';
import {putFiles} from '../files.ts';
import {canRun, labNodeOf, type Lab, type LabNode} from '../lab.ts';
import {execute, executeOrThrow} from '../processes/exec.ts';
import {runDaemon} from '../processes/node-daemons.ts';
import {awaitServing, hasSocket} from '../processes/start-up.ts';
import {CONF, placementGroups} from './ceph-conf.ts';
import {crushPlaceWords, hostBucket, stretchModeWords} from './ceph-crush.ts';
import {followPoolData, type PoolData} from './ceph-data.ts';
import {createObserver} from './observer.ts';
import {recordStampedChange} from '../../interface/stamped-change.ts';
import {observerProgram} from './observers.ts';

const DATA = '/srv/ceph-osd';
const ADMIN = '/etc/ringproof/ceph-admin.py';
const CLIENT = '/etc/ringproof/ceph-client.py';
const MANAGER = '/etc/ringproof/ceph-manager.py';
const POOL = 'guests';

/** Starts the OSDs and clients. Each of their nodes gets `conf`, even if it has no monitor. */
export async function startPool(lab: Lab, pool: CephPool, conf: string): Promise<void> {
	const files = [
		{path: CONF, content: conf, mode: 0o644},
		{path: ADMIN, content: await observerProgram('ceph-admin'), mode: 0o644},
		{path: CLIENT, content: await observerProgram('ceph-client'), mode: 0o644},
		{path: MANAGER, content: await observerProgram('ceph-manager'), mode: 0o644},
	];
	const clients = pool.clients.map(({device}) => labNodeOf(lab, device));
	await Promise.all(clients.map(({container}) => putFiles(container, files)));
	const osds = pool.osds.map((osd, id) => ({...osd, id, uuid: randomUUID()}));
	const [first] = osds.map(({device}) => labNodeOf(lab, device));
	if (first === undefined) {
		return;
	}
	const [isRegistered] = await Promise.all([
		administer(lab, first, ['osds', ...osds.map(({uuid}) => uuid)]),
		...osds.map(osd => makeStore(labNodeOf(lab, osd.device), osd)),
	]);
	const rule = pool.layout.isStretched ? [STRETCH_RULE] : [];
	const makePool = (node: LabNode, osdCount: number): Promise<boolean> =>
		administer(lab, node, ['pool', POOL, String(osdCount), ...rule]);
	const data = followPoolData(lab, pool, makePool);
	// If the monitors have no quorum, that is a result of the test and not an error of the lab.
	if (isRegistered) {
		await Promise.all(osds.map(osd => startOsd(lab, pool, {osd, data})));
		if (pool.layout.isStretched) {
			await enableStretchMode(lab, pool, first);
			await startManagers(lab, pool);
		}
		await makePool(first, osds.length);
	}
	await Promise.all(clients.map(node => startClient(lab, pool, {node, data})));
}

const STRETCH_ATTEMPTS = 3;

/** Each monitor's location starts an election, which can outlast the patience of one call. */
async function enableStretchMode(lab: Lab, pool: CephPool, node: LabNode): Promise<void> {
	for (let attempt = 1; attempt <= STRETCH_ATTEMPTS; attempt += 1) {
		if (await administer(lab, node, ['stretch', ...stretchModeWords(lab.network, pool)])) {
			return;
		}
	}
}

type Osd = PoolOsd & {readonly id: number; readonly uuid: string};

const osdWords = ({id}: Osd) =>
	['ceph-osd', '-i', String(id), '-c', CONF, '--osd-data', DATA] as const;

async function makeStore({container}: LabNode, osd: Osd): Promise<void> {
	await executeOrThrow(container, ['mkdir', '-p', DATA]);
	await executeOrThrow(container, [
		...osdWords(osd),
		'--no-mon-config',
		'--mkfs',
		'--osd-uuid',
		osd.uuid,
	]);
}

async function startOsd(
	lab: Lab,
	pool: CephPool,
	{osd, data}: {readonly osd: Osd; readonly data: PoolData},
): Promise<void> {
	const node = labNodeOf(lab, osd.device);
	const start = async (): Promise<void> => {
		await runDaemon(lab, node, {
			daemon: 'ceph-osd',
			command: [
				...osdWords(osd),
				'-f',
				'--no-mon-config',
				'--public-addr',
				osd.front,
				'--cluster-addr',
				osd.back,
				...crushPlaceWords(pool, node.device),
			],
			onLine: () => undefined,
			isOrdinary: true,
			onEnd: () => data.onOsdEnd(osd.device),
		});
		data.onOsdStart();
	};
	node.wanted.set('ceph-osd', start);
	await start();
	await awaitServing(lab, node, {name: 'ceph-osd', question: hasSocket('ceph-osd')});
}

/** Runs what stands in for ceph-mgr at each site of a stretch cluster. */
async function startManagers(lab: Lab, {layout}: CephPool): Promise<void> {
	const nodes = layout.places.flatMap(({hosts: [first]}) =>
		first ? labNodeOf(lab, first.host) : [],
	);
	await Promise.all(
		nodes.map(async node => {
			const {start} = createObserver(lab, node, {
				name: 'ceph-manager',
				command: ['python3', MANAGER, CONF],
				onLine: () => undefined,
				onEnd: () => undefined,
			});
			node.afterBoot.push(start);
			await start();
		}),
	);
}

/** Sets or unsets `noout` for a host. If the monitors have no quorum, the command fails and the history notes that. */
export async function changeNoout(
	lab: Lab,
	host: DeviceId,
	active: readonly Effect[],
): Promise<void> {
	const adminNode = [...lab.nodes.values()].find(
		node => canRun(node) && node.running.has('ceph-osd'),
	);
	const isSet = active.some(effect => effect.kind === 'noout' && effect.device === host);
	if (adminNode !== undefined) {
		await administer(lab, adminNode, ['noout', isSet ? 'set' : 'unset', hostBucket(host)]);
	}
}

/** Runs an admin command and returns whether it succeeded. A failure is noted in the history. */
async function administer(lab: Lab, node: LabNode, words: readonly string[]): Promise<boolean> {
	const {exitCode, stderr} = await execute(node.container, [
		'timeout',
		'90',
		'python3',
		ADMIN,
		CONF,
		...words,
	]);
	if (exitCode !== 0) {
		const why = stderr.trim().split('\n').at(-1) ?? '';
		const text = `Setting up Ceph’s ${String(words[0])} from ${node.device.id} failed: ${why}`;
		lab.journal.record({kind: 'note', topic: 'ceph-set-up', text, values: {exitCode}});
	}
	return exitCode === 0;
}

type Writes = {readonly blocked: boolean; readonly up: readonly number[]; readonly unixMs: number};

async function startClient(
	lab: Lab,
	pool: CephPool,
	{node, data}: {readonly node: LabNode; readonly data: PoolData},
): Promise<void> {
	const {journal} = lab;
	const event = {kind: 'storage', node: node.device.id, store: CEPH_POOL} as const;
	const observer = createObserver(lab, node, {
		name: 'ceph-client',
		// The client writes twice as many objects as placement groups, so that most groups get writes.
		command: ['python3', CLIENT, CONF, POOL, String(2 * placementGroups(pool))],
		onLine: line => {
			if (line.startsWith('{')) {
				const {blocked, up, unixMs} = JSON.parse(line) as Writes;
				const members = up.flatMap(id => pool.osds[id]?.device ?? []);
				data.onWrites(members);
				const state = blocked ? 'blocked' : 'available';
				recordStampedChange(journal, {...event, state, members}, journal.atUnixMs(unixMs));
			}
		},
		onEnd: () => undefined,
	});
	const start = async (): Promise<void> => {
		journal.record({...event, state: 'blocked', members: []});
		await observer.start();
	};
	node.afterBoot.push(start);
	await start();
}
