/**
 * Keeps the code that most commands share in a few files of the bundle.
 *
 * esbuild makes one file for each set of commands that share some code. No two commands use quite the same parts, so `check` would
 * load well over a hundred files, and Node.js would spend a tenth of a small run on finding them. Here a command that reads a design
 * is made to import all that `check` needs. The others, such as `ps`, still load only what they use.
 */
import {readFile} from 'node:fs/promises';
import {join} from 'node:path';
import {build} from 'esbuild';

/** A layer is a module with all that it imports. A module that is loaded on demand gets the layer if it uses that share of its bytes. */
const LAYERS = [
	// The parser of the command line is loaded before any command, so it costs a command nothing.
	{module: 'src/cli/run-cli.ts', shareMin: 0, within: 'src/cli/'},
	{module: 'src/cli/check/check-all.ts', shareMin: 0.1, within: 'src/'},
];

const WORKER = 'src/workers/worker.ts';

/** A quick pass that finds out which of the project's own files import which. */
const ONLY_THE_IMPORTS = {write: false, metafile: true, splitting: false, packages: 'external'};

/** Returns esbuild's options with a plugin that adds those imports. */
export async function withSharedLayers(options) {
	const {metafile} = await build({...options, ...ONLY_THE_IMPORTS});
	const place = file => join(options.absWorkingDir, file);
	const added = new Map();
	for (const layer of LAYERS) {
		for (const path of usersOf(metafile.inputs, layer).map(place)) {
			added.set(path, `${added.get(path) ?? ''}import ${JSON.stringify(place(layer.module))};`);
		}
	}
	const withImports = async ({path}) =>
		added.has(path)
			? {contents: added.get(path) + (await readFile(path, 'utf8')), loader: 'ts'}
			: null;
	const setup = bundler => bundler.onLoad({filter: /\.ts$/}, withImports);
	return {...options, plugins: [{name: 'shared-layers', setup}]};
}

/** The modules of a layer get none, because their imports would form a cycle. Nor do those of a worker thread, which would load it too. */
function usersOf(inputs, {module, shareMin, within}) {
	const layer = loadedWith(inputs, module);
	const roots = [WORKER, ...LAYERS.map(one => one.module)];
	const exempt = new Set(roots.flatMap(root => [...loadedWith(inputs, root)]));
	const bytesOf = files => [...files].reduce((sum, file) => sum + inputs[file].bytes, 0);
	const onDemand = Object.values(inputs).flatMap(({imports}) =>
		imports.filter(({kind, external}) => kind === 'dynamic-import' && !external),
	);
	return [...new Set(onDemand.map(({path}) => path))].filter(file => {
		const used = [...loadedWith(inputs, file)].filter(one => layer.has(one));
		const usesEnough = bytesOf(used) >= shareMin * bytesOf(layer);
		return usesEnough && file.startsWith(within) && !exempt.has(file);
	});
}

/** Returns a file and all that loading it loads. */
function loadedWith(inputs, file) {
	const loaded = new Set([file]);
	for (const next of loaded) {
		for (const {path, kind, external} of inputs[next].imports) {
			if (kind !== 'dynamic-import' && !external) loaded.add(path);
		}
	}
	return loaded;
}
