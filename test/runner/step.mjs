/** One step of the test run: a command whose outcome becomes tests that passed and tests that failed. */
import {spawn} from 'node:child_process';
import {writeFileSync} from 'node:fs';
import {setPriority} from 'node:os';
import {createInterface} from 'node:readline';
import {openStallLog} from './stall-log.mjs';
import {tapReader} from './tap.mjs';

/** How long a command may take to end after it was told to. */
const GRACE_MS = 15_000;

/** A step with this nice value gets about a fifth of the share of another. */
const GIVING_WAY_NICE = 7;

/** What a test that tries twice by itself logs when only the second time went well. */
const SECOND_TRY = 'passed at the second try only';

/** What a test logs when this host cannot run it (test/_support/skip.ts). */
const SKIPPED = 'skipped on this host: ';

/**
 * @typedef {object} Step
 * @property {string} title
 * @property {[string, ...string[]]} command
 * @property {readonly string[]} [files] arguments at its end: the tests to run, where it does not run all of them
 * @property {number} limitMinutes a command that runs longer has failed
 * @property {boolean} [tap] the command prints TAP; without it the command as a whole is one test
 * @property {Record<string, string>} [env]
 * @property {string} [folder] of tests that run live labs
 * @property {string} [prefix] it runs only the folder's files whose names begin so
 * @property {string} [lane] steps with labs that name the same one take turns
 * @property {'quiet'} [needs] nothing runs beside it
 * @property {AbortSignal} [signal] ends it early, which is no failure
 * @property {boolean} [givesWay] it only computes, and lets the labs beside it have the processors first
 * @property {boolean} [isSerial] its tests run one after the other
 */

/**
 * @typedef {object} Failure
 * @property {string} title
 * @property {string} text
 * @property {string} [stall] what a lab recorded of the host while the test ran
 * @property {string} [reason] why it may pass at a second try
 */

/** @typedef {{passed: number, failures: Failure[], unsteady?: Failure[], skipped?: Failure[], seconds: number, isCutShort?: boolean}} Outcome */

/** Whether a test ran and passed. Its log comes after its result, so ask only once its step has ended. */
export const hasPassed = ({passed, details}) =>
	passed && !details.some(line => line.includes(SKIPPED));

/** The command of a program that a package brings. */
export function bin(name, ...args) {
	return [`node_modules/.bin/${name}`, ...args];
}

/** A step whose program as a whole is one test. */
export function whole(title, ...command) {
	return {title, command: bin(...command), limitMinutes: 10};
}

/** The problem of a command that its step's signal ended. */
const CUT_SHORT = 'was ended early';

const running = new Set();

/** Ends every command that is still running, together with what it started. */
export function stopAll() {
	running.forEach(stop);
}

function stop(child) {
	signalGroup(child, 'SIGTERM');
	setTimeout(() => signalGroup(child, 'SIGKILL'), GRACE_MS).unref();
}

function signalGroup(child, signal) {
	try {
		process.kill(-child.pid, signal);
	} catch {
		// The group is gone already.
	}
}

/** Linux shares the processors between sessions first, and each step is one. A process's own priority counts only within its session. */
function lowerPriority(pid) {
	try {
		setPriority(pid, GIVING_WAY_NICE);
		writeFileSync(`/proc/${pid}/autogroup`, String(GIVING_WAY_NICE));
	} catch {
		// Other systems have no such groups, and a step that did not start reports that itself.
	}
}

/**
 * Starts the command in a process group of its own and reports every line that it prints.
 *
 * @param {Step} step
 * @param {{onOut: (line: string) => void, onError: (line: string) => void}} listener
 * @returns {Promise<string | undefined>} what went wrong with the command itself, in words
 */
function execute(step, {onOut, onError}) {
	const {command, files = [], env, limitMinutes} = step;
	const [file, ...args] = command;
	return new Promise(done => {
		const child = spawn(file, [...args, ...files], {
			detached: true,
			env: {...process.env, ...env, NO_COLOR: '1'},
			stdio: ['ignore', 'pipe', 'pipe'],
		});
		if (step.givesWay) lowerPriority(child.pid);
		let tooLong = false;
		const limit = setTimeout(() => {
			tooLong = true;
			stop(child);
		}, limitMinutes * 60_000);
		const cutShort = () => signalGroup(child, 'SIGKILL');
		step.signal?.addEventListener('abort', cutShort);
		running.add(child);
		createInterface(child.stdout).on('line', onOut);
		createInterface(child.stderr).on('line', onError);
		const finish = problem => {
			clearTimeout(limit);
			step.signal?.removeEventListener('abort', cutShort);
			running.delete(child);
			done(problem);
		};
		child.on('error', error => finish(`could not be started: ${error.message}`));
		child.on('close', (code, signal) => {
			if (tooLong) finish(`took longer than ${limitMinutes} minutes and was ended`);
			else if (code === null && step.signal?.aborted) finish(CUT_SHORT);
			else if (code !== 0) finish(`ended with ${code === null ? signal : `exit code ${code}`}`);
			else finish(undefined);
		});
	});
}

/**
 * Runs one step.
 *
 * @param {Step} step
 * @param {(test: import('./tap.mjs').TapTest) => void} onTest called for each test of a TAP step with its result, before its details
 * @returns {Promise<Outcome>}
 */
export async function runStep(step, onTest) {
	const startMs = performance.now();
	const outcome = step.tap ? await runTap(step, onTest) : await runWhole(step);
	return {...outcome, seconds: (performance.now() - startMs) / 1000};
}

async function runWhole(step) {
	const lines = [];
	const take = line => lines.push(line);
	const problem = await execute(step, {onOut: take, onError: take});
	if (problem === undefined) return {passed: 1, failures: []};
	if (problem === CUT_SHORT) return {passed: 0, failures: [], isCutShort: true};
	return {passed: 0, failures: [{title: step.title, text: [...lines, problem].join('\n')}]};
}

async function runTap(step, onTest) {
	const tests = [];
	const errors = [];
	const stalls = step.folder === undefined ? undefined : openStallLog();
	const reader = tapReader(test => {
		tests.push(test);
		stalls?.ended(test);
		onTest(test);
	});
	const problem = await execute(
		{...step, env: {...step.env, ...stalls?.env}},
		{onOut: reader.line, onError: line => errors.push(line)},
	);
	const stallDuring = stalls?.close();
	const failures = tests
		.filter(({passed}) => !passed)
		.map(test => {
			const stall = stallDuring?.(test);
			return {title: test.title, text: test.details.join('\n'), ...(stall && {stall})};
		});
	const wrong = tapProblem({problem, sawPlan: reader.sawPlan(), tests, failures});
	const isCutShort = problem === CUT_SHORT;
	if (wrong !== undefined && !isCutShort) {
		failures.push({title: `${step.title}: ${wrong}`, text: errors.join('\n')});
	}
	const thatLogged = words =>
		tests
			.filter(({passed, details}) => passed && details.some(line => line.includes(words)))
			.map(({title, details}) => ({title, text: details.join('\n')}));
	const skipped = thatLogged(SKIPPED).map(({title, text}) => ({
		title,
		text: text.split('\n').find(line => line.includes(SKIPPED)),
	}));
	const passed = tests.filter(hasPassed).length;
	return {passed, failures, skipped, unsteady: thatLogged(SECOND_TRY), isCutShort};
}

/** What is wrong beyond the failed tests: a runner that died, or one that ran nothing, must never look like success. */
function tapProblem({problem, sawPlan, tests, failures}) {
	if (tests.length === 0) return `no test ran${problem === undefined ? '' : ` (${problem})`}`;
	if (!sawPlan) return `the run was cut short (${problem ?? 'no plan was printed'})`;
	if (problem !== undefined && failures.length === 0) return problem;
	return undefined;
}
