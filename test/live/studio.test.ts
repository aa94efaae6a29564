/** The page on real daemons: a click cuts a real cable, and the page says what the real corosync makes of it. */
import {execFile, spawn} from 'node:child_process';
import {once} from 'node:events';
import {writeFile} from 'node:fs/promises';
import {join} from 'node:path';
import {promisify} from 'node:util';
import test from 'ava';
import {startBrowser} from '../_support/browser.ts';
import {MAIN} from '../_support/cli.ts';
import {ownFolder} from '../_support/folder.ts';
import {shippedText} from '../_support/networks.ts';
import {STAGED} from '../_support/staged.ts';

test.serial(
	'a visitor runs the design on real daemons and cuts a cable; the lab ends with the command',
	async t => {
		t.timeout(300_000);
		if (STAGED === undefined) {
			await promisify(execFile)(process.execPath, ['scripts/build-site.mjs']);
		}
		// Proxmox VE 8 runs on the image that the other labs have built already.
		const design = join(await ownFolder(t), 'cluster.yaml');
		const text = shippedText('gallery/two-nodes-and-a-pi');
		await writeFile(design, text.replace('proxmox-ve-9', 'proxmox-ve-8'));
		const args = [MAIN, 'studio', design, '--no-open'];
		const child = spawn(process.execPath, args, {stdio: ['ignore', 'pipe', 'inherit']});
		t.teardown(() => child.kill('SIGINT'));
		const [line] = (await once(child.stdout.setEncoding('utf8'), 'data')) as [string];
		const browser = await startBrowser();
		t.teardown(() => browser.close());
		const page = await browser.newPage();
		await page.goto(line.trim());
		const sees = (name: string): Promise<void> =>
			page.getByRole('button', {name}).first().waitFor();
		await page.getByRole('button', {name: 'Run it on real daemons'}).click();
		await page.getByRole('heading', {name: 'What the real daemons do'}).waitFor({timeout: 200_000});
		await sees('node pve2: quorate, 2 of 2 members');
		await page.getByRole('button', {name: 'cable pve2-switch1: works'}).press('Enter');
		await page.getByRole('button', {name: 'Cut', exact: true}).press('Enter');
		await sees('cable pve2-switch1: cut');
		await sees('node pve2: no quorum, 1 of 2 members');
		await sees('node pve1: quorate, 1 of 2 members');
		const events = page.locator('.story ol');
		await events.getByText(/pve2 ha(?:s|ve) no quorum/).waitFor();
		const ended = once(child, 'close');
		child.kill('SIGINT');
		const [code] = (await ended) as [number];
		t.is(code, 130, 'interrupted, after its lab was removed');
	},
);
