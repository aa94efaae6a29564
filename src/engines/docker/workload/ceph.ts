/** Runs Ceph's monitors from one new monitor map, and records each monitor's view of quorum. */
import {randomUUID} from 'node:crypto';
import {cephPool} from '../../../model/network/queries/ceph-pool.ts';
import type {Ceph} from '../../../model/network/workload.types.ts';
import {COMMAND_MS_MAX, executeOrThrow, executeWithin} from '../processes/exec.ts';
import {putFiles} from '../files.ts';
import {labNodeOf, type Lab, type LabNode} from '../lab.ts';
import {runDaemon} from '../processes/node-daemons.ts';
import {awaitServing} from '../processes/start-up.ts';
import {formatLabCephConf, CONF, MONITOR_SOCKET, monitorMapWords} from './ceph-conf.ts';
import {startPool} from './ceph-osds.ts';
import {observerProgram} from './observers.ts';
import {createObserver, type Observer} from './observer.ts';

const MAP = '/etc/ceph/monmap';
/** The monitors' data folder. Debian's /var/lib/ceph belongs to another user, whose permissions the lab's root cannot override. */
const DATA = '/srv/ceph-mon';
const OBSERVER = '/etc/ringproof/ceph-mon.py';

/**
 * The command that creates a monitor map for the image's release, whose name it takes from `ceph version 16.2.15 (…)
 * pacific (stable)`.
 */
const CREATE_MAP = [
	'sh',
	'-c',
	'exec monmaptool --set-min-mon-release "$(ceph-mon --version | cut -d" " -f5)" "$@"',
	'sh',
] as const;

const BASE64 = ['base64', '-w', '0', MAP] as const;

export async function startCeph(lab: Lab, ceph: Ceph): Promise<void> {
	const nodes = ceph.monitors.map(({device}) => labNodeOf(lab, device));
	const fsid = randomUUID();
	const [first] = nodes;
	if (first === undefined) {
		return;
	}
	const pool = cephPool(lab.network);
	const conf = {path: CONF, content: formatLabCephConf(ceph, fsid, pool), mode: 0o644};
	await putFiles(first.container, [conf]);
	await executeOrThrow(first.container, [
		...CREATE_MAP,
		'-c',
		CONF,
		'--create',
		...monitorMapWords(ceph, fsid),
		MAP,
	]);
	const map = Buffer.from(await executeOrThrow(first.container, BASE64), 'base64');
	const program = await observerProgram('ceph-mon');
	await Promise.all(
		nodes.map(async node => {
			await putFiles(node.container, [
				conf,
				{path: MAP, content: map, mode: 0o644},
				{path: OBSERVER, content: program, mode: 0o644},
			]);
			await startMonitor(lab, node, ceph);
		}),
	);
	if (ceph.tiebreaker !== null && pool === null) {
		await forbidToLead(first, ceph.tiebreaker);
	}
	if (pool !== null) {
		await startPool(lab, pool, conf.content);
	}
}

/**
 * Keeps a monitor from leading, which is all of stretch mode that can be had without OSDs (src/mon/MonmapMonitor.cc). A
 * failure is ignored, because monitors without quorum have no leader anyway.
 */
async function forbidToLead({container}: LabNode, monitor: string): Promise<void> {
	const timeout = ['--connect-timeout', '30'];
	const command = [
		'ceph',
		'-c',
		CONF,
		...timeout,
		'mon',
		'add',
		'disallowed_leader',
		monitor,
	] as const;
	await executeWithin(container, command, COMMAND_MS_MAX);
}

async function startMonitor(lab: Lab, node: LabNode, ceph: Ceph): Promise<void> {
	const id = String(node.device.id);
	const common = ['-i', id, '-c', CONF, '--mon-data', DATA] as const;
	await executeOrThrow(node.container, ['mkdir', '-p', DATA]);
	await executeOrThrow(node.container, ['ceph-mon', '--mkfs', '--monmap', MAP, ...common]);
	const observer = watchMonitor(lab, node, ceph);
	const start = async (): Promise<void> => {
		await runDaemon(lab, node, {
			daemon: 'ceph-mon',
			command: ['ceph-mon', '-f', ...common],
			onLine: () => undefined,
			isOrdinary: true,
		});
		await observer.start();
	};
	node.wanted.set('ceph-mon', start);
	await start();
	await awaitServing(lab, node, {name: 'ceph-mon', question: ['test', '-S', MONITOR_SOCKET]});
}

type Status = {readonly state: string; readonly quorum: readonly string[]};

function watchMonitor(lab: Lab, node: LabNode, ceph: Ceph): Observer {
	let lastReported = '';
	const recordQuorum = (quorum: readonly string[]): void => {
		const members = ceph.monitors.flatMap(({device}) => (quorum.includes(device) ? device : []));
		if (lastReported !== members.join(' ') || lastReported === '') {
			lastReported = members.join(' ');
			const state = members.length > 0 ? 'available' : 'blocked';
			lab.journal.record({kind: 'storage', node: node.device.id, store: 'ceph', state, members});
		}
	};
	return createObserver(lab, node, {
		name: 'watch-ceph-mon',
		command: ['python3', OBSERVER, MONITOR_SOCKET],
		onLine: line => {
			const {state, quorum} = JSON.parse(line) as Status;
			// A monitor is in the quorum that it reports only in these two states (Monitor.cc, get_mon_status).
			recordQuorum(state === 'leader' || state === 'peon' ? quorum : []);
		},
		onEnd: () => {
			recordQuorum([]);
		},
	});
}
