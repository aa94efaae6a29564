/** The studio as a visitor has it before them: in Chromium, by mouse and keyboard, on a phone, in the dark. */
import {readFileSync} from 'node:fs';
import {readFile} from 'node:fs/promises';
import {deflateRawSync} from 'node:zlib';
import test from 'ava';
import type {Browser, Page} from 'playwright-core';
import {specOf} from '../../src/model/design/load-design.ts';
import {startStudio} from '../../src/studio/server/server.ts';
import {COLOUR_RULES, startBrowser, violations} from '../_support/browser.ts';
import {arrive, type Site, startSite, visit} from '../_support/site.ts';
import {lanOf} from './_lan.ts';
import {
	breakPart,
	button,
	chooseFiles,
	designOf,
	enter,
	flaws,
	showTab,
	watchFor,
} from './_page.ts';

let browser: Browser;
let site: Site;

test.before(async () => {
	[browser, site] = await Promise.all([startBrowser(), startSite()]);
});

test.after.always(async () => {
	await Promise.all([browser.close(), site.close()]);
});

const press = (page: Page, name: string | RegExp): Promise<void> =>
	page.getByRole('button', {name}).first().press('Enter');

const sees = (page: Page, name: string | RegExp): Promise<void> =>
	page.getByRole('button', {name}).first().waitFor();

const reads = (page: Page, text: string | RegExp): Promise<void> =>
	page.getByText(text).first().waitFor();

const centre = async (page: Page, name: string): Promise<{x: number; y: number; right: number}> => {
	const box = await page.getByRole('button', {name}).first().boundingBox();
	const {x = 0, y = 0, width = 0, height = 0} = box ?? {};
	return {x: x + width / 2, y: y + height / 2, right: x + width};
};

test.serial(
	'the start page has three ways in, and each opens a picture that fits a phone (long)',
	async t => {
		const viewport = {width: 390, height: 800};
		const {page, incidents} = await arrive(t, browser, {...site, viewport, bypassCSP: true});
		await reads(page, /^Ringproof simulates/);
		t.deepEqual([await flaws(page), await violations(page)], [[], []]);
		for (const [name, device] of [
			['Leaving VMware', / fw1:/],
			['A home lab', / pi:/],
			['Watch a real outage', /^node node3:/],
		] as const) {
			const choices = page.getByRole('region', {name}).getByRole('button');
			await choices.nth(2).waitFor();
			t.true(await page.getByRole('region', {name}).getByRole('img').isVisible());
			await choices.first().click();
			await sees(page, device);
			await page.waitForFunction(`document.querySelector('.picture').scrollWidth <= innerWidth`);
			await button(page, 'Ringproof').click();
		}
		await button(page, 'Back to your design').click();
		await page.getByRole('link', {name: 'Source'}).waitFor();
		t.deepEqual(incidents, []);
	},
);

test.serial('a design with a mistake goes from the start page to the editor (long)', async t => {
	const {page, incidents} = await arrive(t, browser, site);
	await press(page, 'Open a file');
	const text = `${readFileSync('topology/gallery/old-pcs.yaml', 'utf8')}traffic: 5\n`;
	await page
		.getByLabel('Choose files')
		.setInputFiles({name: 'own.yaml', mimeType: 'text/yaml', buffer: Buffer.from(text)});
	await reads(page, /^Line \d+: .*traffic/);
	t.regex(await page.getByLabel('The design, in YAML').innerText(), /old-pcs/);
	t.deepEqual(incidents, []);
});

test.serial(
	'three findings with one repair make one step, and each can be accepted (long)',
	async t => {
		const {page, incidents} = await visit(t, browser, {...site, bypassCSP: true});
		const flat = readFileSync('topology/gallery/drbd-pair.yaml', 'utf8').replaceAll(
			/, vlans: .*?\}/g,
			'',
		);
		await chooseFiles(page, {name: 'flat.yaml', mimeType: 'text/yaml', buffer: Buffer.from(flat)});
		await showTab(page, 'Findings');
		const steps = page.getByRole('region', {name: 'Next steps'}).getByRole('listitem');
		await steps.filter({hasText: 'VLAN 11'}).waitFor();
		const counts = [steps, page.getByRole('button', {name: 'Accept this risk'})].map(found =>
			found.count(),
		);
		t.deepEqual(await Promise.all(counts), [1, 3]);
		t.deepEqual(await violations(page), []);
		await page.getByRole('button', {name: 'Repair', exact: true}).first().click();
		await sees(page, /No flaw found/);
		t.deepEqual(incidents, []);
	},
);

test.serial(
	'a visitor cuts a cable, sees who is reset and where the guests go, and does it differently (long)',
	async t => {
		const {page, incidents} = await visit(t, browser, site);
		await sees(page, 'node node3: quorate, 3 of 3 members');
		const sawCountdown = await watchFor(page, /its watchdog resets it in \d+ s/);
		const sawReset = await watchFor(page, /node node3: restarting after a reset by its watchdog/);
		await press(page, 'cable node3-switch1');
		await button(page, 'Cut').waitFor();
		const nextFrame = await page.evaluate(`new Promise(resolve => {
			const cable = document.querySelector('[aria-label="cable node3-switch1: works"]');
			document.querySelector('.ways button').click();
			requestAnimationFrame(() => resolve(cable.getAttribute('aria-label')));
		})`);
		t.is(nextFrame, 'cable node3-switch1: cut', 'the next frame shows what was clicked');
		await sees(page, 'node node1: quorate, 2 of 3 members');
		await sees(page, 'node node3: no quorum, 1 of 3 members');
		await sawCountdown();
		await page.getByLabel('Speed').selectOption('100 times faster');
		await sawReset();
		await page.getByLabel(/^guest shop: runs on node[12]$/).waitFor();

		await page.getByLabel('Look back').press('Home');
		await sees(page, 'node node3: quorate, 3 of 3 members');
		await breakPart(page, /^switch switch1/, 'No power');
		await press(page, 'Resume');
		await sees(page, 'node node1: no quorum, 1 of 3 members');
		t.is(await page.getByText('node3-switch1 is cut').count(), 0, 'the cut never happened');
		t.deepEqual(incidents, []);
	},
);

test.serial(
	'a visitor draws a second network, takes some of it back, and a friend opens the link (long)',
	async t => {
		const {page, incidents} = await visit(t, browser, site);
		await press(page, 'Build');
		await press(page, 'Add switch');
		await sees(page, 'switch switch2');
		const [from, to] = [await centre(page, 'node node1:'), await centre(page, 'switch switch2:')];
		await page.mouse.move(from.right - 1, from.y);
		await page.mouse.down();
		await page.mouse.move(to.x, to.y, {steps: 3});
		await page.mouse.up();
		await press(page, 'A new network');
		await press(page, 'cable node1-switch2');
		await enter(page, 'One-way delay, ms', '40');
		await reads(page, '40 ms one way');
		await page.getByRole('combobox', {name: 'To'}).selectOption('node2');
		await sees(page, 'cable node1-node2');
		await page.keyboard.press('Control+z');
		await sees(page, 'cable node1-switch2');

		await showTab(page, 'YAML');
		const editor = page.getByLabel('The design, in YAML');
		await editor.press('Control+End');
		await page.keyboard.type('traffic: 5');
		await reads(page, /^Line \d+: .*traffic/);
		await page.reload();
		await reads(page, /^Line \d+: .*traffic/);
		t.deepEqual(await flaws(page), []);
		await editor.press('Control+End');
		await editor.press('Shift+Home');
		await editor.press('Backspace');
		await page.locator('.problems').waitFor({state: 'detached'});
		t.regex(await designOf(page), /^# The studio’s first example/, 'comments stay');

		await button(page, 'Break').click();
		await sees(page, 'node node3: quorate');
		await press(page, 'cable node3-switch1');
		await button(page, 'Cut').waitFor();
		// Nothing has answered the first click when the second comes.
		await page.evaluate(`
			document.querySelector('.ways button').click();
			[...document.querySelectorAll('nav button')].at(-1).click();
		`);
		await button(page, 'Copy link').click();
		const friend = await visit(t, browser, {address: await page.getByLabel('Link').inputValue()});
		await sees(friend.page, 'cable node3-switch1: cut');
		await sees(friend.page, 'switch switch2: running');
		t.deepEqual([...incidents, ...friend.incidents], []);
	},
);

test.serial('a link copied from `ringproof studio` lacks its secret, and opens (long)', async t => {
	const studio = await startStudio({
		readPage: async name => Buffer.from(await (await fetch(site.address + name)).arrayBuffer()),
		readDesign: () => readFile('topology/gallery/two-nodes-and-a-pi.yaml', 'utf8'),
		port: 0,
		startLab: () => Promise.reject(new Error('No lab here')),
	});
	t.teardown(studio.close);
	const permissions = ['clipboard-read', 'clipboard-write'];
	const {page} = await visit(t, browser, {address: studio.address, permissions});
	await button(page, 'Share').click();
	await button(page, 'Copy link').click();
	await reads(page, 'Copied');
	const link = await page.evaluate<string>('navigator.clipboard.readText()');
	t.false(link.includes(new URL(studio.address).pathname.replaceAll('/', '')));
	const friend = await visit(t, browser, {address: link});
	await sees(friend.page, 'server pi');
	t.is(await button(friend.page, 'Run it on real daemons').count(), 0);
});

test.serial(
	'an edit that is made before the last one is answered applies to its result (long)',
	async t => {
		const {page, incidents} = await visit(t, browser, site);
		await button(page, 'Build').click();
		await showTab(page, 'Guests');
		await page.getByLabel('Number').waitFor();
		await page.evaluate(`for (const [title, text] of [['Number', '2'], ['Memory', '6']]) {
		const {control} = [...document.querySelectorAll('label')].find(label => label.textContent === title);
		control.value = text;
		control.dispatchEvent(new Event('change'));
	}`);
		await page.getByRole('button', {name: 'Undo', disabled: false}).waitFor();
		const {services = {}} = specOf(await designOf(page));
		t.deepEqual(
			Object.values(services).map(({memory}) => memory),
			['6GiB', '6GiB'],
		);
		t.deepEqual(incidents, []);
	},
);

test.serial(
	'a second tab opens the saved design, and neither overwrites the other (long)',
	async t => {
		const {page, incidents} = await visit(t, browser, site);
		const retitle = async (tab: Page, title: string): Promise<void> => {
			await button(tab, 'Build').click();
			await enter(tab, 'Title', title);
			await tab.getByRole('heading', {name: title}).waitFor();
		};
		await retitle(page, 'Begun');
		const other = await page.context().newPage();
		await other.goto(site.address);
		await other.getByRole('heading', {name: 'Begun'}).waitFor();
		await retitle(other, 'Plan B');
		await retitle(page, 'Plan A');
		await button(page, 'Open').click();
		const saved = page.getByRole('region', {name: 'Saved in this browser'}).getByRole('listitem');
		await saved.first().waitFor();
		t.deepEqual(
			(await saved.allInnerTexts()).map(text => text.slice(0, 6)),
			['Plan A', 'Plan B'],
		);
		t.deepEqual(incidents, []);
	},
);

test.serial(
	'on a phone nothing is clipped, and axe finds nothing, neither in light nor in dark (long)',
	async t => {
		const viewport = {width: 390, height: 800};
		const {page} = await visit(t, browser, {...site, viewport, bypassCSP: true});
		await breakPart(page, /^cable node3-switch1/, 'Cut');
		await sees(page, 'node node3: no quorum, 1 of 3 members');
		await press(page, 'Pause');
		t.deepEqual(await violations(page), []);
		t.is(await page.evaluate('document.documentElement.scrollWidth'), viewport.width);
		t.true((await centre(page, 'node node3')).right <= viewport.width);
		await page.emulateMedia({colorScheme: 'dark'});
		t.deepEqual(await violations(page, COLOUR_RULES), []);
		await press(page, 'Build');
		for (const name of ['Properties', 'Guests', 'Findings']) {
			await showTab(page, name);
			t.deepEqual([...(await violations(page)), ...(await flaws(page))], [], name);
		}
		await page.getByRole('table').scrollIntoViewIfNeeded();
		t.is((await page.getByRole('region', {name: 'Verdict'}).boundingBox())?.y, 0, 'in view');
		for (const name of ['New cluster', 'Open', 'Compare', 'Share']) {
			await button(page, name).click();
			await page.getByRole('dialog').waitFor();
			t.deepEqual(await flaws(page), [], name);
			await button(page, 'Close').click();
		}
	},
);

test.serial(
	'on a phone an example opens tested, and a tap brings its findings into view (long)',
	async t => {
		const viewport = {width: 390, height: 800};
		const {page, incidents} = await arrive(t, browser, {...site, viewport});
		await press(page, 'Use three mini PCs');
		await sees(page, /^Simulated, \d+ of 100 Ready/);
		const answers = page.getByRole('region', {name: 'Answers'}).getByRole('button');
		t.is(await answers.filter({visible: true}).count(), 4);
		t.is(await page.getByRole('tab', {selected: true}).innerText(), 'Events');
		await showTab(page, 'Findings');
		const box = await page.getByRole('tabpanel').boundingBox();
		t.true(box !== null && box.y > 0 && box.y < viewport.height / 2);

		await button(page, 'Build').click();
		await button(page, 'Add node').click();
		await sees(page, /^Forecast, not tested yet/);
		await button(page, 'Test').click();
		await sees(page, /^Simulated/);
		t.deepEqual(incidents, []);
	},
);

test.serial('a simulator that does not load is reported (long)', async t => {
	const {page} = await visit(t, browser, site);
	await page.context().route('**/worker.js', route => route.abort());
	await page.reload();
	t.regex(await page.getByRole('alert').innerText(), /did not load/);
});

test.serial(
	'thirty-two servers cost a frame less than ten times what three cost (long)',
	async t => {
		const {page, incidents} = await visit(t, browser, site);
		const session = await page.context().newCDPSession(page);
		await session.send('Performance.enable', {timeDomain: 'threadTicks'});
		const busyS = async (): Promise<number> => {
			const {metrics} = await session.send('Performance.getMetrics');
			const worked = ['ScriptDuration', 'LayoutDuration', 'RecalcStyleDuration'];
			return metrics.reduce((sum, {name, value}) => sum + (worked.includes(name) ? value : 0), 0);
		};
		/** Of the main thread, a frame that was drawn. */
		const costOfFrame = async (): Promise<number> => {
			const before = await busyS();
			const frames = await page.evaluate<number>(`new Promise(resolve => {
			let frames = 0;
			const until = performance.now() + 1500;
			requestAnimationFrame(function next() {
				frames += 1;
				performance.now() < until ? requestAnimationFrame(next) : resolve(frames);
			});
		})`);
			return ((await busyS()) - before) / frames;
		};
		await breakPart(page, /^cable node3-switch1/, 'Cut');
		const ofThree = await costOfFrame();
		await chooseFiles(page, {
			name: 'lan.yaml',
			mimeType: 'text/yaml',
			buffer: Buffer.from(lanOf(32)),
		});
		await sees(page, 'node n32: quorate');
		await breakPart(page, 'cable n32-sw: works', 'Cut');
		const ofMany = await costOfFrame();
		t.log(
			`main thread a frame: ${(ofThree * 1000).toFixed(2)} ms and ${(ofMany * 1000).toFixed(2)} ms`,
		);
		t.true(ofMany < ofThree * 10);
		t.deepEqual(incidents, []);
	},
);

test.serial(
	'what a stranger wrote into a link is text, or refused with a sentence (long)',
	async t => {
		const design = readFileSync('src/studio/designs/three-servers.yaml', 'utf8').replace(
			'Three nodes and one switch',
			'"<img src=x onerror=alert(1)>"',
		);
		const step = {fault: 'cable-cut', target: 'cable:<script>', id: 'b1'};
		const shared = JSON.stringify({design, clicks: [{atMs: 5, step}], atMs: 10});
		const text = deflateRawSync(shared).toString('base64url');
		const {page, incidents} = await visit(t, browser, {address: `${site.address}#cluster=${text}`});
		await reads(page, /has no cable "<script>"/);
		t.is(await page.locator('img').count(), 0);
		const broken = await arrive(t, browser, {address: `${site.address}#cluster=AAAA`});
		await reads(broken.page, /^This link is damaged/);
		t.deepEqual([...incidents, ...broken.incidents], []);
	},
);

test.serial(
	'a visitor plays what befell others, then has their own cluster broken and improved (long)',
	async t => {
		const {page, incidents} = await visit(t, browser, site);
		await press(page, 'Open');
		await press(page, /^One of two nodes reboots/);
		await sees(page, 'node pve1: no quorum, 1 of 2 members');
		await page.getByRole('link', {name: 'Source'}).waitFor();

		const reports = ['elm', 'oak'].map(name => `test/fixtures/reports/office/${name}.txt`);
		await chooseFiles(page, reports);
		await reads(page, /^This is your cluster/);
		await showTab(page, 'Findings');
		await page.getByLabel('I have checked this').first().check();
		await page.getByRole('button', {name: 'Undo', disabled: false}).waitFor();
		t.regex(await designOf(page), /^ +confirmed: true$/m);

		// Two copies without a third vote, which one change cures.
		await press(page, 'Open');
		await button(
			page,
			specOf(readFileSync('topology/dedibox-gluster.yaml', 'utf8')).title ?? '',
		).click();
		await sees(page, /^server dedi1/);
		await showTab(page, 'Findings');
		await page
			.getByRole('table')
			.getByRole('button', {name: /servers$|^server.* dedi1/})
			.press('Enter');
		await sees(page, /^server dedi1: no power/);
		await sees(page, /^Simulated, \d+ of 100 Not ready$/);
		await showTab(page, 'Findings');
		await press(page, 'Find what would help');
		const apply = button(page, 'Apply');
		await apply.waitFor();
		await apply.press('Enter');
		await sees(page, /^server (?!dedi[12]:).*: running/);
		t.deepEqual(incidents, []);
	},
);
