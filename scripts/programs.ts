/** Starts the program behind `npm run bench NAME`, `npm run record NAME` or `npm run task NAME`. Without a name it lists them. */
import {resolve} from 'node:path';
import {pathToFileURL} from 'node:url';
import {EXIT} from '../src/core/errors.ts';

type Program = readonly [name: string, file: string, summary: string];

const BENCHMARKS: readonly Program[] = [
	['busy', 'build/test/bench/busy.js', 'live results on a busy machine'],
	['explain', 'build/test/bench/explain.js', 'how often explain finds a simulated failure'],
	['explore', 'build/test/bench/explore.js', 'the speed of explore'],
	['growth', 'build/test/bench/growth.js', 'the time of whole commands, by cluster size'],
	['guests', 'build/test/bench/guests.js', 'the time of a live proof, by number of guests'],
	['import', 'build/test/bench/import.js', 'the time that importing the library takes'],
	['install', 'build/test/bench/install.js', 'the first npm start, and an installation from git'],
	['lab', 'build/test/bench/lab.js', 'the time and memory of live labs'],
	['latency', 'build/test/bench/latency.js', 'live latency verdicts on drawn designs'],
	['live', 'build/test/bench/live.js', 'the time of whole live proofs'],
	['logs', 'build/test/bench/explain-logs.js', 'how often explain is right on recorded logs'],
	['panel', 'build/test/bench/panel.js', 'the precision and speed of the patch panel'],
	['shipped', 'build/test/bench/shipped.js', 'the time of check for each shipped design'],
	['simulator', 'build/test/bench/simulator.js', 'the speed of the simulator'],
	['tunnels', 'build/test/bench/tunnels.js', 'the time of prove and check, by kind of tunnel'],
	['find', 'build/test/bench/find.js', 'the processor time of --find, in single runs'],
	['what-if', 'build/test/bench/what-if.js', 'the time of what-if, beside check and prove'],
];

const RECORDERS: readonly Program[] = [
	['acceptance', 'build/test/operations/acceptance/record.js', 'the acceptance test on real bonds'],
	['ceph-logs', 'build/test/bench/record-ceph-logs.js', 'what Ceph logs during faults'],
	['kernel', 'build/test/kernel/record.js', 'bonds, VLANs and bridges on a real kernel'],
	['logs', 'build/test/bench/record-logs.js', 'what corosync logs during faults'],
	['oracle', 'test/fixtures/oracle/record.mjs', 'the answers of corosync-vqsim'],
	['release', 'build/test/released/record.js', 'the stored files of a release'],
	['storage', 'build/test/kernel/record-storage.js', 'storage clients on a real kernel'],
];

const TASKS: readonly Program[] = [
	[
		'accuracy',
		'build/test/reality/write.js',
		'renews the list of known cases that Ringproof gets wrong',
	],
	['agreement', 'build/test/judge/impact/agreement.js', 'compares forecast and simulator'],
	['bare-debian', 'build/test/bare-debian/run.js', 'runs the README’s commands without tools'],
	['differences', 'build/test/differences/run.js', 'compares the output of two builds'],
	['docs-outputs', 'build/test/docs/refresh.js', 'renews the output that the manual quotes'],
	['fidelity', 'build/test/fidelity/fidelity.js', 'compares simulator and live lab'],
	['fidelity-load', 'build/test/fidelity/load.js', 'compares them under load'],
	['fidelity-releases', 'build/test/fidelity/releases.js', 'compares them on other daemons'],
	['fuzz', 'build/test/fuzz/run.js', 'feeds damaged input to every reader'],
	['report-picture', 'scripts/report-picture.mjs', 'draws docs/report.png'],
	['slow-tests', 'build/test/rooms/list-slow-tests.js', 'moves slow unit tests out of npm test'],
	['soak', 'build/test/soak/run.js', 'interrupts live proofs and looks for leftovers'],
	['stock-host', 'build/test/stock-host/run.js', 'runs live labs on a virtual Debian 13'],
	['studio-picture', 'scripts/studio-picture.mjs', 'draws docs/studio.png'],
];

const PROGRAMS: Record<string, readonly Program[]> = {
	bench: BENCHMARKS,
	record: RECORDERS,
	task: TASKS,
};

const [script = 'task', wanted, ...options] = process.argv.slice(2);
const programs = PROGRAMS[script] ?? TASKS;
const file = programs.find(([name]) => name === wanted)?.[1];

if (file === undefined) {
	const width = Math.max(...programs.map(([name]) => name.length)) + 2;
	const lines = programs.map(([name, , summary]) => `  ${name.padEnd(width)}${summary}\n`);
	process.stderr.write(`usage: npm run ${script} NAME [-- OPTIONS]\n\n${lines.join('')}`);
	process.exitCode = EXIT.usage;
} else {
	// The program runs in this process, so it gets signals and arguments as if it had been started directly.
	process.argv = [process.execPath, resolve(file), ...options];
	await import(pathToFileURL(file).href);
}
