import {existsSync, readFileSync} from 'node:fs';

/** Without the bundles, the command line starts from the compiled files. The library has no such fallback under the package's name. */
const USES_PACKAGE = /from 'ringproof['/]|_support\/user-folder\.ts/;

/** Only a build that checks the types writes their declarations, which a test of the published types compiles against. */
const USES_DECLARATIONS = /typescript\/bin\/tsc|\.d\.ts['`]/;

export const needsDeclarations = file =>
	needsBundles(file) || USES_DECLARATIONS.test(readFileSync(file, 'utf8'));

/** Whether a test file tries the package. A pattern that AVA has yet to expand may name such a file. */
export const needsBundles = file =>
	!existsSync(file) ||
	file.includes('test/machine/') ||
	USES_PACKAGE.test(readFileSync(file, 'utf8'));
