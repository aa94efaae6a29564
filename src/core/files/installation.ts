/** A checkout's set-up can end early, at Ctrl-C or at a mistyped design. What fails for that reason is no bug, and has a remedy. */
import {existsSync} from 'node:fs';
import {fileURLToPath} from 'node:url';
import {type RingproofError, unavailable} from '../errors.ts';
import {ownPlace} from './own.ts';

/** npm and `scripts/build.mjs` write each of these at the end of a step. */
const STAMPS = ['node_modules/.package-lock.json', 'build/.transpiled', 'build/.generated'];

const has = (path: string): boolean => existsSync(ownPlace(path));

/** Returns the error to print instead of an unexpected one, if an unfinished installation explains it. A package is always complete. */
export function unfinishedInstallation(cause: unknown): RingproofError | undefined {
	if (!has('scripts/build.mjs')) return undefined;
	const lacksPackage = cause instanceof Error && cause.message.startsWith('Cannot find package');
	const hasHalfBundle = has('build/src/bundle') && !has('build/.bundled');
	if (!lacksPackage && !hasHalfBundle && STAMPS.every(stamp => has(stamp))) return undefined;
	return unavailable('not-installed', 'The installation of Ringproof has not finished.', {
		remedy: `Run \`npm run build\` in ${fileURLToPath(ownPlace('.'))}`,
		cause,
	});
}
