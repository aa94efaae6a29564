/** Asks the npm registry for the newest version, and compares. */
import {EXIT, unavailable} from '../../core/errors.ts';
import type {Terminal} from '../text/terminal.ts';
import {isOlder, toolVersion} from '../version.ts';

const LIMIT_MS = 10_000;

/** There is a newer version. */
const IS_OLD = 1;

export async function checkUpdate(registry: string, terminal: Terminal): Promise<number> {
	const [installed, newest] = [await toolVersion(), await newestVersion(registry)];
	if (!isOlder(installed, newest)) {
		terminal.out(`${installed} is the newest version.`);
		return EXIT.ready;
	}
	terminal.out(`${newest} is out; this is ${installed}.`);
	terminal.err('  → npm install --ignore-scripts --global ringproof');
	return IS_OLD;
}

async function newestVersion(registry: string): Promise<string> {
	const address = `${registry.replace(/\/+$/, '')}/ringproof/latest`;
	const refused = (why: string): Error =>
		unavailable('registry-silent', `${address} cannot be queried: ${why}.`, {
			remedy: 'Try again with a network, or name the registry that you use with `--registry`.',
		});
	const response = await fetch(address, {signal: AbortSignal.timeout(LIMIT_MS)}).catch(
		(error: unknown) => {
			const {cause, message} = error as Error;
			throw refused(cause instanceof Error && cause.message !== '' ? cause.message : message);
		},
	);
	if (response.status === 404) {
		throw refused('it has no package `ringproof`');
	}
	const {version} = (await response.json().catch(() => ({}))) as {readonly version?: unknown};
	if (typeof version !== 'string' || !/^\d+\.\d+\.\d+$/.test(version)) {
		throw refused(`it answers with status ${response.status} and no version`);
	}
	return version;
}
