import {join} from 'node:path';
import test from 'ava';
import {ringproofHere} from '../_support/cli.ts';
import {ownFolder} from '../_support/folder.ts';

test('explore: sees an address held twice after a one-way cut, and says when the simulator overruled the forecast', async t => {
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
	const forecast = await run('--simulate', 'none');
	const [, cable = '?'] = /✕ (cable .*? only): /.exec(forecast.stdout) ?? [];
	t.regex(forecast.stdout, /^Unsafe/);
	t.notRegex(forecast.stdout, /overruled/);
	const words = (await run()).stdout.replace(/\s+/g, ' ');
	// The firewall that no longer hears its peer takes the address in the simulator too.
	t.regex(words, /^Unsafe/);
	t.true(words.includes(`${cable}: two machines answered for`), words);
	t.regex(
		words,
		/overruled the forecast - cable peer\d from \w+ to \w+ only: data at risk; forecast: no harm/,
	);
});
