import {readFile, writeFile} from 'node:fs/promises';
import {join} from 'node:path';
import test from 'ava';
import {ringproofHere} from '../_support/cli.ts';
import {ownFolder} from '../_support/folder.ts';

test('explore: a doubled gateway is an outage, a doubled service address is unsafe, and the simulator can overrule the forecast', async t => {
	const out = await ownFolder(t);
	const file = join(out, 'pair.yaml');
	const size = ['--nodes', '3', '--guests', '3', '--firewall', 'pair', '--uplinks', 'two'];
	await ringproofHere([
		'init',
		'--yes',
		...size,
		'--network',
		'redundant',
		'--purpose',
		'company-ha',
		'--storage',
		'ceph',
		'--output',
		file,
	]);
	const run = (...more: readonly string[]) =>
		ringproofHere(['explore', file, '--depth', '1', '--out', out, '--quiet', ...more]);
	const gateway = await run('--simulate', 'none');
	t.is(gateway.exitCode, 2, gateway.stdout);
	t.regex(
		gateway.stdout.replace(/\s+/g, ' '),
		/harm in 2 rarer cases.* ! cable fw\d-lan .*? only: /,
	);
	const text = await readFile(file, 'utf8');
	await writeFile(
		file,
		text.replaceAll('role: firewall', 'role: bystander').replace(', gateway: 10.0.0.1', ''),
	);
	const forecast = await run('--simulate', 'none');
	const [, cable = '?'] = /✕ (cable .*? only): /.exec(forecast.stdout) ?? [];
	t.regex(forecast.stdout, /^Unsafe/);
	t.notRegex(forecast.stdout, /overruled/);
	t.regex(forecast.stdout, /! cable fw1-lan from switch1 to fw1 only: the address vip is held by/);
	const words = (await run()).stdout.replace(/\s+/g, ' ');
	// The server that no longer hears its peer takes the address in the simulator too.
	t.regex(words, /^Unsafe.* The search also tried each direction of every cable/);
	t.true(words.includes(`${cable}: the address vip is held twice`), words);
	t.regex(words, /! cable fw1-lan from switch1 to fw1 only: the address vip is held by nobody/);
	t.regex(
		words,
		/overruled the forecast - cable peer\d from \w+ to \w+ only: data at risk; forecast: no harm/,
	);
});
