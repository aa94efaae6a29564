/** Runs helper processes on a device, and turns their output into events of the history. */
import {startDaemon} from './daemons.ts';
import type {Stamped} from '../corosync/corosync-log.ts';
import type {Words} from './exec.ts';
import type {Lab, LabNode} from '../lab.ts';
import {awaitSubscription} from './netlink-monitor.ts';
import {lastLogLines, logRecorder} from '../records.ts';
import {watchInstrument} from './instruments.ts';
import {watchStart} from './start-up.ts';

export type Followed = {
	readonly name: string;
	readonly command: Words;
	/** Turns a line into an event, or returns `null` to ignore it. */
	readonly reader: (line: string) => Stamped | null;
	/** Called after each event is in the history. */
	readonly onEvent?: (lab: Lab) => void;
	/** Whether the real server runs it too. Any other process is the lab's own, and its end breaks the lab. */
	readonly isOfDesign?: boolean;
};

export async function follow(
	lab: Lab,
	node: LabNode,
	{name, command, reader, onEvent, isOfDesign = false}: Followed,
): Promise<void> {
	const {journal} = lab;
	const record = logRecorder(lab, node, name);
	const run = await startDaemon(node.container, {
		name,
		command,
		isPrompt: true,
		onLine: line => {
			record(line);
			const read = reader(line);
			if (read !== null) {
				journal.record(read.happening, journal.atUnixMs(read.unixMs));
				onEvent?.(lab);
			}
		},
	});
	watchStart(lab, node, {run, programs: [name], isExpectedEnd: () => false});
	if (!isOfDesign) {
		watchInstrument(lab, node, {run, lastLine: () => lastLogLines(node, [name], 1).join('')});
		return;
	}
	void run.ended.then(exitCode => {
		if (!node.ending) {
			journal.record({
				kind: 'note',
				topic: 'daemon-exited',
				text: `${name} on ${node.device.id} ended with ${exitCode}.`,
				values: {node: node.device.id, daemon: name, exitCode},
			});
		}
	});
}

/** Follows `ip monitor` or `bridge monitor`, and resolves once it sees every change. */
export async function followMonitor(lab: Lab, node: LabNode, monitor: Followed): Promise<void> {
	await follow(lab, node, monitor);
	await awaitSubscription(node.container, monitor.name);
}
