/** What a newcomer meets first: outage examples, the form for a new cluster, and the page on a phone. */
import {readFileSync} from 'node:fs';
import test from 'ava';
import type {Browser} from 'playwright-core';
import {specOf} from '../../src/model/design/load-design.ts';
import {startBrowser, violations} from '../_support/browser.ts';
import {withKeys} from '../_support/key-edits.ts';
import {arrive, type Site, startSite, visit} from '../_support/site.ts';
import {button, chooseFiles, designOf, enter, flaws, showTab} from './_page.ts';

let browser: Browser;
let site: Site;

test.before(async () => {
	[browser, site] = await Promise.all([startBrowser(), startSite()]);
});

test.after.always(async () => {
	await Promise.all([browser.close(), site.close()]);
});

test.serial('a click repairs what an outage example broke (long)', async t => {
	const {page, incidents} = await arrive(t, browser, site);
	await button(page, 'Open a file or another example').click();
	await button(page, /^A NIC fails, and both nodes stop/).click();
	await button(page, /node2-vrack: (?:cut|no link)$/).press('Enter');
	await button(page, /node2-vrack: works$/).waitFor();
	t.deepEqual(incidents, []);
});

test.serial(
	'a click repairs a cable that a partition has cut, and a split brain has no green line (long)',
	async t => {
		const {page} = await arrive(t, browser, site);
		await button(page, 'Open a file or another example').click();
		await button(page, /^Two nodes lose contact/).click();
		await page
			.locator('.story li.bad')
			.getByText(/^Split brain/)
			.waitFor();
		t.deepEqual(await page.locator('.story li.good').allInnerTexts(), []);
		await button(page, /^cable .*: (?:cut|no link)$/).press('Enter');
		await page.locator('.story li.repaired').waitFor();
	},
);

test.serial('a click during a pause shows at once, and a second one repairs (long)', async t => {
	const {page, incidents} = await visit(t, browser, site);
	await button(page, /^node node3: quorate/).waitFor();
	await button(page, 'Pause').click();
	await button(page, /^node node3/).press('Enter');
	await page.locator('.story li.broken').waitFor();
	await page.locator('.situation:not(.good)').waitFor();
	await button(page, /^node node3: no power/).press('Enter');
	await page.locator('.story li.repaired').waitFor();
	t.deepEqual(incidents, []);
});

test.serial(
	'a price stays in its field after a change of the part, and can be edited (long)',
	async t => {
		const {page} = await visit(t, browser, site);
		const design = readFileSync('src/studio/designs/three-servers.yaml', 'utf8');
		const priced = withKeys(design, {
			'servers/node1/price': '10000 EUR + 1 × NIC port',
			'servers/node2/price': '10000 EUR',
			'servers/node3/price': '10000 EUR',
		});
		await chooseFiles(page, {name: 'a.yaml', mimeType: 'text/yaml', buffer: Buffer.from(priced)});
		await showTab(page, 'Prices');
		await page.getByText('Changed since this price, in all: + 1 × NIC port').waitFor();
		t.is(await page.getByLabel('3 × Cluster node').inputValue(), '10,000 EUR');
		await enter(page, '3 × Cluster node', '10,200 EUR');
		await page.getByText('30,600 EUR').waitFor();
	},
);

test.serial('after Enter on a row of the table, the headline has the focus (long)', async t => {
	const {page, incidents} = await visit(t, browser, site);
	await showTab(page, 'Findings');
	await page.locator('.matrix button:enabled').first().press('Enter');
	await page.locator('.situation:focus').waitFor();
	t.deepEqual(incidents, []);
});

test.serial(
	'New cluster gives each node its own place and hoster, or says what is missing (long)',
	async t => {
		const {page} = await arrive(t, browser, site);
		await button(page, 'New cluster').click();
		await page.locator('[name=where][value=rented]').check();
		await page.getByLabel('Where is the second node?').fill('Munich');
		await page.getByLabel('Who hosts the first node?').fill('Hetzner');
		await page.getByLabel('Who hosts the second node?').fill('netcup');
		await page.getByLabel('Which tunnel').selectOption('tinc');
		await page.getByLabel('Ports of a node').fill('many');
		await button(page, 'Create').click();
		await page.getByText(/^Write the ports as/).waitFor();
		await page.getByLabel('Ports of a node').fill('');
		await button(page, 'Create').click();
		await page.getByText(/^A place is empty/).waitFor();
		await page.getByLabel('Where is the first node?').fill('Paris');
		await button(page, 'Create').click();
		const {servers, sites = {}, providers = {}} = specOf(await designOf(page));
		t.deepEqual(Object.keys(providers), ['hetzner', 'netcup']);
		t.deepEqual(
			['node1', 'node2'].map(node => sites[servers[node]?.site ?? '']?.place),
			['Paris', 'Munich'],
		);
	},
);

test.serial(
	'on a phone the picture and the slider keep their place, and a key moves by a second (long)',
	async t => {
		const viewport = {width: 390, height: 800};
		const {page} = await visit(t, browser, {
			...site,
			viewport,
			colorScheme: 'dark',
			bypassCSP: true,
		});
		const [slider, headline] = [page.getByLabel('Look back'), page.locator('.situation')];
		await button(page, /^node node3: quorate/).waitFor();
		const [calm, running] = [await headline.boundingBox(), await slider.boundingBox()];
		await button(page, /^switch switch1/).click();
		await headline.getByText(/No node has quorum/).waitFor();
		t.is((await headline.boundingBox())?.height, calm?.height);
		await slider.press('Home');
		await slider.press('ArrowRight');
		t.is(await page.getByLabel('Time since the beginning').innerText(), '0:01');
		t.is((await slider.boundingBox())?.width, running?.width);
		t.deepEqual([await flaws(page), await violations(page)], [[], []]);
	},
);
