/** Runs Pacemaker on one node, and reads from its agents which guests run there and which nodes it wants fenced. */
import type {DaemonName} from '../../interface/effect.types.ts';
import {ownText} from '../../../core/files/own.ts';
import type {Cluster, Fencing} from '../../../model/network/cluster.types.ts';
import type {Words} from '../processes/exec.ts';
import {isClientExcused} from '../corosync/serving.ts';
import {putFiles} from '../files.ts';
import {canRun, type Lab, type LabNode} from '../lab.ts';
import {prepareDaemon} from '../processes/node-daemons.ts';
import {createObserver} from '../workload/observer.ts';
import {recordStampedChange} from '../../interface/stamped-change.ts';
import {clusterConfiguration} from './cib.ts';
import {pressPowerButton, AGENT_MESSAGES_FILE} from './power-button.ts';

const DAEMON: DaemonName = 'pacemaker';
const CONFIGURATION = '/etc/ringproof/cib.xml';

/** The command that follows the agents' file, even before it exists. */
const FOLLOW: Words = ['tail', '--lines=+1', '--sleep-interval=0.1', '-F', AGENT_MESSAGES_FILE];

const START = 'exec env PCMK_logfacility=none pacemakerd';
const RESET_STATE =
	'rm -rf /var/lib/pacemaker/cib/* /var/lib/pacemaker/pengine/*; install -o hacluster -g haclient -m 600 "$1" /var/lib/pacemaker/cib/cib.xml';

type Managed = {readonly cluster: Cluster; readonly fencing: Fencing};

/** The delay after which systemd restarts a failed Pacemaker (pacemaker.service, Restart=on-failure), once corosync runs. */
const RESTART_MS = 1000;

async function configure(
	{network}: Lab,
	{container}: LabNode,
	{cluster, fencing}: Managed,
): Promise<void> {
	const [fence, guest] = await Promise.all([
		ownText('lab/pacemaker/fence_lab.sh'),
		ownText('lab/pacemaker/service.sh'),
	]);
	await putFiles(container, [
		{path: '/usr/sbin/fence_lab', content: fence, mode: 0o755},
		{path: '/usr/lib/ocf/resource.d/ringproof/service', content: guest, mode: 0o755},
		{
			path: CONFIGURATION,
			content: clusterConfiguration(network, cluster, fencing),
			mode: 0o644,
		},
	]);
}

/** Returns the function that starts Pacemaker. With `afresh`, it gets the design's guests and no earlier state. */
export async function preparePacemaker(
	lab: Lab,
	node: LabNode,
	afresh: boolean,
): Promise<() => void> {
	const {cluster} = lab.network;
	const fencing = cluster?.fencing ?? null;
	if (afresh && cluster !== null && fencing !== null) {
		await configure(lab, node, {cluster, fencing});
	}
	await observerOf(lab, node).start();
	return prepareDaemon(lab, node, {
		daemon: DAEMON,
		command: ['sh', '-c', `${afresh ? `${RESET_STATE}; ` : ''}${START}`, 'sh', CONFIGURATION],
		onLine: () => undefined,
		onEnd: () => {
			if (!node.expectedEnds.has(DAEMON)) {
				startAgain(lab, node);
			}
		},
		isExcused: () => isClientExcused(lab, node),
		program: 'pacemakerd',
		logFiles: [{program: 'pacemaker', path: '/var/log/pacemaker/pacemaker.log'}],
		isOrdinary: true,
		helpers: 'pacemaker',
	});
}

function startAgain(lab: Lab, node: LabNode): void {
	const start = async (): Promise<void> => {
		if (!canRun(node) || node.ending || node.running.has(DAEMON)) {
			return;
		}
		if (node.running.has('corosync')) {
			await node.wanted.get(DAEMON)?.();
		} else if (node.wanted.has(DAEMON)) {
			startAgain(lab, node);
		}
	};
	setTimeout(() => void start().catch(lab.journal.fail), RESTART_MS).unref();
}

const observers = new WeakMap<LabNode, ReturnType<typeof createObserver>>();

function observerOf(lab: Lab, node: LabNode): ReturnType<typeof createObserver> {
	const observer = observers.get(node) ?? watchAgents(lab, node);
	observers.set(node, observer);
	return observer;
}

function watchAgents(lab: Lab, node: LabNode): ReturnType<typeof createObserver> {
	const {journal} = lab;
	const {id} = node.device;
	const held = new Set<string>();
	const recordHolder = (name: string, isHeld: boolean, atMs = journal.nowMs()): void => {
		held[isHeld ? 'add' : 'delete'](name);
		const change = {kind: 'holder', node: id, of: `service:${name}`, held: isHeld} as const;
		recordStampedChange(journal, change, atMs);
	};
	return createObserver(lab, node, {
		name: 'watch-pacemaker',
		command: FOLLOW,
		onLine: line => {
			// The agents in lab/pacemaker write `UNIX_MS started GUEST`, `UNIX_MS stopped GUEST` or `UNIX_MS fence REQUEST_ID TARGET`.
			const [unixMs, word, name = '', target = ''] = line.split(' ');
			if (word === 'started' || word === 'stopped') {
				recordHolder(name, word === 'started', journal.atUnixMs(Number(unixMs)));
			} else if (word === 'fence') {
				void pressPowerButton(lab, node, {request: name, target}).catch(journal.fail);
			}
		},
		onEnd: () => {
			for (const name of [...held]) {
				recordHolder(name, false);
			}
		},
	});
}
