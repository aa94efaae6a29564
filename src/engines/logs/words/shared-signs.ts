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

/** An event whose fields the pattern captures in this order. A group that did not match gives none. */
export const captured =
	(kind: LogEventKind, ...fields: readonly (keyof typeof FIELDS)[]) =>
	(groups: readonly string[]): LogEvent =>
		fields.reduce<LogEvent>(
			(event, field, index) => {
				const text = groups[index] ?? '';
				return text === '' ? event : {...event, ...FIELDS[field](text)};
			},
			{kind},
		);

/** A daemon's failed start, whose reason the pattern captures. */
export const failedStart =
	(daemon: string): ReadSigns =>
	([reason = '']) => ({kind: 'start-failed', what: `${daemon}: ${reason}`});

export const NO_SPACE: Rule = [/(No space left on device)/, 'disk-full'];

export const ABOUT_COROSYNC = {what: 'corosync'};
