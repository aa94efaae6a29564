/** Every "Accept this risk" that the examples offer accepts its risk. */
import test from 'ava';
import {readdirSync} from 'node:fs';
import type {Browser, Page} from 'playwright-core';
import {startBrowser} from '../_support/browser.ts';
import {shippedText} from '../_support/networks.ts';
import {type Site, startSite, visit} from '../_support/site.ts';
import {button, chooseFiles, designOf, showTab} from './_page.ts';

let browser: Browser;
let site: Site;

test.before(async () => {
	[browser, site] = await Promise.all([startBrowser(), startSite()]);
});

test.after.always(async () => {
	await Promise.all([browser.close(), site.close()]);
});

/** Its profile tolerates the round trip, so the miss of 2 ms is accepted by a limit, and not by a reason. */
const TOLERATED = `schemaVersion: 2
name: two-halls
title: Two halls
servers:
  n1..3: {interfaces: {eth0: {address: 10.0.0.$n/24}}}
switches: {lan: {}}
cables:
  n1..2-lan: {ends: [n$n.eth0, lan]}
  far: {ends: [n3.eth0, lan], oneWayDelay: 1.5ms}
stack: {preset: proxmox-ve-9, corosync: {links: [{over: eth0}]}}
requirements: {purpose: home, profile: pve-current}
`;

/** Accepts one risk after the other, each time in a tested design, and returns the titles of those that were offered. */
async function acceptAll(page: Page, design: string): Promise<readonly string[]> {
	const verdict = page.getByRole('region', {name: 'Verdict'});
	const offer = page.getByRole('button', {name: 'Accept this risk'});
	const row = page.getByRole('listitem').filter({has: offer}).first();
	await chooseFiles(page, {name: 'own.yaml', mimeType: 'text/yaml', buffer: Buffer.from(design)});
	await page
		.getByText(/^title: (.+)/m.exec(design)?.[1] ?? '')
		.first()
		.waitFor();
	await verdict.getByText(/^Simulated/).waitFor();
	await showTab(page, 'Findings');
	const titles: string[] = [];
	// A button that accepts nothing is offered again.
	while ((await offer.count()) > 0 && new Set(titles).size === titles.length) {
		titles.push(await row.getByRole('heading').innerText());
		const needsReason = (await row.getByText('To accept it').count()) === 0;
		await offer.first().click();
		if (needsReason) {
			await page.getByLabel('Why can you live with it?').fill('We can live with it.');
			await button(page, 'Accept').click();
		}
		await verdict.getByText(/^Forecast/).waitFor();
		await button(page, 'Test').click();
		await verdict.getByText(/^Simulated/).waitFor();
	}
	return titles.map(title => title.replace(/ (forecast|simulated)\b.*/i, ''));
}

test.serial('every risk of the examples can be accepted (long)', async t => {
	const accepted: string[] = [];
	for (const file of readdirSync('topology/gallery').filter(name => name.endsWith('.yaml'))) {
		t.timeout(300_000);
		const {page, incidents} = await visit(t, browser, {...site, bypassCSP: true});
		const titles = await acceptAll(page, shippedText(`gallery/${file.replace('.yaml', '')}`));
		t.deepEqual(titles, [...new Set(titles)], file);
		t.deepEqual(incidents, [], file);
		accepted.push(...titles);
		await page.close();
	}
	t.log(accepted);
	t.true(accepted.length >= 10);
});

test.serial('a tolerated miss of 2 ms is accepted by its limit (long)', async t => {
	t.timeout(300_000);
	const {page, incidents} = await visit(t, browser, {...site, bypassCSP: true});
	const titles = await acceptAll(page, TOLERATED);
	t.is(titles.filter(title => title.includes('not below 2 ms')).length, 1);
	t.deepEqual(incidents, []);
});

test.serial(
	'the button that chooses a profile says so, and the risk is then accepted once (long)',
	async t => {
		t.timeout(300_000);
		const {page, incidents} = await visit(t, browser, {...site, bypassCSP: true});
		const far = TOLERATED.replace('1.5ms', '4ms').replace(', profile: pve-current', '');
		await chooseFiles(page, {name: 'own.yaml', mimeType: 'text/yaml', buffer: Buffer.from(far)});
		await page.getByRole('heading', {name: 'Two halls'}).waitFor();
		await showTab(page, 'Findings');
		const choose = button(page, 'Use the limits of pve-current');
		await choose.click();
		await choose.waitFor({state: 'detached'});
		const chosen = await designOf(page);
		t.regex(chosen, /profile: pve-current/);
		const titles = await acceptAll(page, chosen);
		t.deepEqual(titles, [...new Set(titles)]);
		t.deepEqual(incidents, []);
	},
);
