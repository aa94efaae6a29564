// Draws docs/studio.png: the page after a node has failed and its guests have restarted. Run through `npm run task studio-picture`.
import {startBrowser} from '../build/test/_support/browser.js';
import {startSite} from '../build/test/_support/site.js';

const site = await startSite();
const browser = await startBrowser();
const page = await browser.newPage({
	viewport: {width: 1366, height: 768},
	deviceScaleFactor: 1.5,
	bypassCSP: true,
});
page.setDefaultTimeout(180_000);
await page.goto(site.address);
const button = name => page.getByRole('button', {name});
await button('Keep your SAN').click();
await button('node node3: quorate').waitFor();
await button(/^Simulated/).waitFor();
await button('Start over').click();
await button('node node3: quorate').press('Enter');
await button('No power').click();
await button('Deselect node3').click();
// The page pauses itself, since on a busy machine a click from here would come much later.
await page.waitForFunction(`document.body.textContent.includes('the 15 guests of node3 restart on') &&
	(document.querySelector('.play').click(), true)`);
await button('Resume').waitFor();
// A picture shows the cluster, not where the keyboard is, nor the pointer.
await page.evaluate('document.activeElement.blur()');
await page.mouse.move(0, 0);
await page.screenshot({path: 'docs/studio.png'});
await browser.close();
await site.close();
