import test from 'ava';
import {specOf} from '../../src/model/design/load-design.ts';
import {startBrowser} from '../_support/browser.ts';
import {startSite, visit} from '../_support/site.ts';
import {button, chooseFiles, designOf, flaws, showTab} from './_page.ts';

test('a spreadsheet opens the form for a new cluster, which drafts its guests (long)', async t => {
	t.timeout(600_000);
	const [browser, site] = await Promise.all([startBrowser(), startSite()]);
	t.teardown(async () => {
		await Promise.all([browser.close(), site.close()]);
	});
	const {page, incidents} = await visit(t, browser, site);
	await chooseFiles(page, {
		name: 'a.csv',
		mimeType: 'text/csv',
		buffer: Buffer.from('Name;RAM;Cluster\na;512;Main\nb;256;DMZ'),
	});
	const status = page.getByRole('dialog').getByRole('status');
	await page.getByText('leaves a question open').waitFor();
	await button(page, 'Create').click();
	await status.getByText('MiB or GiB').waitFor();
	await page.getByRole('combobox', {name: 'MiB or GiB'}).selectOption('GiB');
	await page.getByRole('combobox', {name: 'Which cluster'}).selectOption('DMZ');
	await page.getByText('1 guest with 256 GiB').waitFor();
	t.notRegex(await status.innerText(), /MiB or GiB/);
	t.deepEqual(await flaws(page), []);

	await page.keyboard.press('Escape');
	await page.getByRole('button', {name: /new cluster/i}).click();
	await page.getByText('1 guest with 256 GiB').waitFor();
	await button(page, 'Remove the list').click();
	await page.getByText('an export of RVTools').waitFor();

	await page
		.getByLabel('Choose a list of guests')
		.setInputFiles('test/fixtures/guest-lists/rvtools.xlsx');
	await page.getByText('Left out: 1 template').waitFor();
	t.deepEqual(await flaws(page), []);
	await button(page, 'Create').click();
	await showTab(page, 'Guests 2');
	t.like(specOf(await designOf(page)).services, {db: {memory: '16GiB'}, web: {memory: '1536MiB'}});
	t.deepEqual(incidents, []);
});
