/** Set-up on a machine whose copy of Debian's keys is older than the release, as Ubuntu 22.04's is. */
import {existsSync} from 'node:fs';
import {mkdir, writeFile} from 'node:fs/promises';
import {machine} from 'node:os';
import {join, resolve} from 'node:path';
import {pathToFileURL} from 'node:url';
import test from 'ava';
import {ownFolder} from '../_support/folder.ts';
import {skip} from '../_support/skip.ts';

type Unpack = (system: {release: string; packages: string[]}) => Promise<string>;
type DebianModule = {systemUnpacker: (docker: object, options: object) => Promise<Unpack>};

const {systemUnpacker} = (await import(
	pathToFileURL(resolve('lab/setup/debian.mjs')).href
)) as DebianModule;

for (const [failure, complaint, pulls] of [
	['a missing key', 'W: GPG error: the public key is not available: NO_PUBKEY 6ED0E7B82643E131', 1],
	['a full disk', 'E: Write error (28: No space left on device)', 0],
] as const) {
	test(`after ${failure}, set-up ${pulls > 0 ? 'turns' : 'does not turn'} to Debian’s image`, async t => {
		if (!existsSync('/usr/share/keyrings/debian-archive-keyring.gpg')) {
			skip(t, 'This machine has none of Debian’s keys, so set-up uses the image from the start.');
			return;
		}
		const lab = await ownFolder(t);
		await mkdir(join(lab, 'image'));
		await writeFile(join(lab, 'image/debian.sh'), `echo '${complaint}' >&2; exit 100`);
		let pullCount = 0;
		const docker = {
			info: () => Promise.resolve({Architecture: machine()}),
			listImages: () => Promise.resolve([]),
			pull: () => {
				pullCount += 1;
				throw new Error('no registry');
			},
		};
		const unpack = await systemUnpacker(docker, {
			lab,
			install: false,
			folder: lab,
			onStep: () => undefined,
		});
		const system = {release: 'bookworm', packages: []};
		await Promise.all([t.throwsAsync(unpack(system)), t.throwsAsync(unpack(system))]);
		t.is(pullCount, pulls);
	});
}
