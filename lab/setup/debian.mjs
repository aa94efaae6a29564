/** Where Debian's packages are unpacked: on this machine if it is a Debian of the Docker host's architecture, else in Debian's own image. */
import {createWriteStream, existsSync} from 'node:fs';
import {readFile} from 'node:fs/promises';
import {machine} from 'node:os';
import {join} from 'node:path';
import {finished} from 'node:stream/promises';
import {SYSTEM_SCRIPT} from '../image/recipe.mjs';
import {installDebian, isDebianLike} from './apt.mjs';
import {follow} from './progress.mjs';
import {lastLines, must, say, SetupError, withHeartbeat} from './shell.mjs';

const KEYS = '/usr/share/keyrings/debian-archive-keyring.gpg';
const IMAGE = 'debian:stable-slim';
/** What apt says, with gpgv and with sqv, if the keys are older than the release. Those of Ubuntu 22.04 end with Debian 11. */
const KEY_IS_MISSING = /NO_PUBKEY|EXPKEYSIG|Missing key|is not signed/;
const WHAT = 'unpacking Debian’s packages';

/**
 * @param {import('dockerode')} docker
 * @param {{lab: string, install: boolean, folder: string}} options `folder` is for the archives and what is needed meanwhile
 * @returns {Promise<(system: {release: string, packages: string[]}) => Promise<string>>} unpacks a system and gives its archive
 */
export async function systemUnpacker(docker, {lab, install, folder}) {
	const script = join(lab, SYSTEM_SCRIPT);
	const isHere = await canUnpackHere(docker, {install});
	if (!isHere) await provideDebianImage(docker);
	/** Set once this machine's keys have proved too old. It resolves when Debian's image is there. */
	let fallback;
	let count = 0;
	return async ({release, packages}) => {
		const archive = join(folder, `${(count += 1)}.tar`);
		const words = [release, ...packages];
		if (isHere && fallback === undefined) {
			try {
				await must(WHAT, ['bash', '-c', 'exec bash "$@" >"$0"', archive, script, folder, ...words]);
				return archive;
			} catch (error) {
				if (!KEY_IS_MISSING.test(error.log ?? '')) throw error;
				fallback ??= provideDebianImage(docker, {hasOldKeys: true});
			}
		}
		await fallback;
		const command = ['bash', '-c', await readFile(script, 'utf8'), 'debian.sh', '/var/tmp'];
		await runInImage(docker, [...command, ...words], archive);
		return archive;
	};
}

/** What `systemUnpacker` may install as root, in words. */
export function keyChanges() {
	return existsSync(KEYS)
		? []
		: ['install debian-archive-keyring, if the node image has to be built'];
}

async function canUnpackHere(docker, {install}) {
	if (!isDebianLike() || (await docker.info()).Architecture !== machine()) return false;
	if (!existsSync(KEYS) && install && process.getuid?.() === 0) {
		await installDebian(['debian-archive-keyring']);
	}
	return existsSync(KEYS);
}

async function provideDebianImage(docker, {hasOldKeys = false} = {}) {
	if (hasOldKeys) say(`the keys in ${KEYS} are too old for this release of Debian; using ${IMAGE}`);
	if ((await docker.listImages({filters: {reference: [IMAGE]}})).length > 0) return;
	say(`pulling ${IMAGE}`);
	try {
		await follow(docker, `pulling ${IMAGE}`, docker.pull(IMAGE));
	} catch (error) {
		throw new SetupError(
			`Docker cannot pull ${IMAGE}, and only a Debian or Ubuntu with Debian's current keys can do without it`,
			{
				remedy:
					isDebianLike() && !hasOldKeys
						? 'sudo apt-get install -y debian-archive-keyring'
						: `docker pull ${IMAGE}, or docker load of a copy of it`,
				log: error.message,
			},
		);
	}
}

/** The command's standard output goes into the archive. */
function runInImage(docker, command, archive) {
	const proxies = ['http_proxy', 'https_proxy', 'no_proxy'].filter(name => name in process.env);
	return withHeartbeat(async onOutput => {
		const container = await docker.createContainer({
			Image: IMAGE,
			Cmd: command,
			Env: proxies.map(name => `${name}=${process.env[name]}`),
			HostConfig: {NetworkMode: 'host', LogConfig: {Type: 'none'}},
		});
		try {
			const stream = await container.attach({stream: true, stdout: true, stderr: true});
			const file = createWriteStream(archive);
			let log = '';
			const write = bytes => {
				log += bytes;
				onOutput(String(bytes));
			};
			docker.modem.demuxStream(stream, file, {write});
			await Promise.all([container.start(), finished(stream)]);
			await finished(file.end());
			const {StatusCode: code} = await container.wait();
			if (code !== 0)
				throw new SetupError(`${WHAT} failed with ${code}`, {log: lastLines(log, 40)});
		} finally {
			await container.remove({force: true});
		}
	});
}
