// Writes every generated file of the repository anew. Run through `npm run generate`, which builds first.
import {spawnSync} from 'node:child_process';
import {existsSync, mkdirSync, readFileSync, writeFileSync} from 'node:fs';
import {dirname} from 'node:path';
import {RingproofError} from '../build/src/core/errors.js';
import {buildOrExit} from './build.mjs';
import {REPORT_SCRIPT} from './report-script.mjs';

/** Renders all files before it writes any, so that an error leaves them as they were. Returns whether one changed. */
async function write(files) {
	const texts = new Map();
	for (const {path, render} of files) texts.set(path, await render());
	let hasChanged = false;
	for (const [path, text] of texts) {
		hasChanged ||= !existsSync(path) || readFileSync(path, 'utf8') !== text;
		mkdirSync(dirname(path), {recursive: true});
		writeFileSync(path, text);
		console.log(path);
	}
	return hasChanged;
}

try {
	// Pages are made by the compiled code, which has the report's new script only once that is compiled in.
	if (await write([REPORT_SCRIPT])) {
		await buildOrExit({types: false, bundles: false});
		process.exitCode =
			spawnSync(process.execPath, process.argv.slice(1), {stdio: 'inherit'}).status ?? 1;
	} else {
		const {GENERATED} = await import('../build/scripts/docs/generated.js');
		const {SCREENS} = await import('../build/scripts/docs/screens.js');
		await write([...GENERATED, SCREENS]);
	}
} catch (error) {
	if (!(error instanceof RingproofError)) throw error;
	console.error(error.message);
	process.exitCode = error.exitCode;
}
