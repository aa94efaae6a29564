/**
 * A stall of a second can end a live test that is right. If `repeatable.mjs` lists it and a lab recorded a stall meanwhile, or if
 * its verdict was inconclusive, it is run once more, with its file and alone. What passes then is named with what it said the first
 * time. Any other failure stands.
 */
import {basename} from 'node:path';
import {reasonIn, REPEATABLE, REPEATING_THEMSELVES} from './repeatable.mjs';
import {hasPassed, runStep} from './step.mjs';

/** More files than this at once are no stall. */
const FILES_MAX = 5;

/** What a test logs when a busy host has left its verdict open (test/_support/inconclusive.ts). */
const INCONCLUSIVE = 'the lab could not tell: ';

/**
 * @typedef {import('./step.mjs').Outcome & {unsteady: import('./step.mjs').Failure[]}} SteadyOutcome
 */

/**
 * @param {import('./step.mjs').Step & {folder: string}} step whose tests are files of the folder, as in "bonds › a title"
 * @param {import('./step.mjs').Outcome} said what came of the first try
 * @param {(test: import('./tap.mjs').TapTest) => void} onTest
 * @returns {Promise<SteadyOutcome>}
 */
export async function secondTry(step, said, onTest) {
	const named = step.files === undefined ? test => test : withFile(step, step.files);
	const first = withOwnTriesJudged(step, {
		...said,
		failures: said.failures.map(named),
		unsteady: (said.unsteady ?? []).map(named),
	});
	const excused = first.failures.filter(one => excuseOf(step, one) !== undefined);
	const files = [...new Set(excused.map(({title}) => fileOf(step, title)))];
	if (files.length === 0 || files.length > FILES_MAX) return first;
	// AVA would start all files, and all tests of each, at once. Their labs would then stall each other.
	const command = [...step.command, '--serial'];
	const again = {...step, title: `${step.title}, second try`, command, files};
	const tests = [];
	const outcome = await runStep(again, test => {
		tests.push(test);
		onTest(test);
	});
	const passed = new Set(tests.filter(hasPassed).map(test => withFile(again, files)(test).title));
	const second = {...outcome, failures: outcome.failures.map(withFile(again, files))};
	const failedTwice = new Set(second.failures.map(({title}) => title));
	const isWhole = second.failures.every(({title}) => fileOf(step, title) !== undefined);
	const unsteady = isWhole
		? excused.filter(({title}) => passed.has(title) && !failedTwice.has(title))
		: [];
	const standing = first.failures.filter(
		one => !isWhole || (!unsteady.includes(one) && !failedTwice.has(one.title)),
	);
	return {
		skipped: first.skipped,
		passed: first.passed + unsteady.length,
		failures: [...standing, ...second.failures],
		seconds: first.seconds + second.seconds,
		unsteady: [...first.unsteady, ...unsteady.map(one => ({...one, reason: excuseOf(step, one)}))],
	};
}

/** Why this failure deserves a second try, or `undefined` if it stands. */
function excuseOf(step, failure) {
	if (fileOf(step, failure.title) !== undefined && failure.text.includes(INCONCLUSIVE)) {
		return 'it expects a verdict, which a busy host rightly left open';
	}
	return failure.stall === undefined ? undefined : reasonOf(REPEATABLE, step, failure);
}

/** A test that tried twice by itself has failed, unless it is listed for that. */
function withOwnTriesJudged(step, outcome) {
	const tried = outcome.unsteady.map(one => ({
		...one,
		reason: reasonOf(REPEATING_THEMSELVES, step, one),
	}));
	const unlisted = tried.filter(({reason}) => reason === undefined);
	return {
		...outcome,
		passed: outcome.passed - unlisted.length,
		failures: [...outcome.failures, ...unlisted],
		unsteady: tried.filter(one => !unlisted.includes(one)),
	};
}

const reasonOf = (list, step, {title}) => reasonIn(list, fileOf(step, title));

/** AVA names a test's file only where it runs several; what the runner says of the run itself has none. */
function withFile({title: run}, [file, ...others]) {
	const prefix = `${basename(file, '.test.ts')} › `;
	return failure =>
		others.length > 0 || failure.title.startsWith(prefix) || failure.title.startsWith(run)
			? failure
			: {...failure, title: `${prefix}${failure.title}`};
}

/** `undefined` for what is no test, such as a run that was cut short. */
function fileOf({folder}, title) {
	const file = /^([\w-]+) › /.exec(title)?.[1];
	return file === undefined ? undefined : `${folder}/${file}.test.ts`;
}
