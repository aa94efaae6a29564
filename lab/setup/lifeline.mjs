/** Work that ends with this process, however that ends. A shell in a session of its own waits until our end of a pipe closes. */
import {spawn} from 'node:child_process';
import {once} from 'node:events';
import {existsSync} from 'node:fs';
import {mkdtemp, rm} from 'node:fs/promises';
import {tmpdir} from 'node:os';
import {join} from 'node:path';

/** Not /tmp, which is often kept in memory. */
const SPACE = '/var/tmp';

/** The pause lets the scripts that write there end first. */
const REMOVE_AT_END = 'read -r _; sleep 1; rm -rf "$0"';

/**
 * Lends a new folder. After a success it is removed in the background, as that takes seconds.
 *
 * @param {(folder: string) => Promise<void>} work
 */
export async function inScratchFolder(work) {
	const folder = await mkdtemp(join(existsSync(SPACE) ? SPACE : tmpdir(), 'ringproof-image-'));
	const remover = spawn('sh', ['-c', REMOVE_AT_END, folder], {
		detached: true,
		stdio: ['pipe', 'ignore', 'ignore'],
	});
	const hasShell = await once(remover, 'spawn').then(
		() => true,
		() => false,
	);
	let isDone = false;
	try {
		await work(folder);
		isDone = true;
	} finally {
		remover.stdin.destroy();
		remover.unref();
		if (!isDone || !hasShell) await rm(folder, {recursive: true, force: true, maxRetries: 3});
	}
}

const RUN_UNTIL_END =
	'exec 3<&0; { read -r _ <&3; kill 0; } >/dev/null 2>&1 & exec bash "$@" >"$0" </dev/null';

/**
 * Runs a bash script, whose standard output goes into a file. The signal ends it with all that it has started.
 *
 * @param {string[]} words the script and its arguments
 * @param {{file: string, signal?: AbortSignal}} options
 * @returns {Promise<{code: number | null, log: string}>}
 */
export async function runScript(words, {file, signal}) {
	signal?.throwIfAborted();
	const child = spawn('bash', ['-c', RUN_UNTIL_END, file, ...words], {
		detached: true,
		env: {...process.env, LC_ALL: 'C'},
		stdio: ['pipe', 'ignore', 'pipe'],
	});
	const stop = () => child.stdin.destroy();
	signal?.addEventListener('abort', stop);
	const [log, [code]] = await Promise.all([
		child.stderr.setEncoding('utf8').toArray(),
		once(child, 'close'),
	]).finally(() => signal?.removeEventListener('abort', stop));
	return {code, log: log.join('')};
}
