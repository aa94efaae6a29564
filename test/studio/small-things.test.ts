/** What a newcomer meets first: outage examples, the form for a new cluster, and the page on a phone. */
import {readFileSync} from 'node:fs';
import test, {type ExecutionContext} from 'ava';
import type {Browser, Page} from 'playwright-core';
import {init} from '../../src/app/init/init.ts';
import {specOf} from '../../src/model/design/load-design.ts';
import type {Click} from '../../src/studio/play/clicks.ts';
import {startBrowser, violations} from '../_support/browser.ts';
import {withKeys} from '../_support/key-edits.ts';
import {shippedText} from '../_support/networks.ts';
import {arrive, type Site, startSite, visit} from '../_support/site.ts';
import {
	breakPart,
	button,
	chooseFiles,
	designOf,
	enter,
	flaws,
	fragmentOf,
	line,
	showTab,
} from './_page.ts';

let browser: Browser;
let site: Site;

test.before(async () => {
	[browser, site] = await Promise.all([startBrowser(), startSite()]);
});

test.after.always(async () => {
	await Promise.all([browser.close(), site.close()]);
});

const THREE = readFileSync('src/studio/designs/three-servers.yaml', 'utf8');

const openDesign = (page: Page, text: string): Promise<void> =>
	chooseFiles(page, {name: 'a.yaml', mimeType: 'text/yaml', buffer: Buffer.from(text)});

type Shared = {readonly design: string; readonly clicks: readonly Click[]; readonly atMs: number};

async function playLink(t: ExecutionContext, shared: Shared): Promise<Page> {
	const address = site.address + fragmentOf(shared);
	return (await arrive(t, browser, {address})).page;
}

test.serial('a click repairs what an outage example broke (long)', async t => {
	const {page, incidents} = await arrive(t, browser, site);
	await button(page, 'Open a file or another example').click();
	await button(page, /^A NIC fails, and both nodes stop/).click();
	await button(page, /node2-vrack: (?:cut|no link)$/).waitFor();
	await button(page, /^End the fault/).click();
	await button(page, /node2-vrack: works$/).waitFor();
	t.deepEqual(incidents, []);
});

test.serial(
	'a click ends the partition of an outage example, and its split brain (long)',
	async t => {
		const {page} = await arrive(t, browser, site);
		await button(page, 'Open a file or another example').click();
		await button(page, /^Two nodes lose contact/).click();
		await line(page, 'Split brain').getByText('two partitions have quorum').waitFor();
		await button(page, /^End the fault/).click();
		await page.locator('.story li.end').getByText('corosync had two quorums').waitFor();
		await line(page, 'Split brain').getByText('none').waitFor();
		t.is(await page.locator('.story li.repair').count(), 1);
	},
);

test.serial(
	'a fault during a pause shows at once, and a second click undoes it (long)',
	async t => {
		const {page, incidents} = await visit(t, browser, site);
		await button(page, /^node node3: quorate/).waitFor();
		await button(page, 'Pause').click();
		await breakPart(page, /^node node3/, 'No power');
		await page.locator('.story li.fault').waitFor();
		await line(page, 'Guests').getByText('files and shop are down').waitFor();
		await button(page, 'No power').click();
		await page.locator('.story li.fault').waitFor({state: 'detached'});
		await button(page, /^node node3: quorate/).waitFor();
		t.deepEqual(incidents, []);
	},
);

test.serial(
	'a price stays in its field after a change of the part, and can be edited (long)',
	async t => {
		const {page} = await visit(t, browser, site);
		const priced = withKeys(THREE, {
			'servers/node1/price': '10000 EUR + 1 × NIC port',
			'servers/node2/price': '10000 EUR',
			'servers/node3/price': '10000 EUR',
		});
		await openDesign(page, priced);
		await showTab(page, 'Prices');
		await page.getByText('Changed since this price, in all: + 1 × NIC port').waitFor();
		t.is(await page.getByLabel('3 × Cluster node').inputValue(), '10,000 EUR');
		await enter(page, '3 × Cluster node', '10,200 EUR');
		await page.getByText('30,600 EUR').waitFor();
	},
);

test.serial('added NIC ports have a price field, which completes the total (long)', async t => {
	const {page, incidents} = await visit(t, browser, site);
	await openDesign(
		page,
		withKeys(THREE, {
			'servers/node1/price': '10000 EUR + 2 × NIC port + 64 GiB of memory',
			'servers/node2/price': '10000 EUR + 1 × NIC port',
			'servers/node3/price': '10000 EUR',
		}),
	);
	await showTab(page, 'Prices');
	await enter(page, 'One NIC port', '80 USD');
	await page.getByRole('alert').getByText('Write this one in EUR').waitFor();
	await enter(page, 'One NIC port', '80');
	await page.getByText('30,240 EUR').waitFor();
	t.is(await page.getByLabel('One NIC port').count(), 0);
	t.deepEqual(
		Object.values(specOf(await designOf(page)).servers).map(({price, addedSincePriced}) => [
			price,
			addedSincePriced,
		]),
		[
			['10160 EUR', {'GiB of memory': 64}],
			['10080 EUR', undefined],
			['10000 EUR', undefined],
		],
	);
	t.deepEqual([await flaws(page), incidents], [[], []]);
});

test.serial('Gluster’s split brain is in the four lines before any repair (long)', async t => {
	const page = await playLink(t, {
		design: shippedText('dedibox-gluster'),
		clicks: [{atMs: 0, step: {fault: 'switch-down', target: 'switch:rpn', id: 'b1'}}],
		atMs: 30_000,
	});
	await page.locator('.situation .harm').getByText('diverge').first().waitFor();
	t.notRegex(await line(page, 'Split brain').innerText(), /none/);
});

test.serial('a later failure leaves the earlier events as they were (long)', async t => {
	const page = await playLink(t, {
		design: THREE,
		clicks: [
			{atMs: 0, step: {fault: 'cable-cut', target: 'cable:node3-switch1', id: 'b1'}},
			{atMs: 300_000, step: {heal: 'b1'}},
		],
		atMs: 400_000,
	});
	const events = page.locator('.story li');
	await page.locator('.story li.repair').waitFor();
	await line(page, 'Guests').getByText('keep running').waitFor();
	const before = await events.allInnerTexts();
	t.true(before.some(text => text.includes('are down')));
	await breakPart(page, /^switch switch1/, 'No power');
	await events.getByText('3 nodes have no quorum').first().waitFor();
	await page.locator('.situation').getByText(/down/).waitFor();
	const after = await events.allInnerTexts();
	t.deepEqual(
		before.filter(text => !after.includes(text)),
		[],
	);
});

test.serial(
	'the timeline says that a node is off, and a shutdown is no loss of power (long)',
	async t => {
		const page = await playLink(t, {
			design: THREE,
			clicks: [{atMs: 0, step: {fault: 'node-stop', target: 'node:node1', id: 'b1'}}],
			atMs: 300_000,
		});
		await page.locator('.lanes').getByText('node1 is shut down').waitFor();
		t.is(await button(page, /^node node1: shut down/).count(), 1);
	},
);

test.serial('a guest’s address stays with the hoster of its own node (long)', async t => {
	const {text} = init({
		nodes: 3,
		where: 'rented',
		hoster: ['hetzner', 'ovh', 'hetzner'],
		vpn: 'wireguard',
		network: 'single',
		storage: 'zfs',
		purpose: 'company-ha',
	});
	const page = await playLink(t, {
		design: text,
		clicks: [{atMs: 0, step: {fault: 'node-kill', target: 'node:node2', id: 'b1'}}],
		atMs: 400_000,
	});
	const event = page.locator('.story li').getByText('keeps routing the address').first();
	t.regex(await event.innerText(), /ovh\w* keeps routing/i);
});

test.serial('after Enter on a row of the table, the four lines have the focus (long)', async t => {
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
	'on a phone all four lines show, the picture and the slider keep their place, and a key moves by a second (long)',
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
		const pictureTop = "document.querySelector('.picture').getBoundingClientRect().top + scrollY";
		const [calm, running] = [await page.evaluate(pictureTop), await slider.boundingBox()];
		await button(page, /^switch switch1/).click();
		await button(page, 'No power').click();
		await line(page, 'Quorum').getByText(/^lost/).waitFor();
		t.is(await page.evaluate(pictureTop), calm);
		const {y = 0, height = Infinity} = (await headline.boundingBox()) ?? {};
		t.true(y + height <= viewport.height + 1);
		const hiddenPx =
			"(({scrollHeight, clientHeight}) => scrollHeight - clientHeight)(document.querySelector('.situation'))";
		t.is(await page.evaluate(hiddenPx), 0);
		await slider.press('Home');
		await slider.press('ArrowRight');
		t.is(await page.getByLabel('Time since the beginning').innerText(), '0:01');
		t.is((await slider.boundingBox())?.width, running?.width);
		t.deepEqual([await flaws(page), await violations(page)], [[], []]);
	},
);
