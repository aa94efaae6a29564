/** `npm run task declarations`: lists how the published declarations differ from the last release's, and fails if they are not as frozen. */
import {differences} from '../differences/output.ts';
import {publishedDeclarations} from './_support/declarations.ts';
import {breaches, pinnedDeclarations} from './_support/frozen.ts';
import {LAST_RELEASE} from './_support/releases.ts';

const before = pinnedDeclarations(LAST_RELEASE);
const after = publishedDeclarations('.');

const patches = differences(before, after);
const broken = breaches(before, after);
const lines = [
	...patches,
	`${patches.length} of ${after.size} declarations differ from ${LAST_RELEASE}`,
	broken.length === 0 ? 'They have only gained exports or optional members.' : 'Not allowed:',
	...broken.map(breach => `  ${breach}`),
];
process.stdout.write(`${lines.join('\n')}\n`);
process.exitCode = broken.length > 0 ? 1 : 0;
