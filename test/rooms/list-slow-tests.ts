/**
 * Runs the unit tests of `npm test`, and adds those that took much processor time to test/rooms/slow-tests.txt. It removes the titles
 * that no longer exist. To bring a test back into `npm test`, delete its line.
 *
 *   npm run task slow-tests                      with the usual limit
 *   npm run task slow-tests -- --seconds 1       with another
 */
import {spawnSync} from 'node:child_process';
import {readFileSync, writeFileSync} from 'node:fs';
import {resolve} from 'node:path';
import {parseArgs} from 'node:util';
import {SLOW_LIST, SLOW_TITLES} from './slow.ts';
import type {TestTime} from './times.ts';

const LOG = resolve('build/test-times.jsonl');

const {values: options} = parseArgs({options: {seconds: {type: 'string', default: '0.5'}}});
const limitSeconds = Number(options.seconds);
if (!(limitSeconds > 0)) throw new Error('--seconds takes a number above 0.');

writeFileSync(LOG, '');
const {status} = spawnSync(process.execPath, ['test/run.mjs', '--only', 'unit'], {
	env: {...process.env, RINGPROOF_TIMES: LOG},
	stdio: 'inherit',
});
if (status !== 0) throw new Error(`The tests did not pass, so ${SLOW_LIST} is unchanged.`);

const times = readFileSync(LOG, 'utf8')
	.trim()
	.split('\n')
	.map(line => JSON.parse(line) as TestTime);
const slow = times
	.filter(({title, seconds = 0}) => SLOW_TITLES.has(title) || seconds >= limitSeconds)
	.map(({title}) => `${title}\n`);
writeFileSync(SLOW_LIST, slow.sort().join(''));
process.stdout.write(`${SLOW_LIST} had ${SLOW_TITLES.size} tests, and now has ${slow.length}.\n`);
