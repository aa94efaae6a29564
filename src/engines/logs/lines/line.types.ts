/** What a log's times can count from, the most informative first. With `first-line` it has no times, and its lines are counted. */
export const SINCE = ['epoch', 'midnight', 'boot', 'first-line'] as const;
export type Since = (typeof SINCE)[number];

/** One message of a log, whatever form the log has. */
export type LogLine = {
	/** By the writer's own clock, in ms since the epoch; forms without a zone are taken as if they were UTC. */
	readonly unixMs: number;
	/** The zone that the stamp names, in minutes east of UTC; `null`: it names none. */
	readonly zoneMinutes: number | null;
	/** What `unixMs` is counted from where the form has no date: the first midnight of the log, or the node’s start. */
	readonly since: Since;
	/** `null`: the form does not name the node. */
	readonly host: string | null;
	/** As syslog names it: `corosync`, `kernel`, `pve-ha-lrm`. */
	readonly program: string;
	readonly pid: number | null;
	readonly message: string;
};
