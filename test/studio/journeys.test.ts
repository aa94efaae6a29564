/** From the start page to a ready verdict and its report, by pointer and form fields alone, on a laptop's screen. */
import test, {type ExecutionContext} from 'ava';
import type {Browser, Page} from 'playwright-core';
import {specOf} from '../../src/model/design/load-design.ts';
import {startBrowser, violations} from '../_support/browser.ts';
import {shippedText} from '../_support/networks.ts';
import {arrive, type Site, startSite, visit} from '../_support/site.ts';
import {button, designOf, downloaded, enter, flaws, line, showTab} from './_page.ts';

const viewport = {width: 1366, height: 768};

let browser: Browser;
let site: Site;

test.before(async () => {
	[browser, site] = await Promise.all([startBrowser(), startSite()]);
});

test.after.always(async () => {
	await Promise.all([browser.close(), site.close()]);
});

/** One click gives the report, and the verdict of its run stays in view. */
async function readyReport(t: ExecutionContext, page: Page): Promise<string> {
	const report = await downloaded(page, 'Report');
	t.regex(await page.locator('.standing').innerText(), /Simulated.*\s+Ready[^]*latency[^]*quorum/i);
	t.is(await page.evaluate('document.documentElement.scrollHeight'), viewport.height);
	t.deepEqual(await flaws(page), []);
	t.regex(report, /^<!doctype html>[^]*Ready/i);
	return report;
}

test.serial(
	'a pasted ping goes into the design, and into the bar of the slowest path (long)',
	async t => {
		t.timeout(600_000);
		const {page, incidents} = await visit(t, browser, {...site, viewport, bypassCSP: true});
		await button(page, /Not ready/).click();
		await button(page, 'Paste a ping').click();
		const dialog = page.getByRole('dialog');
		await dialog
			.getByRole('textbox')
			.fill('5 packets transmitted, 5 received\nrtt min/avg/max/mdev = 23.5/23.8/25.4/0.7 ms');
		await button(page, 'Add to the design').click();
		await dialog.getByRole('alert').waitFor();
		await dialog.getByRole('combobox', {name: 'From'}).selectOption('node1');
		await dialog.getByRole('combobox', {name: 'To'}).selectOption('node2');
		await button(page, 'Add to the design').click();
		await dialog.getByText('ping -c 1000').waitFor();
		// The page behind the dialog changes when the design has been judged again.
		await page.getByText(/The slowest path, node1 – node2: 23\.5 /).waitFor();
		t.deepEqual(await flaws(page), []);
		t.deepEqual(await violations(page), []);
		await button(page, 'Close').click();
		await page
			.locator('.slowest-path')
			.getByText(/ms.* \(pinged\)/)
			.waitFor();
		t.like(specOf(await designOf(page)).pings, [{between: ['node1', 'node2'], mean: '23.8ms'}]);
		t.deepEqual(incidents, []);
	},
);

test.serial('Report stays where it is while the page tests a design by itself (long)', async t => {
	t.timeout(600_000);
	const {page} = await visit(t, browser, {...site, viewport});
	await page.getByText(/^Simulated/).waitFor();
	const {x} = (await button(page, 'Report').boundingBox()) ?? {};
	// A simulator that never answers keeps the page's own test running.
	await page.route('**/prover.js', route =>
		route.fulfill({contentType: 'text/javascript', body: ''}),
	);
	await page.reload();
	await page.getByRole('progressbar', {name: 'The simulator is working'}).waitFor();
	t.is((await button(page, 'Report').boundingBox())?.x, x);
	await page.unroute('**/prover.js');
	t.regex(await downloaded(page, 'Report'), /^<!doctype html>/i);
});

test.serial('two nodes with a Pi and ZFS replication (long)', async t => {
	t.timeout(600_000);
	const {page, incidents} = await visit(t, browser, {...site, viewport});
	await button(page, /Not ready/).waitFor();
	await button(page, 'Build').click();
	await button(page, /^node node3/).click();
	await button(page, 'Remove node3').click();
	await button(page, 'Add QDevice').click();
	await button(page, /^server qdevice/).click();
	await enter(page, 'Name', 'node1');
	await page.getByRole('alert').getByText('node1', {exact: true}).waitFor();
	await enter(page, 'Name', 'pi');
	await button(page, 'server pi: QDevice').waitFor();

	await page.reload();
	await button(page, 'Undo').click();
	await button(page, 'server qdevice: QDevice').waitFor();
	await button(page, 'Redo').click();
	await page.getByLabel('Guests’ disks').selectOption('ZFS replication');
	await enter(page, 'Replicate every', '5');
	await page.getByLabel('Purpose').selectOption('home');
	// The click on Report is what leaves this field.
	await page.getByLabel('Title').fill('Two nodes and a Pi');

	t.regex(await readyReport(t, page), /Two nodes and a Pi/);
	const {servers, stack, services = {}} = specOf(await designOf(page));
	t.deepEqual(Object.keys(servers), ['node1', 'node2', 'pi']);
	t.like(stack, {ceph: undefined, corosync: {quorum: {device: {net: {host: 'pi'}}}}});
	t.deepEqual(
		Object.values(services).map(({replication}) => replication?.every),
		['5min', '5min', '5min', '5min'],
	);
	t.deepEqual(incidents, []);
});

test.serial(
	'a choice that is taken back before the page has answered stays taken back (long)',
	async t => {
		t.timeout(300_000);
		const {page, incidents} = await visit(t, browser, {...site, viewport, bypassCSP: true});
		await button(page, 'Build').click();
		const before = specOf(await designOf(page)).requirements;
		await page.getByLabel('Purpose').focus();
		await page.evaluate(`{
		const field = document.activeElement;
		for (const value of ['home', field.value]) {
			field.value = value;
			field.dispatchEvent(new Event('change', {bubbles: true}));
		}
	}`);
		await page.waitForFunction(`document.querySelector('[aria-label="Undo"]').disabled === false`);
		t.not(before?.purpose, 'home');
		t.deepEqual(specOf(await designOf(page)).requirements, before);
		t.deepEqual(incidents, []);
	},
);

test.serial('five nodes with Ceph, MLAG and 80 guests (long)', async t => {
	t.timeout(600_000);
	const {page, incidents} = await visit(t, browser, {...site, viewport, bypassCSP: true});
	await button(page, 'New cluster').click();
	const form = page.getByRole('dialog');
	await form.getByLabel('Nodes', {exact: true}).fill('5');
	await form.getByLabel('Guests', {exact: true}).fill('90');
	await form.getByLabel('Network speed').selectOption('100Gbit');
	await form.getByLabel('Node memory').fill('768');
	for (const value of ['mlag', 'ceph', '-ha', 'company']) {
		await form.locator(`[value="${value}"]`).check();
	}
	t.deepEqual(await violations(page), []);
	await button(page, 'Create').click();
	await showTab(page, 'Guests 90');
	await enter(page, 'Number', '80');
	await enter(page, 'Memory', '6');
	await page.waitForFunction(`document.querySelector('[aria-label="Undo"]').disabled === false`);

	await page.reload();
	await showTab(page, 'Guests 80');
	t.is(await page.getByLabel('Memory').inputValue(), '6GiB');
	t.is(await page.getByRole('button', {name: /^guest\d+$/}).count(), 80);
	const drawn = await page
		.getByRole('list', {name: 'Guests'})
		.getByRole('listitem')
		.allTextContents();
	t.deepEqual(
		drawn,
		Array.from({length: 5}, () => '16 guests'),
	);

	await button(page, /^Ceph/).click();
	await page.locator('.filtered-out').first().waitFor({state: 'attached'});
	t.is(await page.locator('.cable:not(:has(.filtered-out))').count(), 12, 'Ceph’s and the peers’');
	const widthOf = async (): Promise<number> =>
		(await page.locator('.picture > svg').boundingBox())?.width ?? 0;
	const fitted = await widthOf();
	await button(page, 'Zoom in').click();
	t.true((await widthOf()) > fitted);

	t.regex(await readyReport(t, page), /MLAG/);
	t.regex(await designOf(page), /memory: 768GiB[^]*rate: 100Gbit/);
	t.regex(
		await designOf(page),
		/^ {2}guest1\.\.80:\s+server: \S+\s+storage: ceph\s+highlyAvailable: true/m,
	);
	t.deepEqual(incidents, []);
});

test.serial('a company with an array, a firewall and two UPSs (long)', async t => {
	t.timeout(600_000);
	const {page, incidents} = await visit(t, browser, {...site, viewport, bypassCSP: true});
	await button(page, 'New cluster').click();
	const form = page.getByRole('dialog');
	await form.getByLabel('Guests', {exact: true}).fill('30');
	t.is(await form.getByLabel('How many controllers').count(), 0, 'asked only of an array');
	for (const value of ['redundant', 'san', '-ha', 'company']) {
		await form.locator(`input[value="${value}"]`).check();
	}
	await form.getByLabel('How many controllers').selectOption('one');
	await form.getByLabel('Which firewall').selectOption('one');
	await form.getByLabel('How is everything powered?').selectOption('two');
	t.deepEqual(await violations(page), []);
	await button(page, 'Create').click();

	await button(page, /^\w+ san1:/).click();
	await button(page, 'Add controller').click();
	await button(page, /^\w+ san2:/).waitFor();
	await enter(page, 'Capacity', '12 TB');
	await button(page, /^switch switch2:/).click();
	await page.getByLabel('Power supply').selectOption('ups1');
	await button(page, /Not ready/).waitFor();
	await page.getByLabel('Power supply').selectOption('ups2');

	const report = await readyReport(t, page);
	for (const part of [/san1/, /san2/, /fw1/, /ups1/, /ups2/, /uplink1/]) {
		t.regex(report, part);
	}
	const {servers, switches, arrays} = specOf(await designOf(page));
	t.like(servers, {node1: {power: ['ups1', 'ups2']}, fw1: {role: 'firewall'}});
	t.like(switches, {switch1: {power: 'ups1'}, switch2: {power: 'ups2'}});
	t.like(arrays, {san: {capacity: '12TB', power: ['ups1', 'ups2']}});
	t.deepEqual(Object.keys(arrays?.['san']?.controllers ?? {}), ['san1', 'san2']);

	await button(page, 'Break').click();
	await button(page, /^node node1: quorate/).waitFor();
	const firewall = button(page, /^\w+ fw1:/);
	await firewall.click();
	await button(page, 'No power').click();
	await line(page, 'Guests').getByText('all 30 guests are unreachable').waitFor();
	await button(page, 'Deselect fw1').click();
	const {width = 0, height = 0} = (await firewall.boundingBox()) ?? {};
	await firewall.click({position: {x: width - 8, y: height - 8}});
	await button(page, 'No power').click();
	await page.getByText(/^30 guests were unreachable for/).waitFor();
	t.deepEqual(incidents, []);
});

test.serial('two sites get their places, and the towns are fetched only then (long)', async t => {
	t.timeout(600_000);
	const {page, incidents} = await visit(t, browser, {...site, viewport, bypassCSP: true});
	const fetched: string[] = [];
	page.context().on('request', request => fetched.push(request.url()));
	const hasTowns = (): boolean => fetched.some(address => address.endsWith('/towns.txt'));
	await button(page, 'New cluster').click();
	const form = page.getByRole('dialog');
	await form.locator('input[value="sites"]').check();
	await form.getByLabel('Where is the first site?').fill('fsn1');
	t.deepEqual(await violations(page), []);
	await button(page, 'Create').click();

	await button(page, /^switch site2-switch1:/).click();
	t.false(hasTowns());
	await enter(page, 'Place of site2', 'Portland');
	await page.getByRole('alert').getByText('Portland, Maine').waitFor();
	t.true(hasTowns());
	await enter(page, 'Place of site2', 'München');
	await page.getByText('Munich, Bavaria, DE').first().waitFor();
	t.deepEqual(await flaws(page), []);

	await button(page, /→ site1-switch1/).click();
	await enter(page, 'Length', '300 km');
	await page.getByLabel('Medium').selectOption('wifi');
	await downloaded(page, 'Report');
	const {sites, cables} = specOf(await designOf(page));
	t.deepEqual(sites, {site1: {place: 'fsn1'}, site2: {place: 'München'}});
	t.like(cables, {line1: {length: '300km', medium: 'wifi'}});
	t.deepEqual(incidents, []);
});

test.serial('a risk is accepted with a reason, and the acceptance is withdrawn (long)', async t => {
	t.timeout(300_000);
	const {page, incidents} = await visit(t, browser, {...site, viewport});
	await button(page, /Not ready/).waitFor();
	await showTab(page, 'Findings');
	const row = page.getByRole('listitem').filter({hasText: /Loss of switch/});
	await row.getByRole('button', {name: 'Accept this risk'}).click();
	t.true(await button(page, 'Accept').isDisabled());
	const reason = 'A spare: <b>on the shelf</b> # 2';
	await page.getByLabel('Why can you live with it?').fill(reason);
	t.deepEqual([await flaws(page), await violations(page)], [[], []]);
	await button(page, 'Accept').click();
	await page.getByText(`Accepted: ${reason}`).waitFor();
	t.deepEqual(specOf(await designOf(page)).requirements?.accept, {'switch:switch1': reason});

	await button(page, 'Withdraw').click();
	await row.getByRole('button', {name: 'Accept this risk'}).waitFor();
	t.is(specOf(await designOf(page)).requirements?.accept, undefined);
	t.deepEqual(incidents, []);
});

test.serial('a risk that a check finds can be repaired or accepted (long)', async t => {
	t.timeout(300_000);
	const {page, incidents} = await visit(t, browser, {...site, viewport});
	await button(page, /Not ready/).waitFor();
	const text = JSON.stringify(shippedText('gallery/old-pcs'));
	await page.evaluate(`{
		const clipboardData = new DataTransfer();
		clipboardData.setData('text/plain', ${text});
		dispatchEvent(new ClipboardEvent('paste', {clipboardData}));
	}`);
	await button(page, /^node pc1/).waitFor();
	await showTab(page, 'Findings');
	const row = page.getByRole('listitem').filter({hasText: /Votes can split evenly/});
	await row.getByRole('button', {name: 'Repair'}).waitFor();
	await row.getByRole('button', {name: 'Accept this risk'}).click();
	await page.getByLabel('Why can you live with it?').fill('A fifth PC is coming.');
	await button(page, 'Accept').click();
	await row.getByText('Accepted: A fifth PC is coming.').waitFor();
	t.like(specOf(await designOf(page)).requirements?.accept, {
		'check:even-votes': 'A fifth PC is coming.',
	});
	t.deepEqual(incidents, []);
});

test.serial('a new cable asks for its network, and equal parts get one price (long)', async t => {
	t.timeout(300_000);
	const {page, incidents} = await visit(t, browser, {...site, viewport, bypassCSP: true});
	await button(page, 'Build').click();
	await button(page, /^node node1/).click();
	await page.getByLabel('New cable to').selectOption('switch1');
	const bond = button(page, /in a bond with eth0/);
	await bond.waitFor();
	t.deepEqual(await violations(page), []);
	await bond.click();
	await showTab(page, 'Prices');
	await enter(page, '3 × Cluster node', '9.800');
	await page.getByLabel(/1 × .*switch/i).fill('600');
	await page.keyboard.press('Tab');
	await page.getByText('Incomplete total: 600 EUR').waitFor();
	const nodes = page.getByRole('listitem').filter({hasText: 'Cluster node'});
	t.regex(await nodes.getByRole('alert').innerText(), /write 9800/, 'the error stays at its field');
	t.is(await nodes.getByRole('textbox').inputValue(), '9.800');
	await enter(page, '3 × Cluster node', '9800');
	await page.getByText('Incomplete total: 30,000 EUR').waitFor();
	await nodes.getByRole('alert').waitFor({state: 'detached'});
	t.deepEqual([await flaws(page), await violations(page)], [[], []]);
	t.like(specOf(await designOf(page)).servers, {
		node1: {interfaces: {bond0: {kind: 'bond'}}},
		node3: {price: '9800 EUR'},
	});
	t.deepEqual(incidents, []);
});

test.serial(
	'the note on a flawed new cluster names no flag, and leads to the repair (long)',
	async t => {
		t.timeout(300_000);
		const {page, incidents} = await arrive(t, browser, {...site, viewport});
		await button(page, 'New cluster').click();
		for (const value of ['single', 'ceph', '-ha', 'company']) {
			await page.locator(`input[value="${value}"]`).check();
		}
		await button(page, 'Create').click();
		await button(page, 'See what to do').waitFor();
		t.is(await page.locator('.lesson code').count(), 0);
		await button(page, 'See what to do').click();
		await button(page, 'Repair').waitFor();
		await button(page, 'Add node').click();
		await page.getByRole('heading', {level: 1, name: /^4 nodes/}).waitFor();
		t.deepEqual(incidents, []);
	},
);

test.serial('a finding is repaired by its button', async t => {
	t.timeout(300_000);
	const {page, incidents} = await visit(t, browser, {...site, viewport});
	await button(page, /Not ready/).click();
	await button(page, 'Repair').click();
	await button(page, /No (fatal )?flaw/).waitFor();
	t.deepEqual(Object.keys(specOf(await designOf(page)).switches ?? {}), ['switch1', 'switch2']);
	await button(page, 'Compare').click();
	await page
		.getByLabel('Design A')
		.selectOption('This design before the last change (before the repair: second switch)');
	t.regex(
		await page
			.getByRole('dialog')
			.getByRole('row', {name: /^Verdict/})
			.innerText(),
		/Not ready\s+Ready/,
	);
	t.notRegex(await page.getByRole('dialog').innerText(), /--all/);
	t.deepEqual(incidents, []);
});

test.serial('while the YAML has a mistake, there is no verdict and no report (long)', async t => {
	const {page, incidents} = await visit(t, browser, site);
	await showTab(page, 'YAML');
	await page.getByLabel('The design, in YAML').press('Control+End');
	await page.keyboard.type('\ntraffic: 5');
	await button(page, /The YAML has a mistake/).waitFor();
	t.true(await button(page, 'Report').isDisabled());
	t.is(await page.getByRole('region', {name: 'Answers'}).getByRole('button').count(), 0);
	await button(page, 'Share').click();
	t.true(await button(page, 'List to order from (CSV)').isDisabled());
	await button(page, 'Close').click();
	await button(page, 'Discard what was typed').click();
	await page.getByRole('region', {name: 'Answers'}).getByRole('button').first().waitFor();
	t.true(await button(page, 'Report').isEnabled());
	t.deepEqual(incidents, []);
});
