/**
 * The project's tests: `npm test` and `npm run test:all` call this once the machine is set up.
 *
 *   node test/run.mjs                 static checks, the quick unit tests, and a live lab for each kind of daemon
 *   node test/run.mjs --all           and then the long suites
 *   node test/run.mjs --only GROUP    one group, or `long` for all the long suites
 *   node test/run.mjs --only core     the half of the long suites that CI runs; `side` is the other (test/rooms/halves.ts)
 *   node test/run.mjs --only changed [FILE…]   what is near the changed files, or near these
 *
 * The last line is "N passed, N failed", followed by ", N skipped" if this host could not run some tests. The exit code is 0
 * only when something ran and nothing failed. Where no lab can be built, the live tests are skipped, and the long suites fail with
 * one message. With RINGPROOF_SKIP_NOTHING=true, as in CI, a skipped test fails the run.
 */
import {readdirSync} from 'node:fs';
import {relative, resolve} from 'node:path';
import {nodeImage} from '../lab/image/recipe.mjs';
import {run} from '../lab/setup/shell.mjs';
import {checkChanged} from './runner/changed.mjs';
import {changedFiles} from './runner/related.mjs';
import {HALVES, needsLab, roundsOf, USAGE} from './runner/rounds.mjs';
import {secondTry} from './runner/second-try.mjs';
import {bin, runStep, stopAll, whole} from './runner/step.mjs';

const EXIT_USAGE = 64;
const EXIT_INTERRUPTED = 130;

const MACHINE = testsIn('test/machine');

/**
 * These count the machine's containers and interfaces, and leave dead labs that any other lab would remove. They also create a
 * Docker network, and Chromium aborts its requests when the host's addresses change.
 */
const COUNTING = ['clean-up', 'errors', 'soak'].map(name => `test/machine/${name}.test.ts`);

/**
 * These time frames and round trips. Beside the other suites, the lab rightly says that its host was too busy to tell, and a flood of
 * messages gets too little of a processor to keep corosync busy.
 */
const TIMING = ['busy', 'panel-times', 'quick', 'real-time'].map(
	name => `test/machine/${name}.test.ts`,
);

/** This one takes as long as all the others. */
const PACKAGES = ['test/machine/packages.test.ts'];

/** This one starts Docker daemons of its own, and builds an image in one of them. */
const OWN_DAEMONS = ['test/machine/anywhere.test.ts'];

const OTHERS = MACHINE.filter(
	file => ![...COUNTING, ...TIMING, ...PACKAGES, ...OWN_DAEMONS].includes(file),
);

/** @type {Record<string, import('./runner/step.mjs').Step[]>} */
const GROUPS = {
	static: [
		whole('the linter has nothing to say', 'oxlint'),
		whole('no file, export or dependency is unused', 'knip'),
		whole('the studio’s page is typed for a browser', 'tsc', '-p', 'src/studio/page'),
		whole('the report’s script is typed for a browser', 'tsc', '-p', 'src/report/browser'),
		whole('every file is formatted', 'oxfmt', '--check'),
	],
	unit: [
		{
			title: 'unit tests',
			command: bin('ava', '--tap', '--config', 'test/ava/unit.config.js'),
			limitMinutes: 40,
			givesWay: true,
			tap: true,
		},
	],
	slow: [
		{
			title: 'slow unit tests',
			command: bin('ava', '--tap', '--config', 'test/ava/slow.config.js'),
			limitMinutes: 60,
			givesWay: true,
			tap: true,
		},
	],
	machine: [
		{...labs('tests of packages', 'machine'), isSerial: true, files: PACKAGES, lane: 'large labs'},
		{...labs('tests of commands', 'machine'), isSerial: true, files: OTHERS, lane: 'small labs'},
		{
			...labs('tests of other users and Docker daemons', 'machine'),
			isSerial: true,
			files: OWN_DAEMONS,
			lane: 'small labs',
		},
		{
			...labs('tests of what is left behind', 'machine'),
			isSerial: true,
			files: COUNTING,
			needs: 'quiet',
		},
		{
			...labs('tests of measured times', 'machine'),
			isSerial: true,
			files: TIMING,
			needs: 'quiet',
		},
	],
	daemons: [{...labs('a lab for each daemon', 'live'), env: {RINGPROOF_LABS: 'daemons'}}],
	live: [
		{...labs('the other labs', 'live'), env: {RINGPROOF_LABS: 'others'}, lane: 'small labs'},
		{
			...labs('rehearsals', 'live'),
			env: {RINGPROOF_LABS: 'rehearsals'},
			prefix: 'rehearsal-',
			lane: 'large labs',
		},
	],
	draws: [
		{
			title: 'long draws',
			command: bin('ava', '--tap', '--config', 'test/ava/long.config.js'),
			// Beside the labs they take about 70 minutes on two cores, and some machines are half as fast.
			limitMinutes: 150,
			givesWay: true,
			tap: true,
		},
	],
	contract: [{...labs('the simulator agrees with the live lab', 'contract'), lane: 'large labs'}],
};

/** Tests with real labs, in a folder and with a configuration of that name. */
function labs(title, name) {
	const command = bin('ava', '--tap', '--config', `test/ava/${name}.config.js`);
	return {title, command, limitMinutes: 55, tap: true, folder: `test/${name}`};
}

function testsIn(folder, prefix = '') {
	return readdirSync(folder)
		.filter(name => name.startsWith(prefix) && name.endsWith('.test.ts'))
		.map(name => `${folder}/${name}`);
}

/** Leaves out the files of the other half, and the steps that then have none. A room leaves out its own. */
async function inThisHalf(labSteps) {
	const {isInHalf} = await import('../build/test/rooms/halves.js');
	return labSteps.flatMap(step => {
		const all = step.files ?? testsIn(step.folder, step.prefix);
		const files = all.filter(file => isInHalf(file.replace('test/', '')));
		return files.length === 0 ? [] : {...step, ...(step.files && {files})};
	});
}

/** Builds once for all groups: see test/ava/fresh-build.js. */
async function buildTool(totals, {bundles}) {
	const command = [process.execPath, 'scripts/build.mjs', ...(bundles ? [] : ['--no-bundles'])];
	await runAll([{title: 'everything compiles', command, limitMinutes: 20}], totals);
	process.env.RINGPROOF_BUILT = process.cwd();
}

async function stageTool(totals) {
	process.env.RINGPROOF_STAGED = resolve('build/staged');
	const command = [process.execPath, 'test/runner/stage.mjs'];
	await runAll([{title: 'the tool and its page are bundled', command, limitMinutes: 10}], totals);
}

/** Runs the steps one after the other and adds up their outcomes; what deserves a second try is kept for later. */
async function runAll(steps, totals) {
	for (const step of steps) {
		if (interruption.signal.aborted) return;
		const first = await runStep(step, printerOf(step));
		const isInDoubt = first.failures.length > 0 || first.unsteady?.length > 0;
		if (step.folder !== undefined && isInDoubt) totals.again.push({step, first});
		else count(step, first, totals);
	}
}

/**
 * Labs mostly wait for timers, and the other tests compute meanwhile at a low priority. It is labs that stall each other, because
 * their daemons have real-time scheduling. So those of a lane take turns. The tests that compile the project come last, because they
 * would starve the labs' other processes.
 *
 *   unit tests, or draws and slow unit tests ─────────┐
 *   contract suite ─▶ rehearsals ─▶ packages ─────────┤
 *   other labs ─▶ commands ─▶ other Docker daemons ───┴─▶ alone ─▶ second tries
 */
async function runTogether({computing, labSteps}, totals) {
	const needing = what => labSteps.filter(({needs}) => needs === what);
	const sideBySide = needing(undefined);
	const lanes = [...new Set(sideBySide.map(({lane}) => lane))].map(name =>
		sideBySide.filter(({lane}) => lane === name),
	);
	await Promise.all([computing, ...lanes].map(steps => runAll(steps, totals)));
	await runAll(needing('quiet'), totals);
	for (const {step, first} of totals.again.splice(0)) {
		count(
			step,
			interruption.signal.aborted ? first : await secondTry(step, first, printerOf(step)),
			totals,
		);
	}
}

function count(step, outcome, totals) {
	totals.passed += outcome.passed;
	totals.failures.push(...outcome.failures);
	totals.unsteady.push(...(outcome.unsteady ?? []));
	totals.skipped.push(...(outcome.skipped ?? []));
	printOutcome(step, outcome);
}

function printerOf(step) {
	return step.folder === undefined ? () => undefined : testPrinter(step);
}

/** Prints each test; where they run one after the other, with the time since the one before, which is its own. */
function testPrinter({isSerial}) {
	let sinceMs = performance.now();
	return ({passed, title}) => {
		const nowMs = performance.now();
		const own = isSerial ? ` (${((nowMs - sinceMs) / 1000).toFixed(1)} s)` : '';
		console.log(`  ${mark(passed)} ${title}${own}`);
		sinceMs = nowMs;
	};
}

function mark(passed) {
	return passed ? '✔' : '✘';
}

function printOutcome(step, {passed, failures, seconds, isCutShort}) {
	if (interruption.signal.aborted) return;
	const counts = step.tap ? `: ${passed} passed, ${failures.length} failed` : '';
	const sign = isCutShort && failures.length === 0 ? '…' : mark(failures.length === 0);
	console.log(`${sign} ${step.title}${counts} (${seconds.toFixed(1)} s)`);
}

function printTests(what, tests) {
	for (const {title, text, stall, reason} of tests) {
		const meanwhile = stall === undefined ? '' : ` (the host stalled: ${stall})`;
		const listed = reason === undefined ? '' : `\n  listed because ${reason}`;
		console.log(`\n${what}: ${title}${meanwhile}${listed}\n${text.replace(/^/gm, '    ')}`);
	}
}

/** The reason why no live lab can be built here, undefined when one can. */
async function missingForLabs() {
	const {tag} = await nodeImage();
	const {code} = await run('docker', ['image', 'inspect', tag]);
	return code === 0
		? undefined
		: `live labs need a Docker daemon with the image ${tag}. "node lab/setup.mjs setup" says what is missing.`;
}

async function runRound(groups, totals) {
	const computing = groups.filter(name => !needsLab(name)).flatMap(name => GROUPS[name]);
	const live = await inThisHalf(groups.filter(needsLab).flatMap(name => GROUPS[name]));
	const missing = live.length > 0 ? await missingForLabs() : undefined;
	if (missing === undefined) return runTogether({computing, labSteps: live}, totals);
	const skippable = live.filter(({folder}) => folder === 'test/live');
	if (skippable.length < live.length) {
		totals.failures.push({title: 'the live tests could not run', text: missing});
	}
	const skipping = skippable.map(({folder: _, ...step}) => ({
		...step,
		env: {...step.env, RINGPROOF_NO_LAB: missing},
	}));
	return runTogether({computing, labSteps: skipping}, totals);
}

/** Tests that were skipped for one reason are counted together, and named by their files. */
function printSkipped(skipped) {
	for (const reason of new Set(skipped.map(({text}) => text))) {
		const titles = skipped.filter(({text}) => text === reason).map(({title}) => title);
		const which = titles.length === 1 ? `“${titles[0]}” was` : `${titles.length} tests were`;
		console.log(`\n${which} ${reason.replace(/^#\s*/, '')}`);
		if (titles.length > 1) printFiles(titles);
	}
}

/** A title begins with the parts of its file's path, after the room's name if it has one. */
function printFiles(titles) {
	const files = titles.map(title =>
		title
			.replace(/^.*\.room › /, '')
			.split(' › ')
			.slice(0, -1)
			.join('/'),
	);
	for (const file of new Set(files)) {
		console.log(`  ${files.filter(other => other === file).length} in ${file}`);
	}
}

async function runRounds(rounds, files, totals) {
	if (rounds[0][0] === 'changed') {
		const changed =
			files.length > 0 ? files.map(file => relative('.', file)) : await changedFiles();
		const onOutcome = (step, outcome) => count(step, outcome, totals);
		// Somebody who names only tests wants their result, however long they take.
		const isLimited = files.length === 0 || !files.every(file => file.endsWith('.test.ts'));
		return checkChanged(changed, {signal: interruption.signal, isLimited, onOutcome});
	}
	// Bundling and the static checks fill the processors, so no lab starts beside them.
	await Promise.all([
		rounds.flat().some(group => group !== 'static') && stageTool(totals),
		rounds.flat().includes('static') && runAll(GROUPS.static, totals),
	]);
	for (const groups of rounds) {
		await runRound(
			groups.filter(group => group !== 'static'),
			totals,
		);
	}
}

async function main(args) {
	const rounds = roundsOf(args);
	if (rounds === undefined) {
		console.error(`usage: node test/run.mjs ${USAGE}`);
		return EXIT_USAGE;
	}
	if (HALVES.includes(args[1])) process.env.RINGPROOF_HALF = args[1];
	const totals = {passed: 0, failures: [], unsteady: [], skipped: [], again: []};
	await buildTool(totals, {bundles: rounds[0][0] !== 'changed'});
	if (totals.failures.length === 0) await runRounds(rounds, args.slice(2), totals);
	if (interruption.signal.aborted && rounds[0][0] === 'changed') return EXIT_INTERRUPTED;
	printTests('passed at the second try only', totals.unsteady);
	if (process.env.RINGPROOF_SKIP_NOTHING === 'true' && totals.skipped.length > 0) {
		totals.failures.push({title: 'no test is skipped', text: 'RINGPROOF_SKIP_NOTHING is set.'});
	}
	printTests('failed', totals.failures);
	printSkipped(totals.skipped);
	const skipped = totals.skipped.length === 0 ? '' : `, ${totals.skipped.length} skipped`;
	console.log(`\n${totals.passed} passed, ${totals.failures.length} failed${skipped}`);
	return totals.passed > 0 && totals.failures.length === 0 ? 0 : 1;
}

const interruption = new AbortController();
for (const signal of ['SIGINT', 'SIGTERM']) {
	process.on(signal, () => {
		interruption.abort();
		stopAll();
	});
}

const exitCode = await main(process.argv.slice(2));
process.exitCode = interruption.signal.aborted ? EXIT_INTERRUPTED : exitCode;
