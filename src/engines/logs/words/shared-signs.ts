/** The readings of a pattern's groups that the rules of several programs share. */
import {type LogEventKind, type ReadSigns, type Rule, ids, type LogEvent} from './sign.types.ts';

/** An event about the node whose name the pattern captures. */
export const aboutName =
	(kind: LogEventKind): ReadSigns =>
	groups => ({kind, names: [groups.join('')]});

/** How a captured text becomes a field of an event. */
const FIELDS = {
	what: (what: string) => ({what}),
	detail: (detail: string) => ({detail}),
	daemon: (daemon: string) => ({daemon}),
	name: (name: string) => ({names: [name]}),
	nodes: (list: string) => ({nodes: ids(list)}),
	link: (link: string) => ({link: Number(link)}),
	ms: (ms: string) => ({ms: Number(ms)}),
	seconds: (seconds: string) => ({ms: Number(seconds) * 1000}),
	consensusMs: (ms: string) => ({consensusMs: Number(ms)}),
};

/** The number of the group that captures each field, counted from 1. Of several, the last that matched counts. */
type GroupsOfFields = Readonly<Partial<Record<keyof typeof FIELDS, number | readonly number[]>>>;

/** An event whose fields the pattern captures. A field is left out if its group did not match. */
export const captured =
	(kind: LogEventKind, fields: GroupsOfFields) =>
	(groups: readonly string[]): LogEvent =>
		(Object.keys(fields) as (keyof typeof FIELDS)[]).reduce<LogEvent>(
			(event, field) => {
				const text = [fields[field] ?? []]
					.flat()
					.map(number => groups[number - 1])
					.findLast(Boolean);
				return text === undefined ? event : {...event, ...FIELDS[field](text)};
			},
			{kind},
		);

/** A daemon's failed start, whose reason the pattern captures. */
export const failedStart =
	(daemon: string): ReadSigns =>
	([reason = '']) => ({kind: 'start-failed', what: `${daemon}: ${reason}`});

export const NO_SPACE: Rule = {pattern: /(No space left on device)/, kind: 'disk-full'};

export const ABOUT_COROSYNC = {what: 'corosync'};
