/**
 * The lab's own processes in a device: its watchers, and what stands in for a driver or a switch. No fault ends one while its device
 * runs. Whatever the history showed after such an end would be blamed on the design, so the lab is over.
 */
import {unavailable} from '../../../core/errors.ts';
import type {Lab, LabNode} from '../lab.ts';
import type {DaemonRun} from './daemons.ts';
import {CONTAINER_GONE} from './start-up.ts';

export type RunningInstrument = {readonly run: DaemonRun; readonly lastLine: () => string};

export function watchInstrument(
	{journal}: Pick<Lab, 'journal'>,
	node: LabNode,
	{run, lastLine}: RunningInstrument,
): void {
	void run.ended.then(exitCode => {
		if (node.ending || exitCode === CONTAINER_GONE) {
			return;
		}
		const message = `The lab is broken: its own process ${run.name} on ${node.device.id} ended with ${exitCode}.`;
		journal.fail(
			unavailable('lab-process-ended', message, {
				remedy:
					'This says nothing about the design. Run again, and check that no command of a test ends that process.',
				quoted: lastLine() === '' ? [] : [lastLine()],
			}),
		);
	});
}
