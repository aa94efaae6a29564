/** Each small design says its verdict in its first lines, and gets it. */
import {readdirSync, readFileSync} from 'node:fs';
import {mkdtemp, rm} from 'node:fs/promises';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import test from 'ava';
import {galleryEntry} from '../../scripts/docs/gallery-page.ts';
import {specOf} from '../../src/model/design/load-design.ts';
import {GALLERY_GROUPS} from '../../scripts/site/gallery-groups.ts';
import {GALLERY} from '../../src/model/draft/gallery.ts';
import {resultSchema} from '../../src/judge/scoring/result.schema.ts';
import {hardwareOf} from '../../src/report/summary/hardware.ts';
import {isUnpriced, orderOf} from '../../src/report/summary/order.ts';
import {ringproofHere} from '../_support/cli.ts';
import {shippedNetwork, shippedText} from '../_support/networks.ts';

const FOLDER = 'topology/gallery';
const LINES_MAX = 60;

test('the page lists every design of the folder, and each is short enough to be read', t => {
	const files = readdirSync(FOLDER);
	t.deepEqual(files.toSorted(), GALLERY.map(name => `${name}.yaml`).toSorted());
	t.deepEqual(Object.values(GALLERY_GROUPS).flat().toSorted(), GALLERY.toSorted(), 'in the studio');
	t.true(readFileSync(join(FOLDER, 'company-san.yaml'), 'utf8').trimEnd().split('\n').length <= 50);
	for (const file of files) {
		t.true(readFileSync(join(FOLDER, file), 'utf8').split('\n').length <= LINES_MAX, file);
	}
});

test('every design has guests and a purpose, and those for a company have prices', t => {
	for (const name of GALLERY) {
		const {services = {}, requirements} = specOf(shippedText(`gallery/${name}`));
		t.not(Object.keys(services).length, 0, name);
		t.truthy(requirements?.purpose, name);
		if (requirements?.purpose?.startsWith('home') !== true) {
			t.deepEqual(hardwareOf(shippedNetwork(`gallery/${name}`)).filter(isUnpriced), [], name);
			t.regex(shippedText(`gallery/${name}`), /The prices are examples/, name);
		}
	}
});

test('rented servers have a rent and no purchase price', t => {
	const totals = GALLERY_GROUPS['Rented servers']?.map(
		name => orderOf(hardwareOf(shippedNetwork(`gallery/${name}`))).amounts,
	);
	t.deepEqual(totals, [`${3 * 120} EUR a month`, `${3 * 65} EUR a month`]);
	t.false(hardwareOf(shippedNetwork('gallery/vswitch')).some(({item}) => item === 'Switch'));
});

test('every design gets the verdict that it says (long)', async t => {
	t.timeout(900_000);
	const out = await mkdtemp(join(tmpdir(), 'ringproof-test-'));
	const files = GALLERY.map(name => join(FOLDER, `${name}.yaml`));
	const {stdout} = await ringproofHere([
		'prove',
		...files,
		'--engine',
		'simulator',
		'--json',
		'--out',
		out,
	]);
	await rm(out, {recursive: true, force: true});
	const verdicts = resultSchema
		.array()
		.parse(JSON.parse(stdout))
		.map(({verdict}) => verdict);
	const statedVerdicts = await Promise.all(
		GALLERY.map(async name => (await galleryEntry(name)).verdict),
	);
	t.deepEqual(
		GALLERY.map((name, index) => `${name}: ${verdicts[index] ?? ''}`),
		GALLERY.map((name, index) => `${name}: ${statedVerdicts[index] ?? ''}`),
	);
});
