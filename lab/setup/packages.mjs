/** Node's side of set-up: the version, and the packages of package-lock.json. */
import {existsSync} from 'node:fs';
import {readFile} from 'node:fs/promises';
import {join} from 'node:path';
import {must, say, seconds, SetupError} from './shell.mjs';

/** On Windows npm is a batch file, which only the command interpreter starts. */
const NPM = process.platform === 'win32' ? ['cmd.exe', '/d', '/c', 'npm'] : ['npm'];

/**
 * Refuses a Node that is too old, before anything is installed with it.
 *
 * @param {string} version such as "20.19.0"
 * @param {string} range the "engines" entry of package.json, ">=MAJOR.MINOR"
 */
export function requireNode(version, range) {
	const [major, minor] = version.split('.').map(Number);
	const [leastMajor, leastMinor] = range.replace('>=', '').split('.').map(Number);
	if (major < leastMajor || (major === leastMajor && minor < leastMinor)) {
		throw new SetupError(`Node ${range} is needed, this is ${version}`, {
			remedy: `install Node ${leastMajor}.${leastMinor} or later`,
		});
	}
}

/**
 * Whether the installed packages are the ones of the lock file. npm notes what it installed in
 * node_modules/.package-lock.json; packages that are optional there (other platforms) may be missing.
 *
 * @param {string} lockText package-lock.json
 * @param {string | undefined} installedText node_modules/.package-lock.json, undefined when there is none
 * @returns {boolean}
 */
export function packagesAreCurrent(lockText, installedText) {
	if (installedText === undefined) return false;
	const wanted = Object.entries(JSON.parse(lockText).packages).filter(([path]) => path !== '');
	const installed = JSON.parse(installedText).packages;
	const known = new Set(wanted.map(([path]) => path));
	return (
		wanted.every(([path, {version, integrity, optional}]) => {
			const found = installed[path];
			if (found === undefined) return optional === true;
			return found.version === version && found.integrity === integrity;
		}) && Object.keys(installed).every(path => known.has(path))
	);
}

/** Whether this folder has exactly the packages of this lock file. */
export async function hasPackages(root, lockText) {
	const noted = join(root, 'node_modules/.package-lock.json');
	const installed = existsSync(noted) ? await readFile(noted, 'utf8') : undefined;
	return packagesAreCurrent(lockText, installed);
}

/** Installs the packages of package-lock.json when they are missing or others. */
export async function installPackages(root) {
	if (await hasPackages(root, await readFile(join(root, 'package-lock.json'), 'utf8'))) return;
	const startMs = performance.now();
	say('installing packages (npm ci --ignore-scripts)');
	await must('npm ci', [...NPM, 'ci', '--ignore-scripts', '--no-audit', '--no-fund'], {cwd: root});
	say(`packages installed in ${seconds(startMs)}`);
}
