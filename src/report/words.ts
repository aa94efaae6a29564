/** The words and figures that all reports share, so that a verdict reads the same everywhere. */
import {FILL_IN_SUFFIX, isFillIn} from '../engines/interface/fill-in.ts';
import {capital, counted, joined} from '../core/text.ts';
import type {Category, Status} from '../judge/checks/check.types.ts';
import type {Evidence} from '../engines/interface/engine.types.ts';
import type {
	CheckResult,
	NodeSummary,
	Result,
	ScenarioResult,
	Verdict,
} from '../judge/scoring/result.types.ts';
import {TARGET_RTT_MS} from '../model/network/two-ms.ts';

export const VERDICT_WORDS: Readonly<Record<Verdict, string>> = {
	ready: 'Ready',
	'ready-with-risks': 'Ready, with risks',
	'not-ready': 'Not ready',
	inconclusive: 'Inconclusive',
};

/** What decides a verdict's words. */
export type VerdictFacts = {
	readonly verdict: Verdict;
	readonly missesTwoMs?: boolean;
	/** Whether the verdict is open only because nothing has run. */
	readonly isUntested?: boolean;
};

/** Words a verdict without a count, such as `Ready, with risks` or `Ready, but misses 2 ms`. */
export function describeVerdict({
	verdict,
	missesTwoMs = false,
	isUntested = false,
}: VerdictFacts): string {
	const miss = missesTwoMs ? `, but misses ${TARGET_RTT_MS} ms` : '';
	if (isUntested) {
		return `No fatal flaw so far${miss}`;
	}
	return verdict === 'ready-with-risks' && missesTwoMs ? `Ready${miss}` : VERDICT_WORDS[verdict];
}

export const VERDICT_MEANINGS: Readonly<Record<Verdict, string>> = {
	ready: 'The design meets every requirement that was tested.',
	'ready-with-risks': 'Nothing blocks it, but there are risks to fix or accept.',
	'not-ready': 'The design fails at least one mandatory check.',
	inconclusive: 'A mandatory check was inconclusive; do not sign off on this run.',
};

export const categoryTitle = (category: Category): string => capital(category.replace('-', ' '));

export const CHECK_STATUS_WORDS: Readonly<Record<Status, string>> = {
	pass: 'pass',
	fail: 'fail',
	unknown: 'unknown',
	'not-applicable': 'not applicable',
};

export const SCENARIO_STATUS_WORDS: Readonly<Record<ScenarioResult['status'], string>> = {
	completed: 'completed',
	failed: 'failed to run',
	'not-applicable': 'not applicable to this design',
};

/** The stored value `measured` means the live lab. For readers that word is kept for hardware. */
export const EVIDENCE_WORDS: Readonly<Record<Evidence, string>> = {
	static: 'read from the design',
	simulated: 'simulated',
	measured: 'run in the lab',
};

/** One sentence on what a figure with this evidence is worth. */
export const EVIDENCE_MEANINGS: Readonly<Record<Evidence, string>> = {
	static: 'Derived from the design file alone; nothing was run.',
	simulated:
		'Simulated. The models of corosync and quorum are compared with the real daemons in a lab; ' +
		'the times of guests come from a model of the HA manager that was fitted to runs of the real one.',
	measured:
		'Run in the lab, on the real daemons. The lab emulates the design’s cables and their delays, and measures no hardware.',
};

/** Formats a category's score, or `–` if it has none. */
export function scoreText(score: number | null): string {
	return score === null ? '–' : String(Math.round(score));
}

/** The score as text, or `null` if the verdict is open because nothing was run or there is nothing to judge. */
export function shownScore(result: Result): string | null {
	return result.verdict === 'inconclusive' &&
		(result.engine.kind === 'static' || result.score === 0)
		? null
		: scoreText(result.score);
}

/** Formats the score as `97 of 100`, or `not scored`. */
export function scoreWords(result: Result): string {
	const score = shownScore(result);
	return score === null ? 'not scored' : `${score} of 100`;
}

/** Formats a latency with three significant digits. As is usual in the field, it stays in milliseconds even below one (`0.25 ms`). */
export function latencyText(ms: number): string {
	return `${String(Number(ms.toPrecision(3)))} ms`;
}

/** Formats a time in the given zone, such as `2026-10-14 23:44:51`. */
export function wallClock(atMs: number, zoneMinutes: number): string {
	return new Date(atMs + zoneMinutes * 60_000).toISOString().slice(0, 19).replace('T', ' ');
}

/** Formats an ISO time as `2026-03-01 14:05 UTC`. */
export function dayAndMinute(iso: string): string {
	return `${iso.slice(0, 10)} ${iso.slice(11, 16)} UTC`;
}

/**
 * A check's figures, or versions, as `name: value` pairs by name: kept JSON has its keys sorted, so that any other order
 * would make a re-rendered report differ from the first.
 */
export function valueEntries(values: CheckResult['values']): readonly [string, string][] {
	return Object.keys(values)
		.sort()
		.map(name => [name, valueText(values[name] ?? null)]);
}

function valueText(value: CheckResult['values'][string]): string {
	if (typeof value === 'number') {
		return String(Number(value.toPrecision(4)));
	}
	return value === null ? 'none' : String(value);
}

/** A tick means survived or met, and nothing else. */
export const TONE_MARKS = {
	pass: '✓',
	note: 'i',
	accepted: '○',
	risk: '!',
	fail: '✕',
	unknown: '?',
	rare: '~',
} as const;

export const BUYER_STATUS_WORDS = {
	fail: 'Must be fixed',
	unknown: 'Not known',
	risk: 'To decide',
	accepted: 'Accepted',
	note: 'For information',
	pass: 'Within the goal',
	rare: 'Not in the verdict',
} as const;

export const VERDICT_TONES = {
	ready: 'pass',
	'ready-with-risks': 'risk',
	'not-ready': 'fail',
	inconclusive: 'unknown',
} as const;

/** Counts the quorate nodes, such as `4 of 5 nodes`. */
export function quorateText(nodes: readonly NodeSummary[]): string {
	const {length} = nodes.filter(({quorate}) => quorate);
	return nodes.length === 0 ? '–' : `${length} of ${counted(nodes.length, 'node')}`;
}

type Titled = {readonly id: string; readonly title: string};

/**
 * Returns a run's title for places that show the evidence beside the title. A simulated fill-in takes the title of the measured
 * run that it repeats.
 */
export const scenarioTitle = (run: Titled, all: readonly Titled[]): string =>
	(isFillIn(run) ? all.find(({id}) => id + FILL_IN_SUFFIX === run.id)?.title : null) ?? run.title;

/** A design's title with what `--set` has changed. */
export const titleWithSettings = ({
	title,
	settings,
}: {
	readonly title: string;
	readonly settings?: readonly string[] | undefined;
}): string => (settings === undefined ? title : `${title}, with ${joined(settings)}`);
