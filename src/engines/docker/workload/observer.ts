/** A process in a node that looks at what a daemon does there, and lives as long as the node does. */
import {startDaemon, type DaemonRun} from '../processes/daemons.ts';
import type {Words} from '../processes/exec.ts';
import {watchInstrument} from '../processes/instruments.ts';
import type {Lab, LabNode} from '../lab.ts';

export type Observer = {
	/** Runs from now on, if it does not already. */
	readonly start: () => Promise<void>;
};

export type ObserverOptions = {
	/** It becomes part of a pid file's name, and must differ from those of the node's other daemons. */
	readonly name: string;
	readonly command: Words;
	readonly onLine: (line: string) => void;
	/** Called when the process has ended, usually with its node. What it reported no longer holds then. */
	readonly onEnd: () => void;
};

export function createObserver(lab: Lab, node: LabNode, options: ObserverOptions): Observer {
	let running: DaemonRun | null = null;
	return {
		start: async () => {
			if (running !== null) {
				return;
			}
			let lastLine = '';
			const onLine = (line: string): void => {
				lastLine = line;
				options.onLine(line);
			};
			const run = await startDaemon(node.container, {...options, onLine});
			running = run;
			watchInstrument(lab, node, {run, lastLine: () => lastLine});
			void run.ended.then(() => {
				running = null;
				options.onEnd();
			});
		},
	};
}
