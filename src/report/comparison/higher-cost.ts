/** Says in a few words how a failure costs more after a repair. */
import {groupBy} from '../../core/group-by.ts';
import {listed, oneOrMany} from '../../core/text.ts';
import {formatDurationMs} from '../../core/units.ts';
import {
	type Difference,
	diffOutcomes,
	findWorst,
	compareDisruptions,
} from '../../judge/compare/outcomes.ts';
import type {Row} from '../../outcome/row.schema.ts';
import {severityIn} from '../../outcome/rows.ts';
import {severityOf} from '../../outcome/severity.ts';
import {TOPICS} from '../../outcome/states.ts';
import {dataLostText} from '../../outcome/words/amounts.ts';

/** Names what has become more severe, or else what takes longer. Guests are named if another suffered as much already, which a row's reason would hide. */
export function describeHigherCost(old: Row, row: Row): string {
	const {worse} = diffOutcomes(old.outcome, row.outcome);
	// A row's reason is about its worst loss, which may be the same as before.
	const isMoreSevere =
		TOPICS.some(topic => severityIn(row, topic) > severityIn(old, topic)) &&
		worse.some(({now}) => severityOf(now) === severityOf(row));
	const [slower] = worse
		.flatMap(hit => compareDisruptions(findWorst(old.outcome, hit.topic), hit.now))
		.filter(({measure}) => measure === 'outage');
	const ofGuests = worse.filter(({now}) => now.subject === 'guest');
	const [gravest] = groupBy(ofGuests, difference => wordsOf(difference)[0]).values();
	if (slower && !isMoreSevere) {
		const length = formatDurationMs(slower.amount);
		return slower.was === 0
			? `it adds an outage of ${length}`
			: `the outage lasts ${length} instead of ${formatDurationMs(slower.was)}`;
	}
	return gravest && !isMoreSevere
		? `${listed(gravest.map(({subject}) => subject))} ${oneOrMany(gravest, ...wordsOf(gravest[0]))}`
		: (row.reason ?? '');
}

/** Returns the words that follow one name and several. */
function wordsOf({measure, amount, now}: Difference): readonly [string, string] {
	if (measure === 'data') {
		const data = dataLostText(now) ?? '';
		return [`loses ${data}`, `lose ${data}`];
	}
	const state = measure === 'outage' ? `out for ${formatDurationMs(amount)}` : now.state;
	return state === 'down' || state === 'paused'
		? ['stays down', 'stay down']
		: [`is ${state}`, `are ${state}`];
}
