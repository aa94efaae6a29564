/** TypeScript programs that compiled against a release still compile. */
import {spawnSync} from 'node:child_process';
import test from 'ava';
import type {Result} from '../../src/app/index.ts';

// @ts-expect-error -- Ringproof's own source can name only the checks that exist.
'ring-latenzy' satisfies Result['checks'][number]['id'];
// @ts-expect-error -- The same holds for findings.
'misses-3ms' satisfies Result['findings'][number]['id'];

test('the programs of every release compile against the published types', t => {
	const tsc = ['node_modules/typescript/bin/tsc', '--project', 'test/fixtures/released/programs'];
	const {stdout, status} = spawnSync(process.execPath, tsc, {encoding: 'utf8'});
	t.deepEqual({stdout, status}, {stdout: '', status: 0});
});
