/** One flow as a TCP connection between two iperf3 processes. */
import type {DeviceId} from '../../../core/ids.ts';
import type {Network} from '../../../model/network/network.types.ts';
import type {Flow} from '../../../model/network/traffic.types.ts';
import {canRun, labNodeOf, type Lab} from '../lab.ts';
import {startDaemon, type DaemonRun} from '../processes/daemons.ts';
import {execute, type Words} from '../processes/exec.ts';
import {spareAddress} from '../spare-addresses.ts';
import type {FlowConnection, Received} from './traffic.types.ts';

type Options = {
	/** Among the lab's flows; it picks the port, and the addresses of a flow without any. */
	readonly index: number;
	/** At the lab's scale; `null`: only the cables limit it. */
	readonly limitBps: number | null;
};

/** Clear of the ports of Ceph, Gluster and the kernel's own choice. */
const FIRST_PORT = 20_000;

/** `[  5]   0.20-0.40   sec  2.29 MBytes  96000 Kbits/sec`; the final sum has a further word. */
const INTERVAL = /^\[ *\d+\] +([\d.]+)-([\d.]+) +sec .* ([\d.]+) Kbits\/sec *$/;

/** Both ends start again whenever they end, so that the flow returns after a cut or a reboot. */
export function connectIperfFlow(lab: Lab, flow: Flow, options: Options): FlowConnection {
	let received: Received = {bits: 0, seconds: 0};
	const onLine = (line: string): void => {
		const [, from, to, kbps] = INTERVAL.exec(line) ?? [];
		if (kbps !== undefined) {
			const seconds = Number(to) - Number(from);
			received = {
				bits: received.bits + 1000 * Number(kbps) * seconds,
				seconds: received.seconds + seconds,
			};
		}
	};
	const {receiver, sender} = endsOf(lab.network, flow, options);
	const stops = [
		keepRunning(lab, {...receiver, name: `flow-${options.index}-receiver`, onLine}),
		keepRunning(lab, {...sender, name: `flow-${options.index}-sender`, onLine: () => undefined}),
	];
	return {
		flow,
		received: () => received,
		stop: async () => {
			await Promise.all(stops.map(stop => stop()));
		},
	};
}

/** One iperf3 process, with the commands that set its interface up before each start and restore it at the end. */
type End = {
	readonly device: DeviceId;
	readonly before: readonly Words[];
	readonly command: Words;
	readonly after: readonly Words[];
};

function endsOf(
	network: Network,
	{from, to, address}: Flow,
	{index, limitBps}: Options,
): Record<'sender' | 'receiver', End> {
	const port = ['--port', String(FIRST_PORT + index)];
	const fromAddress = spareAddress(network, 'flows', 2 * index);
	const toAddress = spareAddress(network, 'flows', 2 * index + 1);
	// A flow between bridges without addresses has no `address`, and gets two spare ones while it runs.
	const changeSpareAddress = (verb: string, spare: string, name: string): readonly Words[] =>
		address === null ? [['ip', 'address', verb, `${spare}/31`, 'dev', name]] : [];
	// The kernel hands over 64 kB at once, which would overflow a scaled buffer.
	const setGsoSegments = (count: number): Words => [
		'ip',
		'link',
		'set',
		'dev',
		from.port,
		'gso_max_segs',
		String(count),
	];
	return {
		receiver: {
			device: to.device,
			before: changeSpareAddress('replace', toAddress, to.port),
			command: [
				'iperf3',
				'--server',
				...port,
				'--interval',
				'0.1',
				'--format',
				'k',
				'--forceflush',
				'--rcv-timeout',
				'5000',
			],
			after: changeSpareAddress('delete', toAddress, to.port),
		},
		sender: {
			device: from.device,
			before: [...changeSpareAddress('replace', fromAddress, from.port), setGsoSegments(1)],
			command: [
				'iperf3',
				'--client',
				address ?? toAddress,
				...port,
				'--time',
				'0',
				'--interval',
				'0',
				'--connect-timeout',
				'2000',
				'--length',
				'16K',
				// Debian's default, whatever the host's is; and frames as with an MTU of 1500.
				'--congestion',
				'cubic',
				'--set-mss',
				'1460',
				...(limitBps === null ? [] : ['--fq-rate', String(Math.ceil(limitBps))]),
			],
			after: [
				...changeSpareAddress('delete', fromAddress, from.port),
				setGsoSegments(GSO_SEGMENTS_DEFAULT),
			],
		},
	};
}

const GSO_SEGMENTS_DEFAULT = 65_535;

const RESTART_MS = 400;

/** Runs `before` and `command` again whenever the command ends. Returns the function that kills it and runs `after`. */
function keepRunning(
	lab: Lab,
	{
		device,
		before,
		command,
		after,
		name,
		onLine,
	}: End & {readonly name: string; readonly onLine: (line: string) => void},
): () => Promise<void> {
	const node = labNodeOf(lab, device);
	const runAll = async (commands: readonly Words[]): Promise<boolean> => {
		for (const words of commands) {
			if (!canRun(node) || (await execute(node.container, words)).exitCode !== 0) {
				return false;
			}
		}
		return true;
	};
	let isWanted = true;
	let daemon: DaemonRun | null = null;
	const loop = async (): Promise<void> => {
		while (isWanted && lab.traffic.isOpen) {
			// A node that boots runs before it has its interfaces.
			if ((await runAll(before)) && canRun(node)) {
				// It needs no real time: the kernel goes on sending from the socket's buffer while the process waits.
				daemon = await startDaemon(node.container, {name, command, onLine});
				await daemon.ended;
			}
			await lab.journal.pass(RESTART_MS);
		}
	};
	let hasEnded = false;
	loop()
		.catch(lab.journal.fail)
		.finally(() => {
			hasEnded = true;
		});
	const kill = async (): Promise<void> => {
		// A process that is just being started takes no signal yet.
		while (!hasEnded && lab.traffic.isOpen) {
			if (canRun(node)) {
				await daemon?.signal('KILL');
			}
			await lab.journal.pass(RESTART_MS / 4);
		}
		await runAll(after);
	};
	return async () => {
		isWanted = false;
		const killed = kill().catch(lab.journal.fail);
		// On a frozen node it ends after the thaw.
		if (!node.frozen) {
			await killed;
		}
	};
}
