/** The report on paper: how many sheets, how many bytes, and how small its smallest lettering is. */
import {readdirSync} from 'node:fs';
import test, {type ExecutionContext} from 'ava';
import type {Browser, Page} from 'playwright-core';
import {check} from '../../src/app/check/check.ts';
import {rankDesigns} from '../_support/ranked.ts';
import {prove} from '../../src/app/prove/prove.ts';
import {comparisonPage} from '../../src/report/comparison/page.ts';
import {documentPage} from '../../src/report/document/html.ts';
import {html} from '../../src/report/formats/html.ts';
import type {ReportInput} from '../../src/report/report.types.ts';
import {listReportAssumptions} from '../../src/report/summary/coverage.ts';
import {listHarmsBeyondTable} from '../../src/report/summary/harm.ts';
import {letters, findUnreportedFindings} from './_support/unreported-findings.ts';
import {listTellings} from './_support/whole-table.ts';
import {openPage, startBrowser, violations} from '../_support/browser.ts';
import {companyDesign} from '../_support/company-design.ts';
import {HOSTILE_TEXT} from '../_support/hostile.ts';
import {longUnless} from '../_support/long.ts';
import {shippedText} from '../_support/networks.ts';
import {sampleInput} from '../_support/sample-run.ts';
import {init} from '../../src/app/init/init.ts';
import {ownCopyOf} from '../_support/own-scenarios.ts';

/** A4 between margins of 13 mm. */
const SHEET = {width: Math.floor((184 / 25.4) * 96), height: 1000};
const smallestPt = (
	selector: string,
): string => `Math.min(...[...document.querySelectorAll('${selector}')]
	.filter(one => one.checkVisibility() && [...one.childNodes].some(node => node.nodeType === 3 && node.data.trim() !== '') && one.tagName !== 'title')
	.map(one => 0.75 * parseFloat(getComputedStyle(one).fontSize) * (one.getScreenCTM?.().a ?? 1)))`;

const KEEP_ONLY_SHEET =
	"document.querySelectorAll('.engineer, .design').forEach(part => part.remove())";

let browser: Browser;

test.before(async () => {
	browser = await startBrowser();
});

test.after.always(() => browser.close());

/** One partition is simulated, and stands for as many scenarios as a design without symmetry has. */
async function large(nodes: number, guests: number): Promise<ReportInput> {
	const proof = await prove(companyDesign(nodes, guests), {
		scenario: [ownCopyOf('servers-apart')],
	});
	const copies = <Item extends {id: string}>(items: readonly Item[]): Item[] =>
		Array.from({length: 120}, (_, copy) =>
			items.map(item => ({...item, id: `${item.id}:${copy}`})),
		).flat();
	return {
		...proof,
		runs: copies(proof.runs),
		result: {...proof.result, scenarios: copies(proof.result.scenarios)},
	};
}

async function sheets(page: Page): Promise<number> {
	const pdf = (await page.pdf({preferCSSPageSize: true})).toString('latin1');
	return [...pdf.matchAll(/\/Type \/Page\b/g)].length;
}

const CASES: readonly (readonly [string, number, () => ReportInput | Promise<ReportInput>])[] = [
	['3 nodes with many findings and assumptions', 5, () => check(shippedText('campus-san'))],
	['5 nodes', 4, () => check(companyDesign(5, 80))],
	['two sites', 4, () => prove(shippedText('gallery/two-sites-10ms'))],
	['a SAN', 4, () => prove(shippedText('gallery/company-san'))],
	['tunnels', 4, () => prove(shippedText('gallery/rented-wireguard'))],
	['16 nodes and 300 guests', 5, () => large(16, 300)],
	['32 nodes', 5, () => large(32, 32)],
];

for (const [name, sheetsMax, input] of CASES) {
	test.serial(
		`${name}: one sheet to decide on, ${sheetsMax} in all, under 2 MB, no text below 7 pt${longUnless(name === '5 nodes')}`,
		async t => {
			t.timeout(600_000);
			const text = await html.render(await input());
			t.true(Buffer.byteLength(text) < 2e6, String(Buffer.byteLength(text)));
			const {page} = await openPage(t, browser, {html: text, viewport: SHEET});
			await page.emulateMedia({media: 'print'});
			const smallest = await page.evaluate<number>(smallestPt('main :not(#plan svg *)'));
			t.true(smallest >= 7 && smallest < 10, String(smallest));
			const all = await sheets(page);
			t.true((await page.evaluate<number>(smallestPt('.sheet *'))) >= 9);
			await page.evaluate(KEEP_ONLY_SHEET);
			const decision = await sheets(page);
			t.true(decision === 1 && decision < all && all <= sheetsMax, `${decision} of ${all}`);
		},
	);
}

async function printedText(t: ExecutionContext, input: ReportInput): Promise<string> {
	const {page} = await openPage(t, browser, {html: await html.render(input), viewport: SHEET});
	await page.emulateMedia({media: 'print'});
	await page.evaluate("document.querySelectorAll('svg').forEach(drawing => drawing.remove())");
	return page.locator('main').innerText();
}

/** Every finding and assumption, the harm of each other test, and the name of each other warning. */
function listWarnings(input: ReportInput): readonly string[] {
	const {findings, checks} = input.result;
	const warned = checks.filter(
		({id, status, reason}) =>
			['fail', 'unknown'].includes(status) &&
			!/single|required-failures/.test(id) &&
			!findings.some(({text}) => text.includes(reason)),
	);
	return [
		...findings.flatMap(finding => listTellings(finding, input.result).slice(0, 1)),
		...warned.map(({title}) => title),
		...listHarmsBeyondTable(input.result).flatMap(({title, text}) => [title, text]),
		...listReportAssumptions(input),
	];
}

test.serial(
	'paper has every warning in a median of 1,150 words, and nothing that passed (long)',
	async t => {
		t.timeout(600_000);
		const names = [
			'openvpn-two-node',
			'reference-three-node',
			'gallery/two-sites-10ms',
			'gallery/company-san',
			'gallery/rented-wireguard',
		];
		const counts: number[] = [];
		for (const name of names) {
			const input = await prove(shippedText(name));
			const printed = await printedText(t, input);
			const isPrinted = (text: string): boolean => letters(printed).includes(letters(text));
			const passed = input.result.checks.filter(({status}) => status === 'pass');
			const quiet = [
				...passed.map(({title}) => `${title} forecast`),
				'Steady state',
				'Timeline of one failure',
			];
			t.deepEqual(
				listWarnings(input).filter(text => !isPrinted(text)),
				[],
				name,
			);
			t.deepEqual(quiet.filter(isPrinted), [], name);
			counts.push(printed.split(/\s+/).length);
		}
		t.true((counts.toSorted((a, b) => a - b)[2] ?? Infinity) <= 1150, counts.join());
	},
);

test.serial('paper says what a fault beyond the required ones did', async t => {
	const input = sampleInput();
	const harm = {
		scenario: 'cut',
		title: 'Two nodes lose contact',
		text: 'the watchdog resets all 3 nodes',
		consequence: 'down',
		resets: ['pve1', 'pve2', 'pve3'],
		evidence: 'simulated',
	} as const;
	const printed = await printedText(t, {...input, result: {...input.result, otherHarm: [harm]}});
	t.regex(
		printed,
		/Beyond the required failures\s.*lose contact: the watchdog resets all 3 nodes/s,
	);
});

test.serial('paper keeps a warning without a finding, a doubtful run and harm to data', async t => {
	const input = sampleInput();
	const {checks, scenarios} = input.result;
	const harm = {
		scenario: 'cut',
		title: 'A cut',
		text: 'the copies diverge',
		consequence: 'corrupts',
		resets: [],
		evidence: 'simulated',
	} as const;
	const result = {
		...input.result,
		checks: checks.map(one =>
			one.status === 'pass'
				? {...one, status: 'fail' as const, reason: 'No finding says this.'}
				: one,
		),
		scenarios: scenarios.map(one => ({...one, untrusted: 'The host was busy.'})),
		otherHarm: [harm],
	};
	const signs = [/No finding says this/, /unreliable timings/, /the copies diverge/];
	const [plain, doubtful] = [await printedText(t, input), await printedText(t, {...input, result})];
	t.deepEqual(
		signs.map(sign => [sign.test(plain), sign.test(doubtful)]),
		signs.map(() => [false, true]),
	);
});

test.serial(
	'each design of the gallery has all that its buyer needs on one sheet (long)',
	async t => {
		t.timeout(600_000);
		const names = readdirSync('topology/gallery').map(file => file.replace('.yaml', ''));
		t.true(names.length > 10);
		for (const name of names) {
			const input = check(shippedText(`gallery/${name}`));
			const {page} = await openPage(t, browser, {html: await html.render(input), viewport: SHEET});
			await page.emulateMedia({media: 'print'});
			t.true(await page.locator('#plan svg.topology').isVisible(), name);
			await page.evaluate(KEEP_ONLY_SHEET);
			t.is(await sheets(page), 1, name);
			const words = await page.locator('.sheet').innerText();
			t.regex(
				words,
				/ of \d+ (nodes|servers) for .*Latency.*Guests.*The answers are forecast.*If this fails.*What it costs.*Date.*Name/s,
				name,
			);
			t.notRegex(
				words,
				/SHA-256|shared risk|Downtime per year|NIC queues|letters:|(?<!-i 0\.2 |the router )\b\d+\.\d+\.\d+\.[1-9]/,
				name,
			);
			t.is(await page.locator('.sheet > :not(#reasons) code').count(), 0, name);
			const {cables, devices} = input.network;
			const ids = [
				...cables,
				...devices.flatMap(({ports}) => ports.map(port => ({id: port.name}))),
			];
			// An answer, the table and a step name the part that decides, which can be a cable.
			const mentioned = new Set(
				(await page.locator('.sheet > :not(#verdict, #what-if, #reasons)').allInnerTexts())
					.join(' ')
					.split(/[^\w-]/),
			);
			t.deepEqual(
				ids.filter(
					({id}) =>
						/\d/.test(id) && mentioned.has(id) && !devices.some(device => String(device.id) === id),
				),
				[],
				name,
			);
			t.deepEqual(findUnreportedFindings(words, input.result), [], name);
			await page.close();
		}
	},
);

test.serial('the author’s remarks stand above the lines to sign on, and stay text', async t => {
	const design = `${shippedText('gallery/company')}\nremarks: ${JSON.stringify([HOSTILE_TEXT, 'Deliver by May.'])}`;
	const {page, incidents} = await openPage(t, browser, {
		html: await html.render(check(design)),
		viewport: SHEET,
	});
	await page.emulateMedia({media: 'print'});
	t.regex(
		await page.locator('.sheet').innerText(),
		/Remarks.*Deliver by May\.\s+Signing approves[^\n]*\s+Date\s+Name/s,
	);
	t.is(await page.locator('#remarks :is(script, img)').count(), 0);
	t.deepEqual(incidents, []);
});

test.serial('a large picture has the second sheet, at a size that can be read (long)', async t => {
	const {text} = init({
		nodes: 4,
		where: 'sites',
		places: ['Linz', '15km'],
		network: 'redundant',
		storage: 'ceph',
		purpose: 'company-ha',
		surviveSite: 'yes',
		firewall: 'pair',
		power: 'two',
	});
	const {page} = await openPage(t, browser, {
		html: await html.render(check(text)),
		viewport: SHEET,
	});
	await page.emulateMedia({media: 'print'});
	const smallest = await page.evaluate<number>(smallestPt('#plan svg *'));
	t.true(smallest >= 6, String(smallest));
	await page.evaluate(
		"document.querySelectorAll('.engineer, .design > :not(#plan)').forEach(part => part.remove())",
	);
	t.is(await sheets(page), 2);
});

test.serial('two designs are compared on one sheet, and their titles stay text', async t => {
	const {result, ...san} = check(shippedText('gallery/company-san'));
	const first = {...san, result: {...result, design: {...result.design, title: HOSTILE_TEXT}}};
	const second = check(shippedText('gallery/company'));
	const document = comparisonPage(rankDesigns([first, second]));
	const {page, incidents} = await openPage(t, browser, {
		html: await documentPage(document),
		viewport: SHEET,
	});
	t.deepEqual(incidents, []);
	t.is(await page.locator('main :is(script, img)').count(), 0);
	t.deepEqual(await violations(page), []);
	await page.emulateMedia({media: 'print'});
	t.is(await sheets(page), 1);
	t.true((await page.evaluate<number>(smallestPt('main *'))) >= 7);
});
