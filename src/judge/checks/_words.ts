/** Numbers, lists and shared advice in the sentences of the checks. */
import {bug} from '../../core/errors.ts';
import {groupBy} from '../../core/group-by.ts';
import {counted, joined, oneOrMany} from '../../core/text.ts';

/** Returns the remedy for an even number of votes. */
export function adviseAddingVote(votes: number): string {
	return votes > 2
		? `Add a QDevice in a failure domain of its own, or one more node, for ${votes + 1} votes.`
		: 'Add a third vote: a node, or a QDevice in a failure domain of its own.';
}

export const OPEN_LOOP =
	'Enable spanning tree on every switch and bridge of the loop, or remove a cable from it.';

/** Rounds to a microsecond, which is the resolution of the probes. */
export function roundedMs(durationMs: number): number {
	return Number(durationMs.toFixed(3));
}

/** Formats a ratio with at most three significant digits, such as `0.5 %`. */
export function percent(ratio: number): string {
	return `${Number((ratio * 100).toPrecision(3))} %`;
}

export const CONFIRM =
	'Correct the design if needed, then add `confirmed: true` to the entry under `unconfirmed`.';

/** Says what the rows of the impact table rest on, such as `19 were tested, 65 taken from an identical part and 21 forecast.` */
export function describeRowEvidence(
	rows: readonly {readonly runs: readonly string[]; readonly sameAs?: string | undefined}[],
): string {
	const forecast = rows.filter(({runs}) => runs.length === 0).length;
	const copied = rows.filter(({sameAs}) => sameAs !== undefined).length;
	const tested = rows.length - forecast - copied;
	const parts = [
		`${tested} ${oneOrMany(tested, 'was', 'were')} tested`,
		...(copied === 0 ? [] : [`${copied} taken from an identical part`]),
		...(forecast === 0 ? [] : [`${forecast} forecast`]),
	];
	return forecast === rows.length ? 'All are forecast, none was tested.' : `${joined(parts)}.`;
}

type Titled = {readonly title: string};

/** Names runs in a sentence by what they did: `the test “Cut of one cable”`, or that and `2 other tests`. */
export function nameTests(runs: readonly Titled[]): string {
	const [first = '', ...others] = new Set(runs.map(({title}) => title));
	return `the test “${first}”${others.length === 0 ? '' : ` and ${counted(others.length, 'other test')}`}`;
}

/**
 * Describes the run with the most cases, and counts the others. Nodes or guests of several runs must not stand in one list, since no
 * run harmed them all.
 */
export function describeWorstRun<Case extends {readonly run: Titled}>(
	cases: readonly Case[],
	describe: (cases: readonly [Case, ...Case[]], test: string) => string,
): string {
	const [worst = bug('No run has a case.'), ...others] = [
		...groupBy(cases, ({run}) => run).values(),
	].sort((a, b) => b.length - a.length);
	const rest =
		others.length === 0 ? '' : ` ${counted(others.length, 'other test')} showed the same problem.`;
	return describe(worst, nameTests([worst[0].run])) + rest;
}

export const SLOW_REPLIES_ADVICE =
	'Find what delays the slow replies, such as power saving, a busy host or other traffic on that path, and ping again.';

export const ADD_THE_LINK =
	'If corosync.conf names addresses that the nodes no longer have, correct it and import again. ' +
	'Otherwise add the link that corosync uses to the design, and delete its entry under `unconfirmed`.';

export const adviseOneVote = (nodes: string): string =>
	`Give ${nodes} one vote, like every other node.`;

export const WAIT_FOR_PEER = 'Remove `wait_for_all: 0`, so that a booting node waits for its peer.';

export const RUN_AGAIN = 'Run these scenarios again, with other seeds.';
