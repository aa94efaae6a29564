/**
 * Lists how the published declarations differ from those of the last release. Exits with 1 if one has gained an `any`.
 *
 *   npm run task declarations                       builds the last release first
 *   npm run task declarations -- --old 0ed41ada     beside another revision, or the folder of a built checkout
 */
import {parseArgs} from 'node:util';
import {builtFolder} from '../bench/_support/built-folder.ts';
import {differences} from '../differences/output.ts';
import {gainingAny, publishedDeclarations} from './_support/declarations.ts';
import {LAST_RELEASE} from './_support/releases.ts';

const {values: options} = parseArgs({options: {old: {type: 'string', default: LAST_RELEASE}}});
const before = publishedDeclarations(builtFolder(options.old));
const after = publishedDeclarations('.');

const patches = differences(before, after);
const gained = gainingAny(before, after);
const lines = [
	...patches,
	`${patches.length} of ${after.size} declarations differ from ${options.old}`,
	gained.length === 0 ? 'None has gained an `any`' : `Gained an \`any\`: ${gained.join(', ')}`,
];
process.stdout.write(`${lines.join('\n')}\n`);
process.exitCode = gained.length > 0 ? 1 : 0;
