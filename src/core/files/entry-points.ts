/**
 * Finds where a process or a worker thread starts. Node.js takes about a second to load a checkout's thousand compiled
 * files, so `npm run build` also bundles them, and every build removes a bundle that is out of date. A package has only the bundle.
 */
import {existsSync} from 'node:fs';
import {ownPlace} from './own.ts';

/** Returns the file to start. `name` is its path below `src` without the extension, as listed in `scripts/bundle.mjs`. */
export function entryPoint(name: 'cli/program' | 'workers/worker'): URL {
	const bundled = ownPlace(`build/src/bundle/${name.replaceAll('/', '-')}.js`);
	return existsSync(bundled) ? bundled : ownPlace(`build/src/${name}.js`);
}
