/** A plan's boxes: the diff that they announce, their copy button, and their lines on paper. */
import {execFileSync} from 'node:child_process';
import {writeFile} from 'node:fs/promises';
import {join} from 'node:path';
import test from 'ava';
import {renderPlan} from '../../../src/operations/plan/render/index.ts';
import {foldedLine} from '../../../src/report/document/folded-line.ts';
import {openPage, startBrowser} from '../../_support/browser.ts';
import {clusterDesign, type ClusterShape} from '../../_support/changing-cluster.ts';
import {ownFolder} from '../../_support/folder.ts';
import {createdConf} from '../../live/_support/pvecm.ts';
import {designWithVotes} from '../_support/design-with-votes.ts';
import {forecast} from './_support/clusters.ts';

const THREE = {nodes: [1, 2, 3]};

const changeTo = (shape: ClusterShape) =>
	forecast(clusterDesign(THREE), {to: clusterDesign(shape)});

test('the real diff of each edit is the announced one', async t => {
	const folder = await ownFolder(t);
	const nodes = THREE.nodes.map(nodeid => ({
		name: `pve${nodeid}`,
		nodeid,
		links: new Map([[0, `10.0.0.${nodeid}`]]),
	}));
	const joined = [1, 2, 3, 4].map(nodeid => ({
		name: `n${nodeid}`,
		nodeid,
		links: new Map([[0, `10.0.0.${nodeid}`]]),
	}));
	const changes = [
		...[{subnet: 9}, {links: [0, 1]}, {totem: {token: 10_000}}].map(shape => ({
			listed: nodes,
			plan: () => changeTo({...THREE, ...shape}),
		})),
		// A node without a vote joins with one.
		{
			listed: joined,
			plan: () => forecast(designWithVotes([1, 1, 1]), {to: designWithVotes([1, 1, 1, 0])}),
		},
	];
	for (const {listed, plan} of changes) {
		await writeFile(join(folder, 'corosync.conf'), createdConf(listed));
		const {steps} = await plan();
		const edits = steps.flatMap(({commands}) => commands).filter(({expected}) => expected);
		t.not(edits.length, 0);
		for (const {lines, expected} of edits) {
			const script = `${lines.join('\n')}; cp corosync.conf.new corosync.conf`;
			const shown = execFileSync('bash', ['-c', script.replaceAll(/\/(root|etc\/pve)\//g, './')], {
				cwd: folder,
				encoding: 'utf8',
			});
			const settings = (some: readonly string[]) =>
				some
					.filter(line => /^[<>].*:/.test(line) && line !== '< token: 3000')
					.map(line => line.replaceAll(/\s+/g, ' ').replace(/(config_version).*/, '$1'))
					.toSorted();
			t.deepEqual(settings(shown.split('\n')), settings(expected?.lines ?? []));
		}
	}
});

const ON_PAPER = {words: '\\\n    ', word: '\\\n', quoted: "'\\\n'", comment: '\n# '};

test('a folded line means the same to the shell', t => {
	const long = 'a b\\ c-'.repeat(30);
	for (const line of [
		`printf '[%s]' ${long}`,
		`printf '[%s]' '${long}' "${long}"`,
		`printf '[%s]' "$(printf %s '${long}') it's" ${'x'.repeat(200)}`,
		`echo a # it's ${long}`,
	]) {
		const folded = foldedLine(line)
			.map(({text, fold}) => text + (fold === null ? '' : ON_PAPER[fold]))
			.join('');
		const [lineOutput, foldedOutput] = [line, folded].map(text =>
			execFileSync('bash', ['-c', text]).toString(),
		);
		t.is(foldedOutput, lineOutput);
		t.true(folded.split('\n').every(piece => piece.length <= 94));
	}
});

test('a box is copied as it is, and no line of it wraps on A4', async t => {
	t.timeout(600_000);
	const planned = await changeTo({...THREE, subnet: 9});
	await using browser = await startBrowser();
	const {page} = await openPage(t, browser, {
		html: await renderPlan(planned, 'html'),
		permissions: ['clipboard-read', 'clipboard-write'],
		viewport: {width: 695, height: 1000},
	});
	const edit = planned.steps.flatMap(({commands}) => commands).find(({expected}) => expected);
	const box = page.locator('.copyable', {hasText: 'perl'}).first();
	await box.getByRole('button', {name: 'Copy'}).click();
	await box.getByText('Copied').waitFor();
	t.is(await page.evaluate('navigator.clipboard.readText()'), edit?.lines.join('\n'));
	await page.emulateMedia({media: 'print'});
	const tooWide = `[...document.querySelectorAll('pre.commands')].filter(box => {
		box.style.whiteSpace = 'pre';
		return box.scrollWidth > box.clientWidth;
	}).length`;
	t.is(await page.evaluate(tooWide), 0);
});
