/** Describes the loss of one guest. */
import type {FirstCause, OutageStory} from '../explanation.types.ts';
import type {ClusterLog} from '../reading/cluster-log.ts';
import type {Observation} from '../reading/observation.types.ts';
import {itemsBetween} from '../reading/time-search.ts';
import {ONE_DEATH_MS} from '../timeline/guest-losses.ts';
import {sentenceOf, stepOf} from './describe.ts';
import {findCauseRemedies} from './remedies.ts';
import {asFirstCause, incidentStory} from './story-parts.ts';

export function guestStory(loss: Observation, log: ClusterLog): OutageStory {
	const {atMs} = loss;
	const first = firstCauseOf(loss, log);
	return incidentStory(
		log,
		{fromMs: atMs, toMs: atMs, lines: [loss]},
		{lost: [sentenceOf(log, loss)], first, nextTime: findCauseRemedies(first, log)},
	);
}

function firstCauseOf(loss: Observation, log: ClusterLog): FirstCause {
	const isOfMemory = loss.detail === 'memory';
	const shortages = isOfMemory
		? itemsBetween(log.ofKind('out-of-memory'), loss.atMs - ONE_DEATH_MS, loss.atMs + ONE_DEATH_MS)
		: [];
	const line = shortages.find(({node}) => node === loss.node) ?? loss;
	return loss.kind === 'guest-fenced'
		? asFirstCause(stepOf(log, line), [null, 'cannot-tell'], [])
		: asFirstCause(
				stepOf(log, line),
				[isOfMemory ? 'out-of-memory' : loss.kind, 'sure'],
				[loss.node],
			);
}
