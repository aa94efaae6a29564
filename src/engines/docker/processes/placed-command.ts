/** A command that is prepared on a node and starts at `go`, so that the probes of all nodes can start together. */
import type {StackEnd} from '../../../model/network/workload.types.ts';
import {placeDaemon} from './daemons.ts';
import type {Words} from './exec.ts';
import {canRun, labNodeOf, type Lab} from '../lab.ts';

export type PlacedCommand = {
	readonly go: () => void;
	/** What it printed, once it has ended. */
	readonly output: Promise<string>;
};

/** Stands in for the command on a node that is down or frozen. */
const NOTHING: PlacedCommand = {go: () => undefined, output: Promise.resolve('')};

/** Returns a function that prepares a command with real-time priority on an end's device. `name` must differ from those of its daemons. */
export const placeIn =
	(lab: Lab, name: string) =>
	async ({device}: StackEnd, command: Words): Promise<PlacedCommand> => {
		const {container} = labNodeOf(lab, device);
		if (!canRun(labNodeOf(lab, device))) {
			return NOTHING;
		}
		const lines: string[] = [];
		const start = await placeDaemon(container, {
			name,
			command,
			isPrompt: true,
			onLine: line => lines.push(line),
		});
		let {go} = NOTHING;
		const ended = new Promise<number>(resolve => {
			go = () => resolve(start().ended);
		});
		return {go, output: ended.then(() => lines.join('\n'))};
	};
