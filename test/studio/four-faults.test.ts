/** Latency, a cut link, blocked multicast and a split, as a visitor causes and sees them in Chromium, and what a link or a test keeps of them. */
import {readFileSync} from 'node:fs';
import test, {type ExecutionContext} from 'ava';
import type {Browser, Page} from 'playwright-core';
import {parse} from 'yaml';
import {prove} from '../../src/app/prove/prove.ts';
import {startBrowser, violations} from '../_support/browser.ts';
import {shippedText} from '../_support/networks.ts';
import {arrive, type Site, startSite, visit} from '../_support/site.ts';
import {breakPart, button, downloaded, flaws, fragmentOf, line} from './_page.ts';

let browser: Browser;
let site: Site;

test.before(async () => {
	[browser, site] = await Promise.all([startBrowser(), startSite()]);
});

test.after.always(async () => {
	await Promise.all([browser.close(), site.close()]);
});

const THREE = readFileSync('src/studio/designs/three-servers.yaml', 'utf8');

const PHONE = {width: 390, height: 800};

/** Opens a design that stands still at 0:00, unless `more` says otherwise. */
async function open(t: ExecutionContext, design: string, more: object = {}): Promise<Page> {
	const address = site.address + fragmentOf({design, clicks: [], atMs: 0, isPaused: true, ...more});
	const {page} = await arrive(t, browser, {address, bypassCSP: true});
	page.on('pageerror', ({message}) => t.fail(message));
	await line(page, 'Quorum').waitFor();
	return page;
}

const says = (page: Page, label: string, text: string | RegExp): Promise<void> =>
	line(page, label).getByText(text).waitFor();

const inForce = (page: Page): Promise<readonly string[]> =>
	page
		.getByRole('button', {name: /^End the fault/})
		.evaluateAll(all =>
			all.map(one => (one as {ariaLabel: string}).ariaLabel.replace(/.*?: /, '')),
		);

async function slide(page: Page, steps: number): Promise<void> {
	await page.getByLabel('Delay each way').focus();
	for (let step = 0; step < steps; step += 1) {
		await page.keyboard.down('ArrowRight');
	}
	await page.keyboard.up('ArrowRight');
}

async function linkOf(page: Page): Promise<string> {
	await button(page, 'Share').click();
	await page.getByRole('button', {name: 'Copy link', disabled: false}).waitFor();
	return page.getByLabel('Link').inputValue();
}

test.serial(
	'a newcomer loses a node with the third tap, and the second breaks nothing (long)',
	async t => {
		const {page, incidents} = await visit(t, browser, {...site, viewport: PHONE});
		await button(page, /^node node3/).click();
		const offer = button(page, 'No power');
		await page.locator('.ways button:focus').waitFor();
		t.deepEqual(await inForce(page), []);
		const [box, lines] = await Promise.all(
			[offer, page.locator('.situation')].map(one => one.boundingBox()),
		);
		t.true(box && lines && box.y > 0 && box.y + box.height <= lines.y, 'the fault is in view');
		await offer.click();
		await says(page, 'Guests', /^files and shop are down/);
		t.is(
			await page
				.locator('.situation, .story')
				.getByText(/stays? down|no path to storage/)
				.count(),
			0,
		);
		await page.getByLabel('Speed').selectOption('100 times faster');
		await says(page, 'Guests', /restarts on/);
		await page
			.locator('.story li.end')
			.getByText(/^files, shop were down for/)
			.waitFor();
		t.deepEqual([await flaws(page), incidents], [[], []]);
	},
);

test.serial(
	'a tunnel is clicked, slowed down by one fault, and blocks multicast (long)',
	async t => {
		const page = await open(t, shippedText('tap-overlay'));
		const point = await page.evaluate<{x: number; y: number}>(`{
		const line = document.querySelector('.tunnels .hit');
		const {x, y} = line.getPointAtLength(line.getTotalLength() * 0.3).matrixTransform(line.getScreenCTM());
		({x, y});
	}`);
		await page.mouse.click(point.x, point.y);
		await page.getByRole('group', {name: 'Ways to break vpn'}).waitFor();
		await slide(page, 9);
		await says(
			page,
			'Round trip',
			/^100\d(\.\d)? ms from node1 to the others on link 0; the limit is 2 ms$/,
		);
		t.deepEqual(await inForce(page), ['node1-management adds 500 ms each way']);
		t.is(await page.locator('.situation .harm').count(), 1);
		await button(page, 'tunnel vpn: round trip +1000 ms').waitFor();
		await page.locator('.path-tag').getByText('round trip +1000 ms', {exact: true}).waitFor();

		await page.getByLabel('Delay each way').press('Home');
		await says(page, 'Round trip', /^0\.\d ms$/);
		await button(page, 'Blocks multicast').click();
		await button(page, 'tunnel vpn: no multicast').waitFor();
		await page.locator('.story li').getByText('Nothing in this design uses multicast').waitFor();
		t.is(await page.locator('.picture .worse').count(), 0);
		t.deepEqual([await flaws(page), await violations(page)], [[], []]);
	},
);

test.serial(
	'a switch that blocks multicast slows no cable, and an address is then held twice (long)',
	async t => {
		const page = await open(t, shippedText('gallery/two-firewalls'), {isPaused: false});
		const holders = page.getByRole('img', {name: /^address gateway/});
		await holders.waitFor();
		await breakPart(page, /^switch switch1/, 'Blocks multicast');
		await says(page, 'Split brain', 'held twice');
		t.is(await holders.count(), 2);
		t.is(await page.locator('.picture .worse').count(), 0);
		await page.locator('.story li').getByText('Multicast is used by keepalived').waitFor();
		await button(page, 'Blocks multicast').click();
		await page.getByText(/^gateway was held twice for/).waitFor();
		await says(page, 'Split brain', /^none$/);
	},
);

test.serial(
	'the example of a split brain draws the guest and the address on both sides (long)',
	async t => {
		const {page, incidents} = await arrive(t, browser, {...site, viewport: PHONE, bypassCSP: true});
		await button(page, 'See a split brain').click();
		for (const node of ['db1', 'db2']) {
			await page.getByLabel(`guest database: runs on ${node}, running twice`).waitFor();
			await page.getByLabel(`address vip: held by ${node}, and by another`).waitFor();
		}
		await says(page, 'Split brain', 'guests run twice');
		await page.getByRole('button', {name: /^database runs twice/}).waitFor();
		t.is(await page.locator('.story li').getByText('is reset').count(), 0);
		await button(page, 'Pause').click();
		t.deepEqual([await flaws(page), await violations(page), incidents], [[], [], []]);
	},
);

test.serial(
	'a fault at 0:00 shows and can be undone, and the export has only what was seen (long)',
	async t => {
		const page = await open(t, THREE);
		await breakPart(page, /^node node1/, 'No power');
		await page.locator('.story li').getByText('node1 is off').waitFor();
		await button(page, 'No power').click();
		await button(page, 'node node1: quorate, 3 of 3 members').waitFor();
		await breakPart(page, /^cable node3-switch1/, 'Cut');
		await button(page, 'Cut').click();
		await slide(page, 3);
		await says(page, 'Round trip', /^10\.4 ms/);
		await button(page, 'Resume').click();
		await page
			.getByLabel('Time since the beginning')
			.getByText(/^0:[1-5]|^[1-9]/)
			.waitFor();
		t.is(await page.locator('.story li').count(), 1);
		await button(page, 'Share').click();
		const scenario = await downloaded(page, 'What was broken, as a chaos test');
		const {steps} = parse(scenario) as {steps: object[]};
		t.like(steps, [{fault: 'impairment', extraDelay: '5ms', at: '0ms'}, {wait: 'settled'}]);
		t.is(steps.length, 2);
		t.is((await prove(THREE, {scenario})).result.outcome, 'failed', 'it misses the limit');
		const lenient = scenario.replace('roundTripMax: 2ms', 'roundTripMax: 12ms');
		t.is((await prove(THREE, {scenario: lenient})).result.outcome, 'passed');
	},
);

test.serial('a clean shutdown after an undone loss of power is clean (long)', async t => {
	const page = await open(t, THREE);
	await breakPart(page, /^node node1/, 'No power');
	await button(page, 'No power').click();
	await button(page, 'Shut down cleanly').click();
	await button(page, 'Resume').click();
	await button(page, 'node node1: shut down').waitFor();
	await button(page, 'node node2: quorate, 2 of 3 members').waitFor();
	t.is(
		await page
			.getByRole('button', {name: /^(node1 is off|corosync stalls 0:00 to 0:0[3-9])/})
			.count(),
		0,
	);
});

test.serial('a click on a lane goes back, and a link and a reload open there (long)', async t => {
	const step = {fault: 'cable-cut', target: 'cable:node3-switch1', id: 'b1'};
	const page = await open(t, THREE, {clicks: [{atMs: 5000, step}], atMs: 300_000});
	await page
		.getByRole('button', {name: /^node3 is reset/})
		.locator('rect')
		.click();
	const isAtReset = async (shown: Page): Promise<string> => {
		await button(shown, /^node node3: restarting/).waitFor();
		await says(shown, 'Guests', 'files and shop are down');
		await button(shown, /^Resume/).waitFor();
		return shown.getByLabel('Time since the beginning').innerText();
	};
	const time = await isAtReset(page);
	t.regex(time, /^1:[34]\d$/);
	const friend = await arrive(t, browser, {address: await linkOf(page)});
	t.is(await isAtReset(friend.page), time);
	await friend.page.reload();
	t.is(await isAtReset(friend.page), time);
	t.deepEqual(await inForce(friend.page), ['node3-switch1 is cut']);
});

test.serial(
	'under packet loss, every harm that ends has its end, and no cold start is invented (long)',
	async t => {
		const step = {fault: 'impairment', target: 'cable:node3-switch1', loss: '60%', id: 'b1'};
		const clicks = [
			{atMs: 0, step},
			{atMs: 50_000, step: {heal: 'b1'}},
		];
		const page = await open(t, THREE, {clicks, atMs: 600_000});
		await page.locator('.story li.repair').waitFor();
		const [begun, ended] = await Promise.all(
			['begin', 'end'].map(kind => page.locator(`.story li.${kind}`).allInnerTexts()),
		);
		t.true(begun?.some(text => text.includes('no quorum')));
		t.true(ended?.some(text => text.includes('had no quorum')));
		t.regex((await page.locator('.story li').first().getAttribute('class')) ?? '', /end|repair/);
		t.is(await page.getByText('cold start').count(), 0);
		t.is(await page.locator('.situation .harm').count(), 0);
	},
);

test.serial(
	'a room is cut off with one click, and only its users lose the guests (long)',
	async t => {
		const page = await open(t, shippedText('gallery/stretched-ceph'));
		await button(page, 'room1 is cut off').click();
		await page.getByLabel('Speed').selectOption('100 times faster');
		await button(page, 'Resume').click();
		await says(page, 'Guests', 'all 24 guests are unreachable from the other side');
		t.regex(await line(page, 'Quorum').innerText(), /holds on node3/);
	},
);
