// Draws docs/report.png: the report's first sheet and the engineer's first page side by side, as they print. Run through `npm run task report-picture`.
import {readFile} from 'node:fs/promises';
import {fileURLToPath} from 'node:url';
import {prove, report} from '../build/src/app/index.js';
import {startBrowser} from '../build/test/_support/browser.js';

const pathOf = file => fileURLToPath(new URL(`../${file}`, import.meta.url));
const file = 'topology/gallery/company-san.yaml';
const html = await report(await prove(await readFile(pathOf(file), 'utf8'), {file}), 'html');

const browser = await startBrowser();
const page = await browser.newPage({viewport: {width: 1560, height: 900}, bypassCSP: true});
await page.setContent(html);
await page.emulateMedia({media: 'print'});
await page.addStyleTag({
	content: `main { display: grid; grid-template-columns: 695px 695px; gap: 70px; width: max-content; padding: 30px; }
		.engineer { margin: 0; contain: size; overflow: hidden; } #gravest ~ * { display: none; }`,
});
await page.locator('main').screenshot({path: pathOf('docs/report.png')});
await browser.close();
