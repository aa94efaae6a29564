/** Writes the JavaScript of each TypeScript file to the same place below `build/`. It checks no types, and so takes a tenth of the compiler's time. */
import {mkdirSync, realpathSync, writeFileSync} from 'node:fs';
import {dirname, relative} from 'node:path';
import {SetupError} from '../lab/setup/shell.mjs';

/** A relative import of a TypeScript file, as esbuild prints it: a statement at the start of a line, or a call of `import`. */
const TYPESCRIPT_IMPORT =
	/(^(?:import |(?:import|export|\}) (?:.* )?from )|(?<![\w'"`])import\(\s*)"(\.\.?\/[^"\n]*)\.ts"/gm;

/** Transpiles these files, whose paths are relative to `root`. @throws SetupError for a syntax error */
export async function transpile(root, files) {
	if (files.length === 0) return;
	// Set-up imports this module before it has installed any package.
	const {build, formatMessages} = await import('esbuild');
	const absWorkingDir = realpathSync(root);
	try {
		const {outputFiles, metafile} = await build({
			absWorkingDir,
			entryPoints: files,
			outbase: '.',
			outdir: 'build',
			target: 'es2023',
			charset: 'utf8',
			sourcemap: true,
			sourcesContent: false,
			write: false,
			metafile: true,
			logLevel: 'silent',
		});
		for (const {path, text} of outputFiles) {
			mkdirSync(dirname(path), {recursive: true});
			const {imports} = metafile.outputs[relative(absWorkingDir, path).replaceAll('\\', '/')];
			writeFileSync(path, path.endsWith('.js') ? withCompiledImports(text, imports) : text);
		}
	} catch (error) {
		if (!Array.isArray(error.errors)) throw error;
		const messages = await formatMessages(error.errors, {kind: 'error'});
		throw new SetupError('compiling failed', {log: messages.join('').trimEnd()});
	}
}

/** Text in a string may look like an import too, so only the `imports` that esbuild has parsed are rewritten. */
function withCompiledImports(text, imports) {
	return text.replace(TYPESCRIPT_IMPORT, (written, start, stem) =>
		imports.some(({path}) => path === `${stem}.ts`) ? `${start}"${stem}.js"` : written,
	);
}
