import {rm, writeFile} from 'node:fs/promises';
import {join} from 'node:path';
import test from 'ava';
import {EXIT} from '../../src/core/errors.ts';
import {ringproofHere} from '../_support/cli.ts';
import {ownFolder} from '../_support/folder.ts';
import {haGuest, smallCluster} from '../_support/small-clusters.ts';

const DESIGN = smallCluster({nodes: 3, rest: haGuest('n2, n3')});

test('report shows a saved what-if as it was, and only with the same design (long)', async t => {
	const folder = await ownFolder(t);
	const [design, saved] = [join(folder, 'cluster.yaml'), join(folder, 'answer.json')];
	await writeFile(design, DESIGN);
	const asked = ['what-if', design, 'node-kill', 'n1', '--set', 'stack.corosync.totem.token=5s'];
	const {stdout: json} = await ringproofHere([...asked, '--json']);
	await writeFile(saved, json);
	const report = async (...options: readonly string[]) =>
		ringproofHere(['report', saved, ...options]);
	t.like(await report(), {exitCode: EXIT.ready, stdout: (await ringproofHere(asked)).stdout});
	t.like(await report('--format', 'json'), {stdout: json});
	t.like(await report('--format', 'junit'), {exitCode: EXIT.usage});

	await writeFile(saved, json.replace('"faults"', '"fault"'));
	t.regex((await report()).stderr, /At `faults`/);
	await writeFile(saved, json);
	await writeFile(design, `${DESIGN}\n# A remark.\n`);
	t.regex((await report()).stderr, /has changed/);
	await rm(design);
	t.regex((await report()).stderr, /is not here/);
});
