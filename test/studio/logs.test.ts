/** Logs on the studio's page: the outage is described, and played on the cluster that wrote them. */
import {readFileSync} from 'node:fs';
import test from 'ava';
import {forecastOf} from '../../src/studio/play/forecast.ts';
import {playLogs} from '../../src/studio/play/logs.ts';
import {startBrowser} from '../_support/browser.ts';
import {startSite, visit} from '../_support/site.ts';
import {chooseFiles, flaws, showTab, watchFor} from './_page.ts';
import {consequenceOf} from '../../src/outcome/severity.ts';

const NODES = ['pve1', 'pve2', 'pve3'];
const LOGS = NODES.map(name => `test/fixtures/logs/all-reset/${name}.log`);

const COROSYNC_CONF = [
	'totem {',
	'version: 2',
	'cluster_name: office',
	'}',
	'quorum {',
	'provider: corosync_votequorum',
	'}',
	'nodelist {',
	...NODES.map(
		(name, at) => `node {\nname: ${name}\nnodeid: ${at + 1}\nring0_addr: 10.0.0.${at + 1}\n}`,
	),
	'}',
].join('\n');

test('the switch whose failure reset all nodes in the logs is rated so, with a corosync.conf or without (long)', async t => {
	const logs = LOGS.map(name => ({name, text: readFileSync(name, 'utf8')}));
	for (const more of [[], [{name: 'corosync.conf', text: COROSYNC_CONF}]]) {
		const {design} = (await playLogs([...logs, ...more])) ?? t.fail();
		const rows = forecastOf(design).result.consequences;
		t.deepEqual(
			rows
				.filter(({status}) => status === 'violated')
				.map(row => [row.id.split(':')[0], consequenceOf(row)]),
			[['switch', 'down']],
		);
	}
});

test('a file with only the kernel’s lines is read as a log', async t => {
	const text =
		'2026-11-21T03:10:00+0000 pve1 kernel: e1000e 0000:00:1f.6 eno1: Detected Hardware Unit Hang:\n';
	const {outage} = (await playLogs([{name: 'kern.log', text}])) ?? t.fail();
	t.regex(JSON.stringify(outage), /eno1/);
});

test('the studio clears no program that it does not read, and takes Ceph’s logs', async t => {
	const played = async (...lines: string[]) => {
		const text = lines.map(line => `2026-11-21T03:10:00+0000 pve1 ${line}\n`).join('');
		return ((await playLogs([{name: 'pve1.log', text}])) ?? t.fail()).outage;
	};
	const quiet = await played(
		'pmxcfs[5]: [status] notice: received log',
		'zed[7]: error: sdb FAULTED',
	);
	t.notRegex(quiet.html, /Nothing was lost/);
	t.regex(quiet.html, /not cleared.*zed logged.*FAULTED/s);
	const ceph = await played('ceph-osd[9]: osd.1 812 marked down 6 > osd_max_markdown_count 5');
	t.regex(ceph.html, /Ceph lost osd\.1/);
});

test('logs that are dropped are explained, and play who had quorum when (long)', async t => {
	const [browser, site] = await Promise.all([startBrowser(), startSite()]);
	t.teardown(() => Promise.all([browser.close(), site.close()]));
	const {page, incidents} = await visit(t, browser, site);
	const sees = (name: string): Promise<void> => page.getByRole('button', {name}).first().waitFor();

	await chooseFiles(page, LOGS);
	const notice = page.getByRole('complementary', {name: 'What the logs show'});
	await notice.getByText('What happened on 2026-11-21').waitFor();
	t.regex((await notice.textContent()) ?? '', /without quorum for 3 min 7 s.*NIC Link is Down/s);

	await sees('node pve1: quorate, 3 of 3 members');
	const sawNoQuorum = await watchFor(page, /node pve1: no quorum, 1 of 3 members/);
	await page.getByLabel('Speed').selectOption('100 times faster');
	await sawNoQuorum();
	await page.getByLabel('Look back').press('Home');
	await sees('node pve1: quorate, 3 of 3 members');
	await showTab(page, 'Findings');
	t.regex(await page.getByRole('row', {name: /^switch/}).innerText(), /✕/);
	t.deepEqual([...incidents, ...(await flaws(page))], []);
});
