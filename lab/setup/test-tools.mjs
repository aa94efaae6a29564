/** The programs that tests need beside Node.js, npm and Git. The tool itself needs none of them. */
import {existsSync} from 'node:fs';
import {installDebian, mayInstall} from './apt.mjs';
import {run, SetupError} from './shell.mjs';

const CHROMIUM_PATHS = [
	'/usr/bin/chromium-headless-shell',
	'/usr/bin/chromium',
	'/usr/bin/chromium-browser',
];

/**
 * @typedef {object} Tool
 * @property {string} purpose the tests that need it
 * @property {string[]} groups those groups of test/run.mjs that have such tests
 * @property {() => Promise<string[]>} missing Debian's packages for the part of it that this machine lacks
 */

/** @type {Tool[]} */
const TOOLS = [
	{
		purpose: 'the patch panel',
		groups: ['unit', 'slow', 'draws', 'machine'],
		missing: () => packagesOf({gcc: ['gcc', 'libc6-dev'], make: ['make']}),
	},
	{
		purpose: 'the report and the studio',
		groups: ['unit', 'slow', 'draws', 'live'],
		// The browser without its windows, and a font that has the letters and marks of the pages.
		missing: async () => (hasChromium() ? [] : ['chromium-headless-shell', 'fonts-dejavu-core']),
	},
	{
		purpose: 'printed commands',
		groups: ['unit', 'slow', 'draws'],
		missing: () => packagesOf({shellcheck: ['shellcheck']}),
	},
	{
		purpose: 'Proxmox VE’s API',
		groups: ['unit', 'slow', 'draws'],
		missing: () => packagesOf({openssl: ['openssl']}),
	},
	{
		purpose: 'compose files',
		groups: ['live', 'machine'],
		// Debian's package would conflict with Docker's own plugin, which serves as well.
		missing: async () =>
			(await run('docker', ['compose', 'version'])).code === 0
				? []
				: packagesOf({'docker-compose': ['docker-compose']}),
	},
	{
		purpose: 'commands over SSH',
		groups: ['live', 'machine'],
		missing: () => packagesOf({ssh: ['openssh-client']}),
	},
	{
		purpose: 'rootless and remote Docker',
		groups: ['machine'],
		missing: () =>
			packagesOf({
				rootlesskit: ['rootlesskit'],
				slirp4netns: ['slirp4netns'],
				newuidmap: ['uidmap'],
				ip: ['iproute2'],
				curl: ['curl'],
			}),
	},
];

/**
 * What these groups of tests need, and this machine lacks.
 *
 * @param {string[]} groups
 * @returns {Promise<{purpose: string, packages: string[]}[]>}
 */
export async function missingTools(groups) {
	const needed = TOOLS.filter(tool => tool.groups.some(group => groups.includes(group)));
	const tools = await Promise.all(
		needed.map(async ({purpose, missing}) => ({purpose, packages: await missing()})),
	);
	return tools.filter(({packages}) => packages.length > 0);
}

/** Installs one of `missingTools`, or says how to. */
export async function provideTestTool({purpose, packages}, options) {
	if (mayInstall(options)) return installDebian(packages);
	throw new SetupError(`the tests of ${purpose} need ${packages.join(', ')}`, {
		remedy: `sudo apt-get install -y ${packages.join(' ')}`,
	});
}

function hasChromium() {
	return (
		process.env.RINGPROOF_CHROMIUM !== undefined || CHROMIUM_PATHS.some(path => existsSync(path))
	);
}

/** The packages of those commands that cannot be started. */
async function packagesOf(packagesByCommand) {
	const missing = [];
	for (const [command, packages] of Object.entries(packagesByCommand)) {
		if ((await run(command, ['--help'])).code === 127) missing.push(...packages);
	}
	return missing;
}
