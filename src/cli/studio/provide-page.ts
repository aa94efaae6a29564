/** A package ships the studio's page. A clone builds it when it is first needed, so that `npm start` does not wait for it. */
import {execFile} from 'node:child_process';
import {fileURLToPath} from 'node:url';
import {promisify} from 'node:util';
import {unavailable} from '../../core/errors.ts';
import {ownBytes, ownPlace} from '../../core/files/own.ts';
import type {Terminal} from '../text/terminal.ts';

const BUILD_SCRIPT = 'scripts/build-site.mjs';

const isInstalled = (path: string): Promise<boolean> =>
	ownBytes(path).then(
		() => true,
		() => false,
	);

const missingPage = (cause?: unknown): Error =>
	unavailable('no-page', 'The studio’s page is not built.', {
		remedy: 'Run `npm run build:site` in the tool’s own folder.',
		cause,
	});

/** @throws RingproofError (69) if the page is missing and cannot be built */
export async function providePage(terminal: Terminal): Promise<void> {
	if (await isInstalled('build/site/index.html')) {
		return;
	}
	if (!(await isInstalled(BUILD_SCRIPT))) {
		throw missingPage();
	}
	terminal.err('Building the studio’s page, once.');
	const [script, cwd] = [fileURLToPath(ownPlace(BUILD_SCRIPT)), fileURLToPath(ownPlace('.'))];
	await promisify(execFile)(process.execPath, [script], {cwd}).catch((cause: unknown) => {
		throw missingPage(cause);
	});
}
