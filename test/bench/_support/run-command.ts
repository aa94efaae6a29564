/** Runs a command of some build, and reports what its process has used. */
import {spawn} from 'node:child_process';
import {once} from 'node:events';
import {resolve} from 'node:path';

/** Worker threads count with their process. */
const REPORT_USAGE = String.raw`data:text/javascript,import {writeSync} from 'node:fs';
	process.on('exit', () => writeSync(2, '\nusage ' + JSON.stringify(process.resourceUsage())))`;

export type Figures = {
	readonly wallS: number;
	readonly cpuS: number;
	readonly memoryMiB: number;
	readonly silentS: number;
};

type Options = {readonly checkout: string; readonly cwd: string; readonly limitS: number};

/** `null`: not done within the limit. */
export async function runCommand(
	words: readonly string[],
	{checkout, cwd, limitS}: Options,
): Promise<(Figures & {readonly exitCode: number}) | null> {
	const main = resolve(checkout, 'build/src/cli/main.js');
	const times = [performance.now()];
	const child = spawn(process.execPath, ['--import', REPORT_USAGE, main, ...words], {
		cwd,
		stdio: ['ignore', 'ignore', 'pipe'],
		timeout: 1000 * limitS,
		killSignal: 'SIGKILL',
	});
	let log = '';
	child.stderr.on('data', (chunk: Buffer) => {
		log += chunk.toString();
		times.push(performance.now());
	});
	await once(child, 'close');
	if (child.killed) {
		return null;
	}
	if (child.exitCode === null || child.exitCode > 3) {
		throw new Error(`The command came to no verdict:\n${log}`);
	}
	const usage = JSON.parse(log.split('\nusage ').at(-1) ?? '') as NodeJS.ResourceUsage;
	return {
		exitCode: child.exitCode,
		wallS: (performance.now() - (times[0] ?? 0)) / 1000,
		cpuS: (usage.userCPUTime + usage.systemCPUTime) / 1e6,
		memoryMiB: usage.maxRSS / 1024,
		silentS: Math.max(...times.map((ms, index) => ms - (times[index - 1] ?? ms))) / 1000,
	};
}
