/** Follows the log files of daemons that do not log to their standard output. */
import type {Lab, LabNode} from '../lab.ts';
import {logRecorder} from '../records.ts';
import {startDaemon} from './daemons.ts';

export type ProgramLogFile = {readonly program: string; readonly path: string};

/** For each node, the files that were ever followed, and whether they still are. A follower ends with its container. */
const followed = new WeakMap<LabNode, Map<string, boolean>>();

/** Adds the file's lines to the node's log until the node goes down. The file need not exist yet. */
export async function followLogFile(
	lab: Lab,
	node: LabNode,
	{program, path}: ProgramLogFile,
): Promise<void> {
	const files = followed.get(node) ?? new Map<string, boolean>();
	followed.set(node, files);
	if (files.get(path) === true) {
		return;
	}
	// After a reboot the file still has the lines that were recorded before it.
	const firstLine = files.has(path) ? '--lines=0' : '--lines=+1';
	files.set(path, true);
	const {ended} = await startDaemon(node.container, {
		name: `log-${String([...files.keys()].indexOf(path))}`,
		command: ['sh', '-c', 'exec tail "$1" -F "$2" 2>/dev/null', 'sh', firstLine, path],
		onLine: logRecorder(lab, node, program),
	});
	void ended.then(() => files.set(path, false));
}
