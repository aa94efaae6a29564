/** Debian's Chromium, as a reader of a report has one. `node lab/setup.mjs test` installs it. */
import {existsSync} from 'node:fs';
import {writeFile} from 'node:fs/promises';
import {join} from 'node:path';
import {pathToFileURL} from 'node:url';
import type {ExecutionContext} from 'ava';
import axe from 'axe-core';
import {type Browser, type BrowserContextOptions, chromium, type Page} from 'playwright-core';
import {ownFolder} from './folder.ts';
import {MissingProgram} from './skip.ts';

const PATHS = [
	'/usr/bin/chromium-headless-shell',
	'/usr/bin/chromium',
	'/usr/bin/chromium-browser',
];

/** For whatever is waited for on a page, on a machine that also runs a dozen labs. */
export const PAGE_MS_MAX = 240_000;

/** Without Chromium it throws at once, so that nothing is started beside it. */
export function startBrowser(): Promise<Browser> {
	const executablePath = process.env['RINGPROOF_CHROMIUM'] ?? PATHS.find(existsSync);
	if (executablePath === undefined) throw new MissingProgram('Chromium');
	// Root, as in a container, has no user namespace of its own to put the browser's sandbox into.
	return chromium.launch({executablePath, args: ['--no-sandbox', '--disable-gpu']});
}

export type Opened = {
	readonly page: Page;
	/** What the page logged, tried to load or asked: an undisturbed report does none of it. */
	readonly incidents: readonly string[];
};

/** Opens the text as a file, as a reader would from a run's folder. */
export async function openPage(
	t: ExecutionContext,
	browser: Browser,
	{html, ...options}: BrowserContextOptions & {readonly html: string},
): Promise<Opened> {
	const file = join(await ownFolder(t), 'report.html');
	await writeFile(file, html);
	const context = await browser.newContext(options);
	t.teardown(() => context.close());
	context.setDefaultTimeout(PAGE_MS_MAX);
	const page = await context.newPage();
	const incidents: string[] = [];
	const address = pathToFileURL(file).href;
	page.on('console', message => incidents.push(`console: ${message.text()}`));
	page.on('pageerror', error => incidents.push(`error: ${error.message}`));
	page.on('dialog', dialog => {
		incidents.push(`dialog: ${dialog.message()}`);
		void dialog.dismiss();
	});
	page.on('request', request => {
		if (request.url() !== address) {
			incidents.push(`request: ${request.url()}`);
		}
	});
	await page.goto(address);
	return {page, incidents};
}

/** axe's rules on colours, all that another colour scheme can break. */
export const COLOUR_RULES = ['color-contrast', 'link-in-text-block'];

/** What axe finds against WCAG 2 A and AA and its own best practices, or these rules of it, as one line each. */
export async function violations(
	page: Page,
	rules: readonly string[] = [],
): Promise<readonly string[]> {
	await page.evaluate(axe.source);
	const found = await page.evaluate(
		async runOnly => {
			const {axe: inPage} = globalThis as unknown as {axe: typeof axe};
			const {violations: list} = await inPage.run({
				resultTypes: ['violations'],
				...(runOnly.length > 0 && {runOnly}),
			});
			return list.map(({id, nodes}) => `${id}: ${nodes.map(({html: text}) => text).join(' | ')}`);
		},
		[...rules],
	);
	return found;
}
