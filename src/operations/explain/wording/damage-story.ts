/** Damage to data is a loss, whatever else the logs show. It outlasts its line, so it is reported with an outage of any time. */
import {uniq} from 'es-toolkit/array';
import {groupBy, groupsOf} from '../../../core/group-by.ts';
import type {FirstCause, LoggedCause, OutageStory} from '../explanation.types.ts';
import type {ClusterLog} from '../reading/cluster-log.ts';
import type {Observation} from '../reading/observation.types.ts';
import {mayHold} from '../weighing/context.ts';
import {damageRemedy} from './damage-words.ts';
import {sentenceOf, stepOf} from './describe.ts';
import {byTime} from '../reading/lines.ts';
import {asFirstCause, incidentStory} from './story-parts.ts';
import {PORT_FAULTS} from '../weighing/causes.ts';

/** The faults that can cause each kind of damage. */
const CAUSES: ReadonlyMap<LoggedCause, readonly LoggedCause[]> = new Map([
	['storage-split', PORT_FAULTS],
	[
		'data-damaged',
		['disk-error', 'osd-disk-error', 'thin-pool-full', 'transport-failed', 'path-down'],
	],
]);

/** A fault this long before the damage, or before the replicas lost each other, may have caused it. It is a guess. */
const LEAD_MS = 600_000;
const LOSSES_MAX = 6;

export const findDamage = ({observations}: ClusterLog): readonly Observation[] =>
	observations.filter(({kind}) => CAUSES.has(kind));

/** Tells the damage that begins with `line`. `trouble` is what else the logs show. */
export function damageStory(
	line: Observation,
	trouble: OutageStory | null,
	log: ClusterLog,
): OutageStory {
	const parted = log
		.ofKind('replica-lost')
		.findLast(
			({what, atMs}) => line.kind === 'storage-split' && what === line.what && atMs <= line.atMs,
		);
	const lead = parted ?? line;
	const isNear =
		trouble !== null && trouble.fromMs <= line.atMs && trouble.toMs >= lead.atMs - LEAD_MS;
	const own = ownStory(lead, line, log);
	if (!isNear || trouble.first === null) {
		return own;
	}
	const {first} = trouble;
	const lost = trouble.lost.filter(text => text !== first.text);
	if (mayHaveCaused(first, line, log)) {
		const [fromMs, toMs] = [Math.min(trouble.fromMs, own.fromMs), Math.max(trouble.toMs, own.toMs)];
		return {...trouble, fromMs, toMs, lost, first: {...first, certainty: 'likely'}};
	}
	// A trouble without a cause is told as a part of the damage.
	const timeline = [...(first.cause === null ? trouble.timeline : []), ...own.timeline];
	return {...own, lost, timeline: timeline.sort(byTime)};
}

/** The story of the damage alone. `lead` is the line that began it, or else the one that reports it. */
function ownStory(lead: Observation, line: Observation, log: ClusterLog): OutageStory {
	const first = asFirstCause(
		stepOf(log, lead),
		[lead.kind, lead === line ? 'cannot-tell' : 'likely'],
		[lead.node],
	);
	return incidentStory(
		log,
		{fromMs: lead.atMs, toMs: line.lastMs, lines: uniq([lead, line])},
		{first},
	);
}

function mayHaveCaused({cause, quote}: FirstCause, line: Observation, log: ClusterLog): boolean {
	if (cause === null || CAUSES.get(line.kind)?.includes(cause) !== true) {
		return false;
	}
	const fault = log.ofKind(cause as Observation['kind']).find(other => other.quote === quote);
	const isLocal = ['file-system', 'zfs', 'raid'].includes(line.detail ?? '');
	return !isLocal || (fault?.node === line.node && mayHold(fault.what, line.what));
}

/** Adds the damage to a story's losses and advice. Of a DRBD resource, the last line shows whether its split brain was ended. */
export function withDamage(
	story: OutageStory,
	damage: readonly Observation[],
	log: ClusterLog,
): OutageStory {
	const bySubject = groupsOf(damage, ({kind, node, what = '', detail = ''}) =>
		[kind, what, ...(kind === 'storage-split' ? [] : [node, detail])].join(),
	);
	const latest = bySubject.flatMap(lines => lines.slice(-1));
	const losses = [...groupBy(latest, line => sentenceOf(log, line))].map(
		([sentence, [{quote}]]) => `${sentence.slice(0, -1)} (${quote.file}:${quote.line}).`,
	);
	const more =
		losses.length > LOSSES_MAX
			? [`The logs show damage in ${losses.length - LOSSES_MAX} more places.`]
			: [];
	return {
		...story,
		lost: [...story.lost, ...losses.slice(0, LOSSES_MAX), ...more],
		nextTime: uniq([...latest.map(damageRemedy), ...story.nextTime]),
	};
}
