// Bundles the command line and the library after the sources were transpiled. A checkout starts them as a package does: see src/core/files/entry-points.ts.
import {rm} from 'node:fs/promises';
import {join} from 'node:path';
import {fileURLToPath} from 'node:url';
import {build} from 'esbuild';
import {buildDigest} from '../build/src/core/files/own.js';
import {notePackages} from './release/contents.mjs';
import {withSharedLayers} from './release/shared-layers.mjs';

const ROOT = fileURLToPath(new URL('..', import.meta.url));

// These two are as deep as any other file of the tool: see src/core/home.ts.
const PROGRAM = join(ROOT, 'build/src/bundle');
const LIBRARY = join(ROOT, 'build/src/library');

/**
 * Bundled CommonJS modules expect these names. They require only Node.js's own modules, and optional ones that they can do without.
 * Some parts of Docker's client look for files beside them, and Ringproof never calls those.
 * Nothing here needs `import.meta`, which is empty once a user has bundled the library again as CommonJS.
 */
const COMMONJS = `const require = name => {
	const found = process.getBuiltinModule(name);
	if (found === undefined) throw new Error(name + ' is not bundled');
	return found;
};
const __dirname = process.execPath;`;

const COMMON = {
	absWorkingDir: ROOT,
	bundle: true,
	splitting: true,
	format: 'esm',
	minifySyntax: true,
	minifyWhitespace: true,
	// Node.js prints the whole line of an uncaught error.
	lineLimit: 160,
	metafile: true,
	logLevel: 'warning',
};

const FOR_NODE = {
	...COMMON,
	platform: 'node',
	target: 'node20.19',
	banner: {js: COMMONJS},
	define: {BUNDLED_DIGEST: JSON.stringify(buildDigest())},
	external: ['cpu-features', 'web-worker'],
	loader: {'.node': 'empty'},
};

for (const folder of [PROGRAM, LIBRARY]) await rm(folder, {recursive: true, force: true});
const built = await Promise.all([
	withSharedLayers({
		...FOR_NODE,
		entryPoints: ['cli/program', 'workers/worker'].map(name => ({
			in: `src/${name}.ts`,
			out: name.replaceAll('/', '-'),
		})),
		outdir: PROGRAM,
	}).then(build),
	// The library's two entries share their classes and state. The commands would split them into many more files.
	build({...FOR_NODE, entryPoints: ['src/app/index.ts', 'src/app/node.ts'], outdir: LIBRARY}),
	build({
		...COMMON,
		platform: 'browser',
		target: 'es2023',
		entryPoints: ['src/app/index.ts'],
		outdir: join(LIBRARY, 'browser'),
	}),
]);
await notePackages(
	PROGRAM,
	built.map(({metafile}) => metafile),
);
