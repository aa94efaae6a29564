/** What the stories of Ceph, other storage, guests and damaged data are built from. */
import type {Span} from '../../../engines/interface/timeline.ts';
import type {ChainStep, FirstCause, LoggedCause, OutageStory} from '../explanation.types.ts';
import type {ClusterLog} from '../reading/cluster-log.ts';
import type {Observation} from '../reading/observation.types.ts';
import type {Suspicion} from '../weighing/suspicion.types.ts';
import {capitalizeClause, describeLogEntries} from './describe.ts';

/** Makes a step the first cause. If the certainty is `cannot-tell`, it is only the first sign. */
export const asFirstCause = (
	step: ChainStep,
	[cause, certainty]: readonly [LoggedCause | null, FirstCause['certainty']],
	nodes: readonly string[],
): FirstCause => ({
	...step,
	cause: certainty === 'cannot-tell' ? null : cause,
	certainty,
	nodes,
	pattern: null,
	where: null,
});

/** The step for a suspicion, whose clause may go on with `more`. */
export const stepOfSuspicion = (
	log: ClusterLog,
	{fromMs, quote, text}: Suspicion,
	more = '',
): ChainStep => ({atMs: fromMs, quote, text: `${capitalizeClause(log, text())}${more}.`});

/** Completes the story of an incident that has these lines. */
export const incidentStory = (
	log: ClusterLog,
	{fromMs, toMs, lines}: Span & {readonly lines: readonly Observation[]},
	parts: Partial<OutageStory> & Pick<OutageStory, 'first'>,
): OutageStory => ({
	fromMs,
	toMs,
	lost: [],
	runnersUp: [],
	chain: [],
	nextTime: [],
	besides: [],
	timeline: describeLogEntries(log, lines),
	...parts,
});
