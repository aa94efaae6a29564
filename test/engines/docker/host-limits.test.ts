/** The limits of a Docker daemon that runs in a container, read by the real script from folders like the kernel's. */
import {execFileSync} from 'node:child_process';
import {mkdirSync, mkdtempSync, rmSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {dirname, join} from 'node:path';
import test, {type ExecutionContext} from 'ava';
import {limitsScript, parseLimits} from '../../../src/engines/docker/host-limits.ts';

function limitsIn(t: ExecutionContext, files: Readonly<Record<string, string>>) {
	const root = mkdtempSync(join(tmpdir(), 'ringproof-limits-'));
	t.teardown(() => rmSync(root, {recursive: true}));
	for (const [path, text] of Object.entries(files)) {
		mkdirSync(dirname(join(root, path)), {recursive: true});
		writeFileSync(join(root, path), `${text}\n`);
	}
	const script = limitsScript(root, join(root, 'own'));
	return parseLimits(execFileSync('sh', ['-c', script], {encoding: 'utf8'}));
}

test('version 2: the tightest group above the container counts, with its caches as free', t => {
	const limits = limitsIn(t, {
		own: '0::/docker/survey',
		'memory.max': '4000',
		'memory.current': '1500',
		'memory.stat': 'active_file 100\ninactive_file 500',
		'cpu.max': '150000 100000',
		'docker/memory.max': 'max',
		'docker/memory.current': '900',
		'docker/cpu.max': 'max 100000',
		'docker/survey/memory.max': '200',
	});
	t.deepEqual(limits, {processors: 1.5, availableBytes: 3000});
});

test('version 1: the outer container’s group is the root, whatever the path says', t => {
	const limits = limitsIn(t, {
		own: '4:memory:/docker/outer/docker/survey\n2:cpu,cpuacct:/docker/outer/docker/survey',
		'memory/memory.limit_in_bytes': '4000',
		'memory/memory.usage_in_bytes': '1500',
		'memory/memory.stat': 'inactive_file 1\ntotal_inactive_file 500',
		'cpu,cpuacct/cpu.cfs_quota_us': '200000',
		'cpu,cpuacct/cpu.cfs_period_us': '100000',
		'cpu,cpuacct/docker/cpu.cfs_quota_us': '-1',
		'cpu,cpuacct/docker/cpu.cfs_period_us': '100000',
	});
	t.deepEqual(limits, {processors: 2, availableBytes: 3000});
});

test('a machine of its own has no limits', t => {
	const limits = limitsIn(t, {
		own: '0::/system.slice/survey',
		'system.slice/cpu.max': 'max 100000',
	});
	t.deepEqual(limits, {processors: Infinity, availableBytes: Infinity});
});
