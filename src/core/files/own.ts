/** Reads the files that ship with the tool. They are found from its installation, so a user's checkout cannot replace them. */
import {createHash} from 'node:crypto';
import {existsSync, readdirSync, readFileSync} from 'node:fs';
import {readFile} from 'node:fs/promises';
import {pathToFileURL} from 'node:url';
import {unavailable} from '../errors.ts';
import {homeByAddress} from '../home.ts';
import {withSlashes} from './windows.ts';

let home: URL | undefined;

/** Returns the URL of a file that ships with the tool, from its path relative to package.json. */
export const ownPlace = (path: string): URL => new URL(path, (home ??= findHome()));

/** In a user's bundle, the files are those of the package that the program would import. @throws RingproofError (69) without one */
function findHome(): URL {
	const byAddress = homeByAddress();
	if (byAddress !== undefined && existsSync(new URL('lab/image/recipe.mjs', byAddress))) {
		return byAddress;
	}
	try {
		const {resolve} = process.getBuiltinModule('node:module').createRequire(process.argv[1] ?? '');
		return new URL('.', pathToFileURL(resolve('ringproof/package.json')));
	} catch (cause) {
		throw unavailable('no-own-files', 'This bundled program cannot find Ringproof’s own files.', {
			remedy: 'Install the package `ringproof` beside the program.',
			cause,
		});
	}
}

export const ownBytes = (path: string): Promise<Uint8Array> => readFile(ownPlace(path));

export const ownText = (path: string): Promise<string> => readFile(ownPlace(path), 'utf8');

/** The bundler defines it: the digest of the compiled code that a bundle was made with. */
declare const BUNDLED_DIGEST: string | undefined;

let codeDigest: string | undefined;

/** Identifies the code. Builds of one version can judge differently, and this tells them apart; packages of one build are equal. */
export function buildDigest(): string {
	codeDigest ??= typeof BUNDLED_DIGEST === 'string' ? BUNDLED_DIGEST : compiledDigest();
	return codeDigest;
}

/** Hashes the compiled files. The bundles are left out, because they repeat them. */
function compiledDigest(): string {
	const hash = createHash('sha256');
	const names = readdirSync(ownPlace('build/src/'), {recursive: true, encoding: 'utf8'}).map(
		withSlashes,
	);
	for (const name of names.filter(file => /^(?!bundle\/|library\/).*\.js$/.test(file)).sort()) {
		hash.update(readFileSync(ownPlace(`build/src/${name}`)));
	}
	return hash.digest('hex').slice(0, 16);
}
