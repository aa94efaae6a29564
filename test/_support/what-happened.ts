/** A lab's run in the words of `ringproof explain`, for the message of a test that it failed. */
import {explanationText} from '../../src/report/explanation/document.ts';
import {simulateLogs} from '../../src/operations/explain/design/simulated-logs.ts';
import type {HistoryEvent} from '../../src/engines/interface/history.types.ts';
import type {Network} from '../../src/model/network/network.types.ts';

export async function whatHappened(
	network: Network,
	events: readonly HistoryEvent[],
): Promise<string> {
	const logs = [...simulateLogs(network, {events}, Date.now())].map(([node, lines]) => ({
		name: `${node}.log`,
		text: [lines.join('\n')],
	}));
	try {
		// Tests that pass need not load the whole diagnosis.
		const {explain} = await import('../../src/app/explain/explain.ts');
		const {explanation} = await explain(logs);
		const lastWords = events.flatMap(event =>
			event.kind === 'note' && event.topic === 'daemon-exited' ? [event.text] : [],
		);
		return [explanationText(explanation, {width: 100, colour: false, next: []}), ...lastWords].join(
			'\n',
		);
	} catch (error) {
		// A lab that never got as far as a cluster has no logs that say anything.
		return String(error);
	}
}
