/** What one run of a ping program printed about one target. */

export type PingRun = {
	/** `bsd` stands for macOS and BusyBox, which print the same summary. */
	readonly program: 'iputils' | 'bsd' | 'windows' | 'fping' | 'mtr' | 'omping';
	/** The line of its counts, or else its first line. The text's first line is 1. */
	readonly line: number;
	/** The target's address and name, as far as they are printed. The address comes first. */
	readonly to: readonly string[];
	/** The sender's address or name, from the output or from the prompt before it. */
	readonly from: readonly string[];
	/** The size of the whole IP packet, or `null` without the line that states it. */
	readonly packetBytes: number | null;
	/** The program's own counts, or `null` if the text ends before them. */
	readonly counts: Counts | null;
	/** The program's own summary, as it is printed. It is `null` after a total loss, or if the text ends before it. */
	readonly times: Times | null;
	/** Each reply's round trip as it is printed, without duplicates. */
	readonly samplesMs: readonly number[];
	/** The requests that the single lines show to have got no reply. */
	readonly unanswered: number;
	/** The row of `mtr` that was taken, and the target in its command if the text has that. */
	readonly hop: {readonly number: number; readonly asked: string | null} | null;
};

export type ReadPings = {
	readonly runs: readonly PingRun[];
	/** The lines that look like replies or counts, and that no run accounts for. */
	readonly unread: readonly OutputLine[];
};

export type Counts = {readonly sent: number; readonly received: number};

export type Times = {
	readonly minMs: number;
	readonly meanMs: number;
	readonly maxMs: number;
};

/** A run while its lines are read. */
export type OpenRun = {-readonly [Key in keyof PingRun]: PingRun[Key]} & {samplesMs: number[]};

export type OutputLine = {
	readonly text: string;
	readonly number: number;
	/** The last prompt at or before this line. */
	readonly prompt: ShellPrompt | null;
};

export type ShellPrompt = {
	/** The machine that the prompt names, if any. */
	readonly host: string | null;
	readonly command: string;
};
