/** Which output answers an expectation, on a clock that the test sets. test/live/service-faults.test.ts has the real commands. */
import test from 'ava';
import {deviceId} from '../../../src/core/ids.ts';
import {keepOutput} from '../../../src/engines/docker/attached/kept-output.ts';
import type {CommandState} from '../../../src/engines/interface/containers.ts';
import type {CommandClaim} from '../../../src/engines/interface/expectation.types.ts';
import {OUTPUT_LIMITS} from '../../../src/engines/interface/output-limits.ts';
import {answerOf} from '../../../src/engines/scenario/commands/answer.ts';
import {repeatCommand} from '../../../src/engines/scenario/commands/attempts.ts';
import {startJob} from '../../../src/engines/scenario/commands/await-commands.ts';
import {judgeJob} from '../../../src/engines/scenario/commands/job-answer.ts';
import type {BackgroundJob, ScenarioLab} from '../../../src/engines/scenario/lab.ts';
import {tell} from '../../_support/history.ts';

const claim = (overrides: Partial<CommandClaim>): CommandClaim => ({
	kind: 'command',
	container: 'db',
	node: deviceId('a'),
	words: ['load'],
	way: 'job',
	job: 'load',
	exitCode: null,
	output: null,
	outputMatches: null,
	...overrides,
});

type End = Pick<CommandState, 'progress' | 'exitCode' | 'endedAtMs'>;

const RUNNING: End = {progress: 'running', exitCode: null, endedAtMs: null};
const ended = (endedAtMs: number, exitCode = 0): End => ({progress: 'ended', exitCode, endedAtMs});

/** A command that has printed these texts at these times. */
function printed(
	texts: Readonly<Record<number, string>>,
	end = RUNNING,
	startedAtMs = 0,
): BackgroundJob {
	let nowMs = 0;
	const output = keepOutput(() => nowMs);
	for (const [atMs, text] of Object.entries(texts)) {
		nowMs = Number(atMs);
		output.add('stdout', `${text}\n`);
	}
	const done = Promise.resolve();
	const state: BackgroundJob['state'] = span => ({...end, ...output.read(span)});
	return {state, startedAtMs, started: done, ended: done, writeLog: () => undefined};
}

/** A fault begins at 10 s and is repaired at 20 s. Each takes a second. */
const [FAULT_MS, REPAIR_MS] = [10_000, 20_000];
const HISTORY = tell(({at}) => {
	at(FAULT_MS).fault('cut', 'start', []);
	at(REPAIR_MS).fault('cut', 'heal', []);
});

function verdict(overrides: Partial<CommandClaim>, job: BackgroundJob, sinceMs = FAULT_MS): string {
	const history = () => HISTORY.filter(({atMs}) => atMs <= sinceMs);
	const {isMet, remark} = judgeJob(claim(overrides), job, {
		sinceMs,
		history,
		enactedAfter: ms => ms + 1000,
	});
	return isMet ? 'met' : (remark ?? 'unmet');
}

const REACHED = {outputMatches: 'reached'};

test('a job that goes on printing counts only with lines from after the fault took effect', t => {
	for (let lastMs = 2000; lastMs <= 14_000; lastMs += 100) {
		const found = verdict(REACHED, printed({1000: 'reached', [lastMs]: 'reached'}));
		if (lastMs <= FAULT_MS + 1100) {
			t.is(found, 'old-match', `${lastMs}`);
		} else if (lastMs >= FAULT_MS + 2000) {
			t.is(found, 'met', `${lastMs}`);
		}
	}
	t.is(verdict(REACHED, printed({15_000: 'reached'}), REPAIR_MS), 'old-match');
	const killed = {...ended(10_500, 137), progress: 'interrupted'} as const;
	t.is(verdict(REACHED, printed({1000: 'reached', 10_400: 'reached'}, killed)), 'old-match');
});

test('a line that a job prints for the first time counts while the fault takes effect, unless the job has only just begun', t => {
	t.is(verdict({outputMatches: 'lost'}, printed({1000: 'reached', 10_200: 'lost'})), 'met');
	t.is(verdict(REACHED, printed({10_200: 'reached'}, RUNNING, 9900)), 'old-match');
	t.is(verdict(REACHED, printed({11_050: 'reached'}, RUNNING, 11_010)), 'met');
});

test('the time that a job takes to start does not make its first line news', async t => {
	let nowMs = FAULT_MS - 3000;
	const run = () => ({
		...printed({10_200: 'reached'}),
		started: Promise.resolve().then(() => void (nowMs = FAULT_MS - 100)),
	});
	const jobs = new Map<string, BackgroundJob>();
	const lab = {jobs, engine: {nowMs: () => nowMs, containers: {run}}} as unknown as ScenarioLab;
	const containers = [{name: 'db', node: deviceId('a')}];
	await startJob(lab, {kind: 'job', id: 'load', containers, words: ['load']});
	t.deepEqual(
		[...jobs.values()].map(job => verdict(REACHED, job)),
		['old-match'],
	);
});

test('the end of a job counts if it ran during a fault, also after the repair', t => {
	const summary = {exitCode: 0, outputMatches: 'no errors'};
	t.is(verdict(summary, printed({15_000: 'no errors'}, ended(15_000)), REPAIR_MS), 'met');
	t.is(verdict(summary, printed({5000: 'no errors'}, ended(15_000)), REPAIR_MS), 'old-match');
	t.is(verdict({exitCode: 0}, printed({}, ended(5000))), 'before-fault');
	t.is(verdict({exitCode: 0}, printed({}, ended(5000)), 0), 'met');
	t.is(verdict({exitCode: 0}, printed({}, ended(15_000, 1))), 'unmet');
	t.is(
		verdict({exitCode: 0, output: 'a\nb'}, printed({1000: 'a', 15_000: 'b'}, ended(15_000))),
		'met',
	);
});

test('a load fails by any end of its own but 0, even by one that looks like a kill', t => {
	const ends = [
		RUNNING,
		ended(1, 0),
		ended(1, 1),
		ended(1, 137),
		{...ended(1, 137), progress: 'interrupted'} as const,
	];
	t.deepEqual(
		ends.map(end => verdict({way: 'no-failure'}, printed({}, end))),
		['met', 'met', 'unmet', 'unmet', 'met'],
	);
});

test('output beyond the limit is not taken for all of it', t => {
	const state = printed(
		{1: 'first', 2: ' '.repeat(OUTPUT_LIMITS.command), 3: 'last'},
		ended(3),
	).state();
	t.like(answerOf(claim({outputMatches: 'first'}), state), {isMet: false, remark: 'output-cut'});
	t.false(answerOf(claim({output: 'last'}), state).isMet);
	t.true(answerOf(claim({outputMatches: '^last$'}), state).isMet);
});

test('an attempt that hangs is followed by another, and a slow one still counts', t => {
	const metAtMs = (takesMs: (attempt: number) => number): number | null => {
		let [nowMs, count] = [0, 0];
		const run = (): BackgroundJob => {
			const endMs = nowMs + takesMs(count);
			count += 1;
			return {
				...printed({}),
				state: () => printed({}, nowMs >= endMs ? ended(endMs) : RUNNING).state(),
			};
		};
		const {look} = repeatCommand(claim({exitCode: 0}), {run, nowMs: () => nowMs, withinMs: 20_000});
		for (; nowMs <= 20_000; nowMs += 50) {
			if (look().isMet) {
				return nowMs;
			}
		}
		t.true(count <= 5);
		return null;
	};
	t.is(
		metAtMs(attempt => (attempt === 0 ? Infinity : 100)),
		20_000 / 4 + 100,
	);
	t.is(
		metAtMs(() => 18_000),
		18_000,
	);
	t.is(
		metAtMs(() => Infinity),
		null,
	);
});
