/** Where Debian's packages are unpacked: on this machine if it is a Debian of the Docker host's architecture, else in Debian's own image. */
import {createWriteStream, existsSync} from 'node:fs';
import {readFile} from 'node:fs/promises';
import {machine} from 'node:os';
import {join} from 'node:path';
import {finished} from 'node:stream/promises';
import {SYSTEM_SCRIPT} from '../image/recipe.mjs';
import {installDebian, isDebianLike} from './apt.mjs';
import {runScript} from './lifeline.mjs';
import {follow} from './progress.mjs';
import {lastLines, SetupError} from './shell.mjs';

const KEYS = '/usr/share/keyrings/debian-archive-keyring.gpg';
const IMAGE = 'debian:stable-slim';
/** What apt says, with gpgv and with sqv, if the keys are older than the release. Those of Ubuntu 22.04 end with Debian 11. */
const KEY_IS_MISSING = /NO_PUBKEY|EXPKEYSIG|Missing key|is not signed/;
const NOT_FETCHED = /^E: Failed to fetch (.*)/m;

/**
 * @param {import('dockerode')} docker
 * @param {import('./image.mjs').Build & {folder: string}} build `folder` is for the archives and what is needed meanwhile
 * @returns {Promise<(system: {release: string, packages: string[]}) => Promise<string>>} unpacks a system and gives its archive
 */
export async function systemUnpacker(docker, build) {
	const {lab, folder, signal} = build;
	const script = join(lab, SYSTEM_SCRIPT);
	const isHere = await canUnpackHere(docker, build);
	if (!isHere) await provideDebianImage(docker, build);
	/** Set once this machine's keys have proved too old. It resolves when Debian's image is there. */
	let fallback;
	let count = 0;
	return async ({release, packages}) => {
		const file = join(folder, `${(count += 1)}.tar`);
		const words = [release, ...packages];
		if (isHere && fallback === undefined) {
			const {code, log} = await runScript([script, folder, ...words], {file, signal});
			if (code === 0) return file;
			if (!KEY_IS_MISSING.test(log)) throw failureOf(log);
			fallback ??= provideDebianImage(docker, {...build, hasOldKeys: true});
		}
		await fallback;
		const command = ['bash', '-c', await readFile(script, 'utf8'), 'debian.sh', '/var/tmp'];
		const {code, log} = await runInImage(docker, [...command, ...words], {file, signal});
		if (code !== 0) throw failureOf(log);
		return file;
	};
}

function failureOf(log) {
	const [, notFetched] = NOT_FETCHED.exec(log) ?? [];
	return notFetched === undefined
		? new SetupError(`unpacking Debian’s packages failed: ${lastLines(log, 1)}`, {
				log: lastLines(log, 40),
			})
		: new SetupError(`Debian’s packages cannot be downloaded: ${notFetched.replace(/ +/g, ' ')}`, {
				remedy: 'the same command with a network, or with http_proxy set',
			});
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

async function provideDebianImage(docker, {onStep, signal, hasOldKeys = false}) {
	if (hasOldKeys) onStep(`the keys in ${KEYS} are too old for this release of Debian`);
	onStep(`using ${IMAGE}, on the Docker host’s network`);
	if ((await docker.listImages({filters: {reference: [IMAGE]}})).length > 0) return;
	try {
		await follow(docker, `pulling ${IMAGE}`, docker.pull(IMAGE, {abortSignal: signal}));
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

/** The command's standard output goes into the file. */
async function runInImage(docker, command, {file, signal}) {
	const proxies = ['http_proxy', 'https_proxy', 'no_proxy'].filter(name => name in process.env);
	const container = await docker.createContainer({
		Image: IMAGE,
		Cmd: command,
		Env: proxies.map(name => `${name}=${process.env[name]}`),
		HostConfig: {NetworkMode: 'host', LogConfig: {Type: 'none'}},
	});
	const archive = createWriteStream(file);
	try {
		const stream = await container.attach({stream: true, stdout: true, stderr: true});
		let log = '';
		docker.modem.demuxStream(stream, archive, {write: bytes => (log += bytes)});
		await Promise.all([container.start(), finished(stream, {signal})]);
		return {code: (await container.wait()).StatusCode, log};
	} finally {
		await container.remove({force: true});
		await finished(archive.end());
	}
}
