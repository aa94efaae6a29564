/**
 * Runs the README's two commands as an ordinary user in a minimal Debian that has only Node.js, npm and Git. A run as root proves
 * less, because set-up then installs what is missing.
 *
 *   npm run task bare-debian                   both commands, in a fresh clone of the last commit
 *   npm run task bare-debian -- -- COMMAND…    only this command, in that clone
 *
 * It needs root and mmdebstrap. Remove the system's folder to install it anew.
 */
import {spawnSync} from 'node:child_process';
import {homedir} from 'node:os';
import {join} from 'node:path';
import {parseArgs} from 'node:util';
import {shellLine} from '../../src/core/shell-line.ts';

const {values: options, positionals: ownCommand} = parseArgs({
	options: {folder: {type: 'string', default: join(homedir(), '.cache/ringproof-bare-debian')}},
	allowPositionals: true,
});

const line = ownCommand.length > 0 ? shellLine(ownCommand) : 'npm start -- --quick && npm test';
const script = ['test/bare-debian/enter.sh', options.folder, line];
process.exitCode = spawnSync('bash', script, {stdio: 'inherit'}).status ?? 1;
