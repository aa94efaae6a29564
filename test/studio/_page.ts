/** What a visitor does on the studio's page. */
import {readFile} from 'node:fs/promises';
import {deflateRawSync} from 'node:zlib';
import type {Locator, Page} from 'playwright-core';

export const button = (page: Page, name: string | RegExp): Locator =>
	page.getByRole('button', {name, exact: true}).first();

/** Selects a part of the picture by keyboard, and presses one of its faults. */
export async function breakPart(page: Page, part: string | RegExp, way: string): Promise<void> {
	await button(page, part).press('Enter');
	await button(page, way).click();
}

/** One of the four lines above the picture. */
export const line = (page: Page, label: string): Locator =>
	page.locator('.situation dl > div').filter({has: page.getByText(label, {exact: true})});

export const showTab = (page: Page, name: string): Promise<void> =>
	page.getByRole('tab', {name}).click();

export async function chooseFiles(
	page: Page,
	files: Parameters<Locator['setInputFiles']>[0],
): Promise<void> {
	await button(page, 'Open').click();
	await page.getByLabel('Choose files').setInputFiles(files);
}

/** The end of a link that opens this design with its clicks. */
export const fragmentOf = (shared: object): string =>
	`#cluster=${deflateRawSync(JSON.stringify(shared)).toString('base64url')}`;

/** Types into a field and leaves it. */
export async function enter(page: Page, label: string, text: string): Promise<void> {
	const field = page.getByLabel(label, {exact: true});
	await field.fill(text);
	await field.blur();
}

/** The text of the file that a click on this button downloads. */
export async function downloaded(page: Page, name: string): Promise<string> {
	const [file] = await Promise.all([page.waitForEvent('download'), button(page, name).click()]);
	return readFile(await file.path(), 'utf8');
}

export async function designOf(page: Page): Promise<string> {
	await button(page, 'Share').click();
	const text = await downloaded(page, 'Design (YAML)');
	await button(page, 'Close').click();
	return text;
}

/**
 * Text that reaches beyond the screen's width or is cut off by its box, and backticks. The picture, its buttons and the YAML scroll.
 * The box of a drawing's label is the drawing, unless that shows what overflows.
 */
export const flaws = (page: Page): Promise<readonly string[]> =>
	page.evaluate(`[...document.querySelectorAll('#app *')]
		.filter(element => element.checkVisibility() && !element.closest('.picture, .toolbar .row, .hidden, .editor, .progress, select'))
		.filter(element => {
			const {left, right} = element.getBoundingClientRect();
			const drawing = element.matches('text') && element.ownerSVGElement;
			const isCutOff = drawing
				? getComputedStyle(drawing).overflowX !== 'visible' &&
					(left < drawing.getBoundingClientRect().left - 1 || right > drawing.getBoundingClientRect().right + 1)
				: !element.matches('input') && element.clientWidth > 0 && element.scrollWidth > element.clientWidth + 1;
			return right > innerWidth + 0.5 || isCutOff ||
				[...element.childNodes].some(node => node.nodeType === Node.TEXT_NODE && node.data.includes('\`'));
		})
		.map(element => element.outerHTML.slice(0, 120))`);

/**
 * Lets the page itself watch for a label or a text, and returns the wait for it. In fast time a state can come and go
 * between two of Playwright's polls, so call this before the step that leads to the state.
 */
export async function watchFor(page: Page, pattern: RegExp): Promise<() => Promise<void>> {
	const watch = await page.evaluateHandle<{wasShown: boolean}>(`{
		const watch = {wasShown: false};
		const observer = new MutationObserver(() => {
			const labels = [...document.querySelectorAll('[aria-label]')].map(one => one.getAttribute('aria-label') + (one.getAttribute('aria-description') ?? ''));
			if ([...labels, document.body.textContent].some(text => ${String(pattern)}.test(text))) {
				watch.wasShown = true;
				observer.disconnect();
			}
		});
		observer.observe(document.body, {attributeFilter: ['aria-label'], characterData: true, childList: true, subtree: true});
		watch;
	}`);
	return async () => {
		await page.waitForFunction(({wasShown}) => wasShown, watch);
	};
}
