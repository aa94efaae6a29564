/** The readings of a pattern's groups that the rules of several programs share. */
import {type LogEventKind, type ReadSigns, type Rule, ids} from './sign.types.ts';

/** An event about the node whose name the pattern captures. */
export const aboutName =
	(kind: LogEventKind): ReadSigns =>
	groups => ({kind, names: [groups.join('')]});

/** An event about the nodes whose ids the pattern captures. */
export const aboutIds =
	(kind: LogEventKind): ReadSigns =>
	([list]) => ({kind, nodes: ids(list)});

/** A daemon's failed start, whose reason the pattern captures. */
export const failedStart =
	(daemon: string): ReadSigns =>
	([reason = '']) => ({kind: 'start-failed', what: `${daemon}: ${reason}`});

export const NO_SPACE: Rule = [/(No space left on device)/, 'disk-full'];
