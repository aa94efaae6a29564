/** A command on a node that waits for the word, so that all that measure the network can keep one timetable. */
import type {StackEnd} from '../../../model/network/workload.types.ts';
import {placeDaemon} from './daemons.ts';
import type {Words} from './exec.ts';
import {canRun, labNodeOf, type Lab} from '../lab.ts';

export type PlacedCommand = {
	readonly go: () => void;
	/** What it printed, once it has ended. */
	readonly output: Promise<string>;
};

/** Prints nothing: on a node that is down. */
const NOTHING: PlacedCommand = {go: () => undefined, output: Promise.resolve('')};

/** Places commands on the devices of ends under this name, which tells them from a node's daemons, with real time. */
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
