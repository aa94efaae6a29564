/** The ways in which a visitor could lose work, each tried in Chromium. */
import {readFileSync} from 'node:fs';
import {inflateRawSync} from 'node:zlib';
import test from 'ava';
import type {Browser, Locator, Page} from 'playwright-core';
import {specOf} from '../../src/model/design/load-design.ts';
import {PAUSE_MS_MAX} from '../../src/studio/play/pauses.ts';
import {startBrowser} from '../_support/browser.ts';
import {arrive, type Site, startSite, visit} from '../_support/site.ts';
import {button, chooseFiles, designOf, downloaded, enter, fragmentOf, showTab} from './_page.ts';

const START = readFileSync('src/studio/designs/three-servers.yaml', 'utf8');

let browser: Browser;
let site: Site;

test.before(async () => {
	[browser, site] = await Promise.all([startBrowser(), startSite()]);
});

test.after.always(async () => {
	await Promise.all([browser.close(), site.close()]);
});

const titled = (title: string): string => START.replace(/^title: .*/m, `title: ${title}`);

const openText = (page: Page, text: string): Promise<void> =>
	chooseFiles(page, {name: 'own.yaml', mimeType: 'text/yaml', buffer: Buffer.from(text)});

const showsTitle = (page: Page, name: string): Promise<void> =>
	page.getByRole('heading', {level: 1, name, exact: true}).waitFor();

const saysSaved = (page: Page, text: string | RegExp = 'Saved in this browser'): Promise<void> =>
	page.locator('.saved').filter({hasText: text}).waitFor();

const editor = (page: Page): Locator => page.getByLabel('The design, in YAML');

const mistake = (page: Page): Locator => page.getByText(/^Line \d+: /).first();

async function retitle(page: Page, title: string): Promise<void> {
	await button(page, 'Build').click();
	await enter(page, 'Title', title);
	await showsTitle(page, title);
}

/** The first words of the titles that Open lists. */
async function listedTitles(page: Page): Promise<readonly string[]> {
	await button(page, 'Open').click();
	const entries = page.getByRole('region', {name: 'Saved in this browser'}).getByRole('listitem');
	await entries.first().waitFor();
	const titles = (await entries.allInnerTexts()).map(text => text.split(/\s/)[0] ?? '');
	await button(page, 'Close').click();
	return titles;
}

const linkTo = (shared: object): string => site.address + fragmentOf(shared);

test.serial(
	'a file with a mistake is a design of its own, and leaves the open one alone (long)',
	async t => {
		const {page, incidents} = await visit(t, browser, site);
		await retitle(page, 'First');
		await openText(page, `${titled('Second')}x`);
		await mistake(page).waitFor();
		// The next one does not take its place either.
		await openText(page, `${titled('Third')}x`);
		await showsTitle(page, 'Third');
		await page.reload();
		await mistake(page).waitFor();
		await editor(page).press('Control+End');
		await editor(page).press('Backspace');
		await button(page, /^node node1/).waitFor();
		t.true(await button(page, 'Undo').isDisabled());
		t.deepEqual(await listedTitles(page), ['Third', 'Second', 'First']);

		await button(page, 'Open').click();
		await button(page, /^Second/).click();
		await mistake(page).waitFor();
		await button(page, 'Share').click();
		t.is(await downloaded(page, 'Download it as typed'), `${titled('Second')}x`);
		t.deepEqual(incidents, []);
	},
);

test.serial(
	'YAML with a mistake comes back after Undo, and after it was discarded (long)',
	async t => {
		const {page, incidents} = await visit(t, browser, site);
		await retitle(page, 'Mine');
		await showTab(page, 'YAML');
		await editor(page).press('Control+End');
		await page.keyboard.insertText('# A long thought.\ntraffic: 5');
		await mistake(page).waitFor();
		await showTab(page, 'Properties');
		await button(page, 'Undo').click();
		await button(page, 'Undo').click();
		await showsTitle(page, 'Three nodes and one switch');
		await page.reload();
		await button(page, 'Redo').dblclick();
		await mistake(page).waitFor();

		await button(page, 'Discard what was typed').click();
		await mistake(page).waitFor({state: 'detached'});
		await button(page, 'Undo').click();
		await mistake(page).waitFor();

		// An edit ends Redo, but not the draft.
		await button(page, 'Undo').click();
		await button(page, 'Add switch').click();
		await button(page, /^switch switch2/).waitFor();
		await button(page, 'Undo').dblclick();
		await mistake(page).waitFor();
		await button(page, 'Share').click();
		t.is(
			await downloaded(page, 'Download it as typed'),
			`${titled('Mine')}# A long thought.\ntraffic: 5`,
		);
		t.deepEqual(incidents, []);
	},
);

const FILL_STORAGE = `for (let size = 2 ** 22, count = 0; size >= 1; count += 1) {
	try {
		localStorage.setItem('filler' + count, 'x'.repeat(size));
	} catch {
		size >>= 1;
	}
}`;

test.serial('“Saved in this browser” is shown only while it is true (long)', async t => {
	const {page, incidents} = await visit(t, browser, site);
	await retitle(page, 'Mine');
	await saysSaved(page);
	await page.getByLabel('Title').fill('Typed');
	await saysSaved(page, 'Editing');
	await page.reload();
	await showsTitle(page, 'Typed');
	await saysSaved(page);

	const other = await page.context().newPage();
	await other.goto(linkTo({design: START, clicks: [], atMs: 0}));
	await button(other, 'Open').click();
	await button(other, 'Delete').click();
	await button(other, 'Really delete').click();
	await saysSaved(page, 'deleted in another tab');
	await page.reload();
	await button(page, 'Save again').click();
	await saysSaved(page);
	await other.close();

	// An undo history gives way to new work.
	await page.evaluate(FILL_STORAGE);
	await openText(page, titled('Second'));
	await showsTitle(page, 'Second');
	await saysSaved(page);

	await page.evaluate(FILL_STORAGE);
	await openText(page, `${titled('Refused')}#${'.'.repeat(10_000)}\n`);
	await saysSaved(page, 'full');
	await page.reload();
	await showsTitle(page, 'Refused');
	await saysSaved(page, 'full');
	await button(page, 'Open').click();
	await button(page, /^Typed/).click();
	await showsTitle(page, 'Typed');
	t.deepEqual(await listedTitles(page), ['Refused', 'Second', 'Typed']);
	t.deepEqual(incidents, []);
});

test.serial(
	'a double click is one click, and no shortcut works behind a dialog (long)',
	async t => {
		const {page, incidents} = await visit(t, browser, site);
		const twice = {delay: 50};
		await button(page, /Not ready/).click();
		await button(page, 'Repair').dblclick(twice);
		await button(page, /No (fatal )?flaw/).waitFor();
		t.is(await page.getByRole('alert').count(), 0);

		await button(page, 'Compare').click();
		await page.getByRole('dialog').waitFor();
		await page.keyboard.press('Control+z');
		await button(page, 'Close').click();
		await Promise.all([page.waitForEvent('download'), button(page, 'Report').dblclick(twice)]);
		t.true(await button(page, 'Redo').isDisabled());

		await button(page, 'New cluster').click();
		await button(page, 'Create').waitFor();
		// Enter, pressed twice, is no double click.
		await page.evaluate(
			`for (const _ of [1, 2]) document.querySelector('dialog form').requestSubmit()`,
		);
		await showsTitle(page, '3 nodes in one room');
		await saysSaved(page);
		await button(page, 'Open').click();
		await button(page, 'Delete').dblclick(twice);
		await button(page, 'Really delete').waitFor();
		await button(page, 'Close').click();
		t.is((await listedTitles(page)).length, 2);
		t.deepEqual(incidents, []);
	},
);

test.serial('an edit keeps what it takes out of the design, and says so (long)', async t => {
	const {page, incidents} = await visit(t, browser, site);
	const message = page.locator('.message');
	const own = titled('Tuned')
		.replace(/osds: .*/, 'osds: {node1: 6, node2: 6, node3: 6}\n    size: 2')
		.replace('switch1: {}', 'switch1: {}\n  office: {}')
		.replace('cables:', 'cables:\n  trunk: {ends: [switch1, office]}')
		.replaceAll('highlyAvailable: true', 'users: [office]');
	await openText(page, own);
	await showsTitle(page, 'Tuned');
	await button(page, 'Build').click();
	await page.getByLabel('Guests’ disks').selectOption('local');
	await message.getByText('stack.ceph').waitFor();
	await page.getByLabel('Guests’ disks').selectOption('ceph');
	await message.getByText('Brought back').waitFor();
	t.deepEqual(specOf(await designOf(page)), specOf(own));

	await button(page, /^switch office/).click();
	await button(page, 'Remove office').click();
	await message.getByText('users', {exact: true}).waitFor();
	t.is(specOf(await designOf(page)).services?.['web']?.users, undefined);

	await openText(page, readFileSync('test/fixtures/rented-apart.yaml', 'utf8'));
	await button(page, /^node n3/).waitFor();
	await showTab(page, 'Findings');
	const finding = page.getByRole('listitem').filter({hasText: /Rent n3.*The ping between/});
	await finding.getByRole('button', {name: 'Repair'}).first().click();
	await message.getByText('1 ping').waitFor();
	t.regex(await designOf(page), /^#> .*between: \[n1, n3].*mean: 3ms/m);
	t.deepEqual(incidents, []);
});

test.serial('a link holds every click, however late, and Events has every line (long)', async t => {
	const cut = (id: string) => ({fault: 'cable-cut', target: 'cable:node3-switch1', id});
	const early = Array.from({length: 160}, (_, index) => [
		{atMs: 1000 + index * 200, step: cut(`b${index}`)},
		{atMs: 1100 + index * 200, step: {heal: `b${index}`}},
	]).flat();
	const clicks = [...early, {atMs: PAUSE_MS_MAX + 10_000, step: cut('last')}];
	const address = linkTo({design: START, clicks, atMs: PAUSE_MS_MAX + 11_000});
	const {page, incidents} = await arrive(t, browser, {address});
	await button(page, 'cable node3-switch1: cut').waitFor();
	await button(page, /^Show \d+ earlier events/).click();
	t.is(await page.locator('.story li.fault').count(), 161);

	await button(page, 'Share').click();
	await page.getByRole('button', {name: 'Copy link', disabled: false}).waitFor();
	const [, packed = ''] = (await page.getByLabel('Link').inputValue()).split('#cluster=');
	const shared = JSON.parse(String(inflateRawSync(Buffer.from(packed, 'base64url')))) as {
		clicks: typeof clicks;
	};
	t.deepEqual(
		shared.clicks.map(({step}) => step),
		clicks.map(({step}) => step),
	);
	t.deepEqual(incidents, []);
});

test.serial(
	'a form that is closed before it was sent opens with what was entered (long)',
	async t => {
		const {page, incidents} = await visit(t, browser, site);
		await button(page, 'New cluster').click();
		await page.getByLabel('Nodes', {exact: true}).fill('7');
		await page.locator('input[value="sites"]').check();
		await page.getByLabel('Where is the second site?').fill('Oslo');
		await page.keyboard.press('Escape');
		await showTab(page, 'Findings');
		await button(page, 'Paste a ping').click();
		await page.getByRole('dialog').getByRole('textbox').fill('64 bytes\nfrom');
		await page.keyboard.press('Escape');
		await button(page, 'Accept this risk').click();
		await page.getByLabel('Why can you live with it?').fill('We have a');

		await page.reload();
		await showTab(page, 'Findings');
		t.is(await page.getByLabel('Why can you live with it?').inputValue(), 'We have a');
		await button(page, 'Paste a ping').click();
		t.is(await page.getByRole('dialog').getByRole('textbox').inputValue(), '64 bytes\nfrom');
		await button(page, 'Close').click();
		await button(page, 'New cluster').click();
		t.is(await page.getByLabel('Where is the second site?').inputValue(), 'Oslo');
		t.is(await page.getByLabel('Nodes', {exact: true}).inputValue(), '7');
		t.deepEqual(incidents, []);
	},
);

test.serial('a design that 0.13.0 has saved opens with its history and its draft', async t => {
	const {page, incidents} = await visit(t, browser, site);
	const texts = [START, titled('Old')];
	const work = {
		id: '1',
		title: 'Old',
		texts,
		at: 1,
		draft: `${titled('Old')}x`,
		file: null,
		savedAtMs: 1,
	};
	await page.evaluate(
		`localStorage.setItem('ringproof.design.1', ${JSON.stringify(JSON.stringify(work))})`,
	);
	await button(page, 'Open').click();
	await button(page, /^Old/).click();
	await mistake(page).waitFor();
	await button(page, 'Undo').dblclick();
	await showsTitle(page, 'Three nodes and one switch');
	t.deepEqual(incidents, []);
});
