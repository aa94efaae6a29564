// AVA runs compiled files. Every configuration imports this one, so that these are never older than the source.
import {buildOrExit} from '../../scripts/build.mjs';
import {needsBundles, needsDeclarations} from '../runner/needs-bundles.mjs';

if (process.argv.some(word => word === '--watch' || word === '-w')) {
	console.error('AVA’s own watch mode would not compile your edits. Run `npm run test:watch`.');
	process.exit(1);
}

// test/run.mjs builds once for all its groups. A build in the middle of its run would replace files under the other groups.
if (process.env.RINGPROOF_BUILT !== process.cwd()) {
	const named = process.argv.filter(word => word.endsWith('.test.ts'));
	const isNeeded = needs => named.length === 0 || named.some(needs);
	await buildOrExit({types: isNeeded(needsDeclarations), bundles: isNeeded(needsBundles)});
}
