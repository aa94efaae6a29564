/** What the logs of all nodes say, line by line, in the form that everything after the reading works with. */
import type {LoggedProgram, Quote} from '../explanation.types.ts';
import type {Since} from '../../../engines/logs/lines/line.types.ts';
import type {Source} from '../../../engines/logs/words/index.ts';
import type {LogEvent} from '../../../engines/logs/words/sign.types.ts';

export type Observation = LogEvent & {
	/** The node that wrote the line. */
	readonly node: string;
	/** The time in ms since the epoch. It is on the cluster's common clock once the nodes' clocks have been compared. */
	readonly atMs: number;
	/** The time of the last line, if the observation stands for several in quick succession. */
	readonly lastMs: number;
	readonly count: number;
	readonly quote: Quote;
	/** Set for a membership whose line names no change, and before which the log has no other. */
	readonly isChangeUnknown?: true;
};

/** What all files together hold of one boot of one node. */
export type BootSpan = {
	readonly node: string;
	readonly fromMs: number;
	readonly toMs: number;
	readonly last: Quote;
	/** Whether the span begins with the boot itself, and not just with the start of the log. */
	readonly hasBoot: boolean;
	/** The sources that appear in this node's files, in any of its boots. */
	readonly sources: ReadonlySet<Source>;
};

/** Local clocks went to or from summer time. Times after it are kept on the earlier clock. */
export type ClockChange = {readonly atMs: number; readonly minutes: number};

export type MergedLog = {
	/** The observations, grouped by node and then in time order. */
	readonly observations: readonly Observation[];
	readonly bootSpans: readonly BootSpan[];
	/** The observations from lines whose times cannot be compared with the others’. */
	readonly unplaced: readonly Observation[];
	/** The node ids by node name, as far as log lines state them. */
	readonly nodeids: ReadonlyMap<string, number>;
	/** The nodes' names by node id, including nodes whose log is missing. */
	readonly peerNames: ReadonlyMap<number, string>;
	/** The nodes that all log as `localhost`, and are named after their files. */
	readonly localhosts: readonly string[];
	readonly lineCount: number;
	readonly programs: readonly LoggedProgram[];
	/** The origin of the times, or `null` if no line has a time or a meaning. */
	readonly since: Since | null;
	/** Files whose times cannot be compared with the others’. */
	readonly unplacedFiles: readonly string[];
	/** The zone of the first timestamp that has one. It is assumed for timestamps without a zone. */
	readonly zoneMinutes: number | null;
	readonly clockChanges: readonly ClockChange[];
};
