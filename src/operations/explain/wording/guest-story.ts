/** Describes the loss of one guest. */
import type {FirstCause, OutageStory} from '../explanation.types.ts';
import type {ClusterLog} from '../reading/cluster-log.ts';
import type {Observation} from '../reading/observation.types.ts';
import {itemsBetween} from '../reading/time-search.ts';
import {ONE_DEATH_MS} from '../timeline/guest-losses.ts';
import {describeLogEntries, sentenceOf, stepOf} from './describe.ts';
import {findCauseRemedies} from './remedies.ts';

export function guestStory(loss: Observation, log: ClusterLog): OutageStory {
	const {atMs} = loss;
	const first = firstCauseOf(loss, log);
	return {
		fromMs: atMs,
		toMs: atMs,
		lost: [sentenceOf(log, loss)],
		first,
		runnersUp: [],
		chain: [],
		nextTime: findCauseRemedies(first, log),
		besides: [],
		timeline: describeLogEntries(log, [loss]),
	};
}

function firstCauseOf(loss: Observation, log: ClusterLog): FirstCause {
	const isOfMemory = loss.detail === 'memory';
	const shortages = isOfMemory
		? itemsBetween(log.ofKind('out-of-memory'), loss.atMs - ONE_DEATH_MS, loss.atMs + ONE_DEATH_MS)
		: [];
	const line = shortages.find(({node}) => node === loss.node) ?? loss;
	const unplaced = {...stepOf(log, line), pattern: null, where: null};
	if (loss.kind === 'guest-fenced') {
		return {...unplaced, cause: null, certainty: 'cannot-tell', nodes: []};
	}
	const cause = isOfMemory ? 'out-of-memory' : loss.kind;
	return {...unplaced, cause, certainty: 'sure', nodes: [loss.node]};
}
