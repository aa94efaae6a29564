/** What the owner wrote, in the file that `ringproof studio` was given and in the page, in Chromium. */
import {readFileSync} from 'node:fs';
import test, {type ExecutionContext} from 'ava';
import type {Browser, Page} from 'playwright-core';
import {specOf} from '../../src/model/design/load-design.ts';
import {startStudio} from '../../src/studio/server/server.ts';
import {startBrowser} from '../_support/browser.ts';
import {shippedText} from '../_support/networks.ts';
import {type Site, startSite, visit} from '../_support/site.ts';
import {button, designOf, enter, flaws, showTab} from './_page.ts';

let browser: Browser;
let site: Site;

test.before(async () => {
	[browser, site] = await Promise.all([startBrowser(), startSite()]);
});

test.after.always(async () => {
	await Promise.all([browser.close(), site.close()]);
});

const THREE = readFileSync('src/studio/designs/three-servers.yaml', 'utf8');

const titled = (title: string): string => THREE.replace(/^title: .*/m, `title: ${title}`);

const showsTitle = (page: Page, name: string): Promise<void> =>
	page.getByRole('heading', {level: 1, name, exact: true}).waitFor();

/** Returns the page, and the file, whose text the test may change. */
async function serve(t: ExecutionContext, text: string) {
	const file = {text};
	const studio = await startStudio({
		readPage: async name => Buffer.from(await (await fetch(site.address + name)).arrayBuffer()),
		readDesign: () => Promise.resolve(file.text),
		port: 0,
		startLab: () => Promise.reject(new Error('No lab here')),
	});
	t.teardown(studio.close);
	return {file, ...(await visit(t, browser, {address: studio.address}))};
}

async function exportedName(page: Page): Promise<string> {
	await button(page, 'Share').click();
	const [file] = await Promise.all([
		page.waitForEvent('download'),
		button(page, 'Design (YAML)').click(),
	]);
	return file.suggestedFilename();
}

test.serial(
	'an edit outside is read from the disk, and no export takes its place (long)',
	async t => {
		const {page, file, incidents} = await serve(t, THREE);
		file.text = titled('Edited once');
		await page.reload();
		await showsTitle(page, 'Edited once');

		await button(page, 'Build').click();
		await enter(page, 'Title', 'In the studio');
		await showsTitle(page, 'In the studio');
		file.text = await designOf(page);
		t.is(await exportedName(page), 'three-servers.yaml', 'its own export is no edit outside');
		await button(page, 'Close').click();

		file.text = titled('Edited twice');
		t.is(await exportedName(page), 'three-servers-from-studio.yaml');
		await page.getByRole('alert').getByText('changed on disk').waitFor();
		await button(page, 'Close').click();
		await button(page, 'Open').click();
		await button(page, 'Your file, as it is on disk').click();
		await showsTitle(page, 'Edited twice');
		await button(page, 'Open').click();
		await button(page, /^In the studio/).waitFor();
		t.deepEqual(incidents, []);
	},
);

test.serial('the comment on a range outlasts a rename and a removal (long)', async t => {
	const ranged = THREE.replace(
		/( {2}node\d-switch1: .*\n)+/,
		'  node1..3-switch1: {ends: [node$n.eth0, switch1], rate: 10Gbit} # Blue, 3 m.\n',
	);
	const {page} = await serve(t, ranged);
	await button(page, 'Build').click();
	await button(page, /^node node2/).click();
	await enter(page, 'Name', 'bob');
	await button(page, /^node bob/).waitFor();
	await button(page, /^node node1/).click();
	await button(page, 'Remove node1').click();
	await button(page, /^node node1/).waitFor({state: 'detached'});
	t.regex(await designOf(page), /bob-switch1: .* # Blue, 3 m\./);
});

test.serial(
	'Findings names the dialog for a ping, and a pasted one can be removed (long)',
	async t => {
		const {page, incidents} = await serve(t, shippedText('tinc-three-node'));
		await showTab(page, 'Findings');
		const finding = page.locator('.checks li').filter({hasText: '“Paste a ping” (from'}).first();
		await finding.getByRole('button', {name: 'Paste a ping'}).click();
		t.is(await page.getByText('ringproof ping').count(), 0);
		const dialog = page.getByRole('dialog');
		const removals = page.getByRole('button', {name: /^Remove the ping/});
		for (const [index, mean] of ['0.8', '0.9'].entries()) {
			const output = `5 packets transmitted, 5 received\nrtt min/avg/max/mdev = 0.7/${mean}/1.1/0.1 ms`;
			await dialog.getByRole('textbox').fill(output);
			await dialog.getByRole('combobox', {name: 'From'}).selectOption('node1');
			await dialog.getByRole('combobox', {name: 'To'}).selectOption('node2');
			await button(page, 'Add to the design').click();
			await page.locator('.pings li').nth(index).waitFor();
		}
		await button(page, 'Close').click();
		await removals.first().click();
		await removals.nth(1).waitFor({state: 'detached'});
		t.like(specOf(await designOf(page)).pings, [{mean: '0.9ms'}]);
		t.deepEqual([await flaws(page), incidents], [[], []]);
	},
);

test.serial('a price may have a dollar sign (long)', async t => {
	const {page} = await serve(t, THREE);
	await showTab(page, 'Prices');
	await enter(page, '3 × Cluster node', '$9800');
	await page.getByText('29,400 USD').first().waitFor();
	t.is(specOf(await designOf(page)).servers['node1']?.price, '9800 USD');
});
