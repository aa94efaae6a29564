/** `export` into a read-only and into a full file system. Each is mounted in a namespace of its own, so this needs root. */
import {execFile} from 'node:child_process';
import {promisify} from 'node:util';
import test from 'ava';
import {ownFolder} from '../_support/folder.ts';

const SCRIPT = `mount -t tmpfs -o "$1" none "$2"
"$3" build/src/cli/main.js export topology/gallery/two-nodes-and-a-pi.yaml --out "$2/site" 2>&1
echo "exit $?, left: [$(ls -A "$2/site" 2>/dev/null)$(ls -A "$2" | grep -vx site)]"`;

for (const [options, cause] of [
	['ro', 'the file system is read-only'],
	['size=4k', 'the disk is full'],
] as const) {
	test(`where ${cause}, the message has that cause and the user’s path`, async t => {
		const folder = await ownFolder(t);
		const {stdout} = await promisify(execFile)('unshare', [
			'--mount',
			'sh',
			'-c',
			SCRIPT,
			'sh',
			options,
			folder,
			process.execPath,
		]);
		const text = stdout.replaceAll(/\s+/g, ' ');
		t.regex(text, new RegExp(`${folder}/site\\S* cannot be written: ${cause}`));
		t.notRegex(text, /unfinished/);
		t.regex(text, /exit 69, left: \[\]/);
	});
}
