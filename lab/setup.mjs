/**
 * What `npm start` and `npm test` run: brings a bare machine to the point where the tool works, then starts it.
 *
 *   node lab/setup.mjs start [DESIGN …]   set up, then `ringproof prove`
 *   node lab/setup.mjs test [--only …]    set up what these tests need, then run them
 *   node lab/setup.mjs setup              set up only
 *
 * Each step looks first whether its work is done; a second run changes nothing. `--no-install`, or a no at the
 * terminal, keeps it from installing packages of the system and from starting daemons. Plain Node without dependencies, because it is what
 * installs them.
 */
import {spawn} from 'node:child_process';
import {readFile} from 'node:fs/promises';
import {constants} from 'node:os';
import {join} from 'node:path';
import {fileURLToPath} from 'node:url';
import {build} from '../scripts/build.mjs';
import {needsLab, roundsOf, USAGE} from '../test/runner/rounds.mjs';
import {confirmChanges, labChanges} from './setup/announce.mjs';
import {
	asksForSimulator,
	designsIn,
	inSimulator,
	splitArguments,
	withDefaultDesign,
} from './setup/arguments.mjs';
import {provideDockerDaemon} from './setup/docker-daemon.mjs';
import {installFirstPackages} from './setup/first-packages.mjs';
import {refuseHypervisor} from './setup/hypervisor.mjs';
import {hasNodeImage} from './setup/image.mjs';
import {installPackages, requireNode} from './setup/packages.mjs';
import {say, seconds, SetupError} from './setup/shell.mjs';
import {missingTools, provideTestTool} from './setup/test-tools.mjs';

const ROOT = fileURLToPath(new URL('..', import.meta.url));
const EXIT_USAGE = 64;
const EXIT_UNAVAILABLE = 69;
const EXIT_INTERRUPTED = 130;

/** Running the tool takes neither compiled tests nor checked types. */
const TOOL_ONLY = {tests: false, types: false};

/** Between them, these need the images that the live tests run on: those of Debian 12 and 13 with all daemons. */
const TESTED_DESIGNS = ['dedibox-gluster', 'reference-three-node'].map(name =>
	join(ROOT, `topology/${name}.yaml`),
);

let isHandedOver = false;

/** What cannot work without: the right Node, the packages, the compiled tool. */
async function provideTool(parts, install = installPackages) {
	const manifest = JSON.parse(await readFile(join(ROOT, 'package.json'), 'utf8'));
	requireNode(process.versions.node, manifest.engines.node);
	await install(ROOT);
	await build(ROOT, parts);
}

/** Reports a step that cannot be done here, and returns whether it was done. */
async function attempt(step) {
	try {
		await step();
		return true;
	} catch (error) {
		if (!(error instanceof SetupError)) throw error;
		report(error);
		return false;
	}
}

function report(error) {
	say(error.message);
	if (error.log) console.error(error.log.replace(/^/gm, '    '));
	if (error.remedy) say(`to fix it, run: ${error.remedy}`);
}

/** Runs the tool in this terminal and gives its exit code. */
function ringproof(args) {
	return handOver('build/src/cli/main.js', args);
}

/** The lab that these designs need; on standard error, as a program may read what comes after it. */
async function provideFor(designs, {install, onHypervisor, hasAsked}) {
	const options = [install ? [] : '--no-install', onHypervisor ? '--on-hypervisor' : []].flat();
	// Without a terminal it does not ask again.
	const stdio = [hasAsked ? 'ignore' : 'inherit', process.stderr, 'inherit'];
	const exitCode = await handOver(
		'build/src/cli/main.js',
		['setup', ...options, ...designs],
		stdio,
	);
	if (exitCode === EXIT_INTERRUPTED) interrupt();
	return exitCode === 0;
}

/** Runs a Node script in this terminal and gives its exit code. */
function handOver(script, args, stdio = 'inherit') {
	return new Promise(done => {
		const child = spawn(process.execPath, [join(ROOT, script), ...args], {stdio});
		const passOn = () => child.kill('SIGTERM');
		isHandedOver = true;
		process.on('SIGTERM', passOn);
		child.on('exit', (code, signal) => {
			isHandedOver = false;
			process.off('SIGTERM', passOn);
			done(code ?? 128 + constants.signals[signal]);
		});
	});
}

/** A terminal sends Ctrl-C to the children too. One that has the terminal cleans up, and decides the exit code. */
function interrupt() {
	if (isHandedOver) return;
	say('interrupted; run the same command again to finish the installation');
	process.exit(EXIT_INTERRUPTED);
}

async function main(argv) {
	const startMs = performance.now();
	const wanted = splitArguments(argv);
	if (wanted === undefined) {
		console.error(
			'usage: node lab/setup.mjs start|test|setup [--no-install] [--on-hypervisor] [arguments]',
		);
		return EXIT_USAGE;
	}
	if (wanted.verb === 'test') return test(wanted, startMs);
	if (wanted.verb === 'start') return start(wanted, startMs);
	if (!(await provideUnbundledTool(installPackages))) return EXIT_UNAVAILABLE;
	const [hasLab, isBundled] = await provideLabAndBundles(TESTED_DESIGNS, wanted);
	if (!isBundled) return EXIT_UNAVAILABLE;
	sayReady(startMs, hasLab);
	return hasLab ? 0 : EXIT_UNAVAILABLE;
}

/** Provides only what the chosen tests need, and runs them. Those that still lack a program are skipped. */
async function test(wanted, startMs) {
	const groups = roundsOf(wanted.rest)?.flat();
	if (groups === undefined) {
		console.error(`usage: npm test -- [--no-install] [--on-hypervisor] ${USAGE}`);
		return EXIT_USAGE;
	}
	const wantsLab = groups.some(needsLab);
	const tools = await missingTools(groups);
	const allowed = {...wanted, hasAsked: true};
	const isBuilt = await attempt(async () => {
		refuseHypervisor(wanted);
		const installs = tools.map(
			({purpose, packages}) => `install ${packages.join(', ')}, for the tests of ${purpose}`,
		);
		const changes = [...installs, ...(wantsLab ? await labChanges({answers: false}) : [])];
		if (!(await confirmChanges(changes, wanted))) allowed.install = false;
		await provideTool();
	});
	if (!isBuilt) {
		console.log('0 passed, 1 failed');
		return EXIT_UNAVAILABLE;
	}
	for (const tool of tools) await attempt(() => provideTestTool(tool, allowed));
	// The tests use the `docker` command, which the tool does without.
	const hasDocker = wantsLab && (await attempt(() => provideDockerDaemon(allowed)));
	const hasLab = hasDocker && (await provideFor(TESTED_DESIGNS, allowed));
	sayReady(startMs, hasLab || !wantsLab);
	return handOver('test/run.mjs', wanted.rest);
}

function sayReady(startMs, hasLab) {
	say(`ready after ${seconds(startMs)}${hasLab ? '' : ', without live labs'}`);
}

/** Neither the first verdict nor the lab's set-up waits for the bundles. Returns whether the tool can run. */
function provideUnbundledTool(install) {
	return attempt(() => provideTool({...TOOL_ONLY, bundles: false}, install));
}

/** The bundles are the library, and make each command start faster. */
function provideBundles() {
	return attempt(() => build(ROOT, TOOL_ONLY));
}

/** At a terminal the bundles come first, so that their lines do not run into set-up's question. */
async function provideLabAndBundles(designs, wanted) {
	const bundles = provideBundles();
	if (process.stdin.isTTY) await bundles;
	return Promise.all([provideFor(designs, wanted), bundles]);
}

/** Proves a design in the live lab. Where that has to be set up first, the simulator answers before. */
async function start(wanted, startMs) {
	const proof = withDefaultDesign(wanted.rest);
	if (!(await provideUnbundledTool(installFirstPackages))) return EXIT_UNAVAILABLE;
	if (asksForSimulator(proof)) {
		const exitCode = await ringproof(['prove', ...proof]);
		if (exitCode < EXIT_USAGE) await provideBundles();
		return exitCode;
	}
	const simulated = inSimulator(proof);
	let simulatedExitCode;
	if (simulated !== undefined && !(await hasNodeImage())) {
		simulatedExitCode = await ringproof(['prove', ...simulated]);
		if (simulatedExitCode >= EXIT_USAGE) return simulatedExitCode;
		say('that was the simulator; next the live lab, which takes some minutes to set up once');
	}
	const [hasLab, isBundled] = await provideLabAndBundles(designsIn(proof), wanted);
	if (!isBundled) return EXIT_UNAVAILABLE;
	if (hasLab || simulated === undefined) {
		sayReady(startMs, hasLab);
		return ringproof(['prove', ...proof]);
	}
	simulatedExitCode ??= await ringproof(['prove', ...simulated]);
	say('the verdict is simulated, because no live lab can run here; the reason stands above');
	say('next, describe your own cluster: node build/src/cli/main.js init');
	return simulatedExitCode;
}

process.on('SIGINT', interrupt);
process.exitCode = await main(process.argv.slice(2));
